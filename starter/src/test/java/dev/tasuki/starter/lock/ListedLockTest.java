package dev.tasuki.starter.lock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.api.LockSummary;
import dev.tasuki.starter.run.listing.ListedRun;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.lock.LockMemo;
import dev.tasuki.workflows.lock.LockWorkflow;
import dev.tasuki.workflows.run.memo.RunLine;
import dev.tasuki.workflows.run.memo.RunMemo;
import io.temporal.api.workflow.v1.WorkflowExecutionInfo;
import io.temporal.client.WorkflowExecutionMetadata;
import io.temporal.common.converter.DataConverter;
import io.temporal.common.converter.DefaultDataConverter;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ListedLockTest {
  private static final DataConverter DATA = DefaultDataConverter.newDefaultInstance();
  private static final String KEY = "prod-a/nodes";
  private static final String RUN = "node-replace:prod-a:abcdefgh23";
  private static final Text NOW = Text.of("now.held", "drain", "retry");

  private static WorkflowExecutionMetadata listed(String id, Map<String, Object> memo) {
    WorkflowExecutionInfo.Builder info = WorkflowExecutionInfo.newBuilder();
    info.getExecutionBuilder().setWorkflowId(id);
    memo.forEach((name, value) ->
        info.getMemoBuilder().putFields(name, DATA.toPayload(value).orElseThrow()));
    return new WorkflowExecutionMetadata(info.build(), DATA);
  }

  private static ListedLock lock(String key, Map<String, Object> memo) {
    return new ListedLock(listed(LockWorkflow.idOf(key), memo));
  }

  private static ListedRun run(String state, String holds) {
    return new ListedRun(
        listed(RUN, Map.of(RunMemo.STATE, state, RunMemo.LINE, new RunLine(NOW, List.of(holds)))));
  }

  @Test
  void aLockThatItsHolderConfirmsNeedsNoWorkerHoweverLongItsKeyIs() {
    for (String key : List.of(KEY, KEY.repeat(100))) {
      LockSummary row = lock(key, Map.of()).heldBy(run("held", key)).orElseThrow();
      assertThat(row.key()).isEqualTo(key);
      assertThat(row.holder()).map(LockSummary.Standing::run).hasValue(RUN);
      assertThat(row.holder()).map(LockSummary.Standing::nowText).hasValue(NOW);
    }
  }

  @Test
  void aRunThatHasGoneOnOrIsOfAnEarlierReleaseConfirmsNothing() {
    ListedLock lock = lock(KEY, Map.of());
    assertThat(lock.heldBy(run("running", KEY))).isEmpty();
    assertThat(lock.heldBy(run("waiting", "prod-a/other"))).isEmpty();
    assertThat(lock.heldBy(new ListedRun(listed(RUN, Map.of(RunMemo.STATE, "waiting"))))).isEmpty();
  }

  @Test
  void aLockWithAQueueOrWithoutAHolderHasToBeAsked() {
    Optional<Instant> since = Optional.of(Instant.EPOCH);
    assertThat(withStatus(new LockMemo(since, 1))).isEmpty();
    assertThat(withStatus(new LockMemo(Optional.empty(), 0))).isEmpty();
    assertThat(withStatus(new LockMemo(since, 0))).isPresent();
  }

  private static Optional<LockSummary> withStatus(LockMemo status) {
    return lock(KEY, Map.of(LockMemo.KEY, status)).heldBy(run("waiting", KEY));
  }
}

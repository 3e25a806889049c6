package dev.tasuki.starter.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.api.LockSummary;
import dev.tasuki.protocol.api.LockSummary.Standing;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.OpenItems;
import dev.tasuki.runs.view.parts.RunLock;
import dev.tasuki.runs.view.parts.RunProgress;
import dev.tasuki.runs.view.parts.RunResults;
import dev.tasuki.runs.view.parts.StartDetails;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.lock.LockWorkflow;
import dev.tasuki.workflows.pause.SwitchesWorkflow;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.temporal.testing.TestWorkflowEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RunViewersTest {
  private static final Person DAI = new Person("dai", List.of());
  private static final String OWN = "node-replace:prod-a:abcdefgh23";
  private static final String OTHER = "contain-node:prod-a:bcdefgh234";
  private static final String RESTRICTED = "node-replace:prod-a:0cdefgh234";
  private static final String FILE =
      """
      clusters: { prod-a: { environment: production } }
      people: { members: { dai: {} } }
      policy: { may: [{ verbs: [view], runbooks: [node-replace], who: [dai] }] }
      """;

  @AutoClose private final TestWorkflowEnvironment temporal = TestWorkflowEnvironment.newInstance();
  @AutoClose private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(1);
  private final RunViewers viewers;

  RunViewersTest(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("tasuki.yml"), FILE);
    TasukiConfiguration configuration =
        ConfigurationReader.read(file, new TreeMap<>()).configuration().orElseThrow();
    viewers =
        new RunViewers(
            new TemporalRuns(
                temporal.getWorkflowClient(),
                timer,
                Duration.ofSeconds(5),
                new ClosedRuns(
                    temporal.getWorkflowClient(), new JournaledAttempts(Optional.empty()))),
            new ConfiguredTargets(configuration),
            new Allowances(configuration.policy().may()),
            new Audit(Clock.systemUTC(), new SimpleMeterRegistry(), Journal.NONE));
  }

  @Test
  void aRefusalNamesOnlyRunsThatItsReaderMayView() {
    String why = "%s:drain works under it, and %s waits for %s.".formatted(OTHER, OWN, RESTRICTED);
    assertThatThrownBy(() ->
            viewers.answer(
                DAI,
                () -> {
                  throw new RunbookException(RunbookError.LOCK_KEPT, why);
                }))
        .hasMessage("- works under it, and " + OWN + " waits for -.");
  }

  @Test
  void theSharedHistoriesShowNoValueThatNamesAHiddenRun() {
    assertThat(viewers.mayRead(DAI, SwitchesWorkflow.ID, Json.write(OWN))).isTrue();
    assertThat(viewers.mayRead(DAI, SwitchesWorkflow.ID, Json.write(OTHER))).isFalse();
    assertThat(viewers.mayRead(DAI, LockWorkflow.idOf("prod-a/n1"), Json.write(OTHER))).isFalse();
    assertThat(viewers.mayRead(DAI, OWN, Json.write(RESTRICTED))).isFalse();
  }

  @Test
  void whatTheHolderOfALockWaitsForNamesNoHiddenRun() {
    Standing holder =
        new Standing(OWN, "node-replace", Instant.EPOCH, Text.unkeyed("held by " + OTHER));
    LockSummary lock =
        new LockSummary("prod-a/n1", Optional.of(holder), List.of(), List.of(), Optional.empty());
    assertThat(viewers.locks(DAI, List.of(lock)).getFirst().holder())
        .map(one -> one.nowText().english())
        .hasValue("held by -");
  }

  @Test
  void aRunThatWaitsForALockDoesNotNameAHiddenHolder() {
    RunLock lock = new RunLock("prod-a/n1", false, "", Instant.EPOCH, Optional.of(OTHER), 1);
    RunView view =
        new RunView(
            OWN,
            "node-replace",
            "Replace",
            Target.none(),
            new StartDetails(
                "first",
                "",
                DAI,
                Mode.EXECUTE,
                "",
                new TreeMap<>(),
                Optional.empty(),
                Instant.EPOCH,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.empty()),
            new RunProgress(
                RunState.WAITING,
                Optional.empty(),
                Text.EMPTY,
                Text.unkeyed("held by " + OTHER),
                List.of(),
                List.of()),
            new OpenItems(List.of(), List.of(), List.of(), List.of(lock)),
            List.of(),
            List.of(),
            List.of(),
            new RunResults(
                List.of(),
                List.of(),
                new TreeMap<>(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of()));
    assertThat(viewers.view(DAI, view).toString()).contains(OWN, "held by -").doesNotContain(OTHER);
  }
}

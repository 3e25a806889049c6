package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.workflows.run.RunAttributes;
import dev.tasuki.workflows.run.RunTags;
import io.temporal.api.enums.v1.IndexedValueType;
import io.temporal.api.operatorservice.v1.AddSearchAttributesRequest;
import io.temporal.api.operatorservice.v1.OperatorServiceGrpc;
import io.temporal.api.operatorservice.v1.OperatorServiceGrpc.OperatorServiceBlockingStub;
import io.temporal.api.operatorservice.v1.RemoveSearchAttributesRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.common.SearchAttributes;
import io.temporal.serviceclient.WorkflowServiceStubs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs start, and are listed with all columns and found by state and target, whatever search
 * attributes Temporal's namespace has: as it comes to be with a team that has its own, with one
 * that comes from the first release, and after {@code tasuki setup}.
 */
@OnlyInLongSuite
@Tag(LongSuite.UPGRADE)
final class SearchAttributesIT {
  private static final int NODES = 30;
  private static final SortedMap<String, IndexedValueType> OURS =
      new TreeMap<>(Map.of(RunTags.KEY.getName(), RunTags.KEY.getValueType()));
  private static final SortedMap<String, IndexedValueType> FORMER =
      RunAttributes.ALL.stream()
          .collect(
              Collectors.toMap(
                  key -> key.getName(), key -> key.getValueType(), (one, _) -> one, TreeMap::new));
  private static final SortedMap<String, IndexedValueType> THEIR_OWN =
      IntStream.range(0, 10)
          .boxed()
          .collect(
              Collectors.toMap(
                  number -> "TheirOwn" + number,
                  _ -> IndexedValueType.INDEXED_VALUE_TYPE_KEYWORD,
                  (one, _) -> one,
                  TreeMap::new));

  @TempDir private Path folder;

  @Test
  void runsStartAndAreFoundWhateverSearchAttributesTheNamespaceHas() {
    try (Sandbox sandbox =
            Sandbox.prepare(
                SandboxOptions.quiet(TestingTasuki.home(), folder.resolve("found"))
                    .withNodes(NODES));
        Frontend temporal = new Frontend(sandbox)) {
      assertFound(sandbox, temporal.client().getWorkflowServiceStubs());
    }
  }

  private static void assertFound(Sandbox sandbox, WorkflowServiceStubs stubs) {
    OperatorServiceBlockingStub operator =
        OperatorServiceGrpc.newBlockingStub(stubs.blockingStub().getChannel());
    Cli cli = new Cli(sandbox, "hanako");
    List<String> runs = new ArrayList<>();

    change(operator, OURS, THEIR_OWN);
    sandbox.startApplications();
    runs.add(waitingRun(sandbox));
    assertThat(attributes(stubs, runs.getLast()).get(RunTags.KEY)).isNull();
    assertThat(awaitListed(cli, runs)).contains("TasukiTags", "tasuki setup --config tasuki.yml");

    change(operator, THEIR_OWN, FORMER);
    startAnew(sandbox);
    runs.add(waitingRun(sandbox));
    assertThat(attributes(stubs, runs.getLast()).get(RunAttributes.RUN_STATE)).isEqualTo("waiting");
    assertThat(awaitListed(cli, runs)).doesNotContain("TasukiTags");

    change(operator, new TreeMap<>(), OURS);
    startAnew(sandbox);
    runs.add(waitingRun(sandbox));
    assertThat(attributes(stubs, runs.getLast()).get(RunTags.KEY))
        .contains(RunTags.tag(RunState.WAITING), "target:" + sandbox.clusterName());
    assertThat(attributes(stubs, runs.getLast()).get(RunAttributes.RUN_STATE)).isNull();
    assertThat(awaitListed(cli, runs)).doesNotContain("TasukiTags");

    assertThat(cli.say("runs", "--target", sandbox.neighbourName())).doesNotContain(runs);
    assertThat(cli.say("runs", "--state", "held")).doesNotContain(runs);
    assertThat(
            cli.say("start", "node-replace", "--target", sandbox.clusterName(), "-p", "node=none"))
        .as("open runs beside a new one")
        .contains(runs);
  }

  /** All of them, by their state and by their target; what the command says by state. */
  private static String awaitListed(Cli cli, List<String> runs) {
    String said =
        UnattendedSandbox.await(
            () -> cli.say("runs", "--state", "waiting"),
            text -> runs.stream().allMatch(text::contains));
    assertThat(cli.say("runs", "--target", "prod-a"))
        .contains(runs)
        .contains("execute", "alert:main");
    return said;
  }

  /** A starter notices by itself within a minute; one that begins knows at once. */
  private static void startAnew(Sandbox sandbox) {
    sandbox.killStarter();
    sandbox.startStarter();
  }

  private static String waitingRun(Sandbox sandbox) {
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    String run = recovery.alert();
    assertThat(recovery.awaitApprovalRequest(run).state()).isEqualTo(RunState.WAITING);
    return run;
  }

  private static SearchAttributes attributes(WorkflowServiceStubs stubs, String run) {
    return WorkflowClient.newInstance(stubs)
        .newUntypedWorkflowStub(run)
        .describe()
        .getTypedSearchAttributes();
  }

  private static void change(
      OperatorServiceBlockingStub operator,
      SortedMap<String, IndexedValueType> away,
      SortedMap<String, IndexedValueType> anew) {
    if (!away.isEmpty()) {
      var _ =
          operator.removeSearchAttributes(
              RemoveSearchAttributesRequest.newBuilder()
                  .setNamespace("default")
                  .addAllSearchAttributes(away.keySet())
                  .build());
    }
    var _ =
        operator.addSearchAttributes(
            AddSearchAttributesRequest.newBuilder()
                .setNamespace("default")
                .putAllSearchAttributes(anew)
                .build());
  }
}

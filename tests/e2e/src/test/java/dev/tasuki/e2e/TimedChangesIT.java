package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.kubernetes.FakeKubernetes;
import dev.tasuki.sandbox.kubernetes.Manifests;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ResourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The way back of a timed change, with real handlers on moto and the fake cluster. */
@OnlyInLongSuite
@Tag(LongSuite.AWS)
final class TimedChangesIT {
  private static final String UPDATE = "autoscaling:UpdateAutoScalingGroup";

  @TempDir private static Path folder;
  @AutoClose private static Sandbox sandbox;
  private static Recovery runs;

  @BeforeAll
  static void start() throws IOException {
    sandbox = TestingTasuki.prepare(folder.resolve("sandbox"));
    Path runbooks = OwnRunbook.runbooksIn(folder, sandbox);
    for (String file : List.of("sale.yaml", "edit.yaml", "night.yaml")) {
      Files.writeString(
          runbooks.resolve(file), ResourceText.of(TimedChangesIT.class, "timed/" + file));
    }
    sandbox.startApplications();
    runs = Recovery.watching(sandbox);
  }

  private static String approved(String runbook, String name) {
    String run = ManualStart.execute(sandbox, runbook, Map.of("name", name), "to try it");
    runs.approve(run);
    return run;
  }

  private static String inEffect(String runbook, String name) {
    String run = approved(runbook, name);
    runs.await(
        run, "only waits", it -> it.open().timed().isPresent() && it.state() == RunState.WAITING);
    return run;
  }

  private static void createShop(String name) {
    sandbox.aws().createGroup(name, "ap-northeast-1a", 1);
    ((FakeKubernetes) sandbox.kubernetes()).addDeployment(Manifests.deployment("shop", name, 3));
  }

  private static String sale(String name) {
    createShop(name);
    return inEffect("sale", name);
  }

  private static void endNow(String run) {
    var _ = new Cli(sandbox, DemoPerson.HANAKO).say("end-now", run, "--reason", "over");
  }

  /** Waits for a held step, checks why it is held, and answers. */
  private static void answer(String run, String why, WayOn way) {
    RunView view = runs.await(run, "asks", it -> it.state().ended() || !it.open().held().isEmpty());
    assertThat(view.open().held()).as("%s", view).hasSize(1);
    HeldStep held = view.open().held().getFirst();
    assertThat(held.why()).contains(why);
    Recovery.done(runs.order(run, DemoPerson.HANAKO, held, way));
    runs.await(run, "goes on", it -> !it.open().held().contains(held));
  }

  private static String lastLine(String run) {
    RunView end = runs.awaitEnd(run);
    return end.shownState() + ": " + end.result().english();
  }

  private static void setCapacity(String group, int instances) {
    String request =
        Json.write(Map.of("AutoScalingGroupName", group, "DesiredCapacity", instances));
    var _ = sandbox.aws().call("autoscaling:SetDesiredCapacity", request);
  }

  private static void assertGroup(String group, int instances, int updates) {
    assertThat(sandbox.aws().instances(group)).hasSize(instances);
    assertThat(sandbox.aws().effects().effects())
        .filteredOn(
            it -> it.toString().contains("UpdateAutoScalingGroup") && it.toString().contains(group))
        .hasSize(updates);
  }

  @Test
  void valuesThatNobodyHasTouchedAreRestoredWithoutAQuestion() {
    String run = sale("calm");

    endNow(run);

    assertThat(lastLine(run)).startsWith("done").contains("Restored", "Add instances", "Add pods");
    assertGroup("calm", 1, 2);
  }

  @Test
  void eachEditIsShownAndCanBeKeptOrOverwritten() {
    String run = sale("edited");
    setCapacity("edited", 4);
    runs.awaitEnd(approved("edit", "edited"));

    endNow(run);

    answer(run, "it would now change spec.replicas: 12 → 3", WayOn.SKIP);
    answer(run, "desiredCapacity was 3 after the change, and is 4 now", WayOn.RETRY);
    assertThat(lastLine(run))
        .startsWith(RunState.INCOMPLETE)
        .contains("the state before: Add instances.", "as a responder decided: Add pods.");
    assertGroup("edited", 1, 2);
  }

  @Test
  void theRetryOfAFailedUndoComparesAgain() {
    String run = sale("refused");
    sandbox
        .aws()
        .play("answers: [{ operation: \"%s\", error: AccessDenied, times: 1 }]".formatted(UPDATE));

    endNow(run);
    runs.await(run, "is held", it -> !it.open().held().isEmpty());
    setCapacity("refused", 4);

    answer(run, "AccessDenied", WayOn.RETRY);
    answer(run, "is 4 now", WayOn.SKIP);
    assertThat(lastLine(run)).contains("before: Add pods.", "decided: Add instances.");
    assertGroup("refused", 4, 1);
  }

  @Test
  void anAbortDuringTheWaitUndoesEachChangeOnce() {
    String run = sale("aborted");

    runs.abort(run);

    assertThat(lastLine(run)).startsWith("aborted");
    assertGroup("aborted", 1, 2);
  }

  @Test
  void aRuleIsRevokedUnlessItWasEdited() {
    String untouched = securityGroup("untouched");
    String edited = securityGroup("edited");
    String first = inEffect("night", untouched);
    String second = inEffect("night", edited);
    String rule =
        """
        { "GroupId": "%s", "IpPermissions": [{ "IpProtocol": "tcp", "FromPort": 22, "ToPort": 22,
          "IpRanges": [{ "CidrIp": "%s" }] }] }
        """;
    var _ =
        sandbox
            .aws()
            .call("ec2:RevokeSecurityGroupIngress", rule.formatted(edited, "192.0.2.1/32"));
    var _ =
        sandbox
            .aws()
            .call("ec2:AuthorizeSecurityGroupIngress", rule.formatted(edited, "192.0.2.0/24"));

    List.of(first, second).forEach(TimedChangesIT::endNow);

    assertThat(lastLine(first)).startsWith("done").contains("Restored");
    assertThat(rules(untouched)).doesNotContain("192.0.2");
    answer(second, "it is still in effect", WayOn.SKIP);
    assertThat(lastLine(second)).startsWith(RunState.INCOMPLETE).contains("Not restored");
    assertThat(rules(edited)).contains("192.0.2.0/24");
  }

  @Test
  void aRevocationWhoseAnswerIsLostIsAskedAbout() {
    String group = securityGroup("lost");
    String run = inEffect("night", group);
    sandbox
        .aws()
        .play(
            "faults: [{ operation: \"ec2:RevokeSecurityGroupIngress\", fault: lost-answer, times: 1 }]");

    endNow(run);

    answer(run, "Check that it is gone", WayOn.RETRY);
    assertThat(lastLine(run)).startsWith("done");
    assertThat(rules(group)).doesNotContain("192.0.2");
  }

  private static String securityGroup(String name) {
    String request = Json.write(Map.of("GroupName", name, "Description", name));
    return sandbox.aws().call("ec2:CreateSecurityGroup", request).required("GroupId").asText();
  }

  private static String rules(String group) {
    String request = Json.write(Map.of("GroupIds", List.of(group)));
    return sandbox.aws().call("ec2:DescribeSecurityGroups", request).toString();
  }
}

package dev.tasuki.e2e.night;

import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.sandbox.kubernetes.KubernetesCluster;
import dev.tasuki.sandbox.slack.FakeSlack;
import dev.tasuki.sandbox.systems.FakeSystems;
import dev.tasuki.values.message.ResourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** An installation on which the night is simulated. */
interface NightStage {
  /** Under {@code people.groups}. Jiro is first on call, and sleeps. */
  String GROUPS =
      "\"@sre-oncall\": [hanako, taro, jiro]\n    \"@first\": [jiro]\n    \"@second\": [hanako]\n    \"@leads\": [taro]\n    \"@csirt\": [hanako, taro]";

  /** Under {@code policy.gates}, each a list's entry in flow style. */
  String SEV1_GATES = "{ severities: [SEV1], approvers: [\"@commander\"] }";

  String OTHER_GATES = "{ approvers: [\"@commander\", \"@leads\"] }";

  /** The rules of incidents, with the time to answer and the ways to call of SEV2 and SEV1. */
  static String rules(String answerWithin, String sev2, String sev1) {
    return """
    shipped: [incident, node-replace]
    severities:
      sev2: { page: ["@first"], then: ["@second"], by: [%2$s], answer-within: %1$s }
      sev1: { page: ["@second", "@leads"], by: [%3$s] }
    incidents: { tickets: ops, pager: sre }
    """
        .formatted(answerWithin, sev2, sev1);
  }

  /** Writes the night's own runbooks into a new folder. */
  static Path runbooks(Path folder) throws IOException {
    Path runbooks = Files.createDirectory(folder.resolve("runbooks"));
    for (String file : List.of("release-revert.yaml", "node-empty.yaml")) {
      Files.writeString(runbooks.resolve(file), ResourceText.of(NightStage.class, file));
    }
    return runbooks;
  }

  FakeSlack slack();

  FakeSystems systems();

  KubernetesCluster kubernetes();

  StarterApi api();

  DemoPerson person(String name);

  StarterApi.Answer alert(String body);

  Instant now();

  /** Skips so much time; nothing where time is real. */
  void skip(Duration time);

  /** Likewise a moment, unless something is under way. */
  void nudge();

  /** Ends worker and starter, cuts off what they were waiting for, and starts them again. */
  void crash(Runnable cutOff);

  /** Whether processes are killed, and users are mailed and phoned and answer by a key. */
  boolean isReal();
}

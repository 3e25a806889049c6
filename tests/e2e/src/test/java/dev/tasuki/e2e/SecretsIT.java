package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.runs.signed.ApprovalReference;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.kubernetes.Manifests;
import dev.tasuki.sandbox.slack.ChannelMessage;
import dev.tasuki.sandbox.slack.Signing;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Every secret that the sandbox has is marked, and none is found anywhere that users look. */
@WithSandbox(nodes = 60)
final class SecretsIT {
  /** So many that a list of them is a large value, which goes to the payload store. */
  private static final int MORE_NODES = 80;

  private static final String IMAGE = "not secret " + "x".repeat(100);

  /** What somebody wrote where it does not belong; Tasuki reads it with all the rest. */
  private static final String IN_A_LARGE_ANSWER = "planted-" + UUID.randomUUID();

  /** Mistakes included: what is refused is logged and answered too. */
  private static List<String> live(Sandbox sandbox) throws Exception {
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    IntStream.range(0, MORE_NODES).forEach(i -> sandbox.kubernetes().addNode(talkative(i)));
    String run = recovery.alert();
    recovery.awaitApprovalRequest(run);
    String body = recovery.body("firing");
    String refusedAlert = sandbox.api().postAlert("alertmanager", planted(sandbox), body).body();
    String refusedPerson =
        sandbox
            .api()
            .get("/api/v1/runs/" + run, new DemoPerson("x", "U0X", "planted-wrong"))
            .body();
    Optional<ChannelMessage> message =
        sandbox.slack().fake().messages().stream()
            .filter(m -> Json.write(m.blocks()).contains(run))
            .filter(m -> Json.write(m.blocks()).contains(ApprovalReference.APPROVE))
            .findFirst();
    if (message.isPresent()) {
      click(sandbox, message.get().ts());
    }
    recovery.approve(run);
    recovery.assertReplacedOnce(recovery.awaitEnd(run));
    String page = Json.write(recovery.page(run));
    return List.of(refusedAlert, refusedPerson, page);
  }

  /** A node that takes no pods; of what is written on it the annotation is not read. */
  private static ObjectNode talkative(int i) {
    ObjectNode node = Manifests.node(talkativeName(i), "ap-northeast-1a", "i-talkative" + i);
    node.withObject("/spec").put("unschedulable", true);
    node.withObject("/status/nodeInfo").put("osImage", IMAGE);
    node.withObject("/metadata/annotations")
        .put("kubectl.kubernetes.io/last-applied-configuration", IN_A_LARGE_ANSWER);
    return node;
  }

  private static String talkativeName(int i) {
    return "talkative-" + i;
  }

  @AfterEach
  void removeMoreNodes(Sandbox sandbox) {
    IntStream.range(0, MORE_NODES).forEach(i -> sandbox.kubernetes().removeNode(talkativeName(i)));
  }

  private static void click(Sandbox sandbox, String ts) throws InterruptedException {
    sandbox
        .slack()
        .fake()
        .clickAs(
            sandbox.person(DemoPerson.HANAKO).slackUser(),
            ts,
            ApprovalReference.APPROVE,
            Signing.WRONG_SECRET);
  }

  /** A token of somebody, shown where it does not belong. */
  private static String planted(Sandbox sandbox) {
    return sandbox.person(DemoPerson.TARO).token();
  }

  @Test
  void noSecretIsInAHistoryALogAnErrorOrAMessage(Sandbox sandbox) throws Exception {
    List<String> answers = live(sandbox);
    SortedMap<String, String> secrets = SecretSearch.configured(sandbox);
    secrets.put("in a large answer", IN_A_LARGE_ANSWER);
    assertThat(secrets.keySet())
        .contains("alert-token", "slack-bot-token", "slack-signing-secret", "signing-key");
    SortedMap<String, String> places = SecretSearch.places(sandbox);
    places.put("answers", String.join("\n", answers));
    SecretSearch.assertNowhere(secrets, places);
    assertThat(secrets).containsKey("journal-key");
    assertThat(places.get("journal")).contains("kubernetes.cordon", "refusal");
    assertThat(places)
        .anySatisfy((place, content) ->
            assertThat(place + content).startsWith("bundle ").contains("hanako"));
    assertThat(places.get("history " + historyOf(places)))
        .as("what is not secret is found in this way")
        .contains("node-replace");
    assertThat(places.get("payload store"))
        .as("what is not secret is found in this way")
        .contains(IMAGE);
  }

  private static String historyOf(SortedMap<String, String> places) {
    return places.keySet().stream()
        .filter(place -> place.startsWith("history node-replace"))
        .findFirst()
        .orElseThrow()
        .substring("history ".length());
  }
}

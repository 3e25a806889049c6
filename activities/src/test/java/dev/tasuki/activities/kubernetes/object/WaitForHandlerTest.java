package dev.tasuki.activities.kubernetes.object;

import static dev.tasuki.activities.dispatch.RefusedCalls.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.dispatch.Calls;
import dev.tasuki.activities.dispatch.RecordingAttempt;
import dev.tasuki.activities.kubernetes.access.FakeCluster;
import dev.tasuki.activities.kubernetes.access.Recordings;
import dev.tasuki.catalogue.kubernetes.WaitFor;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class WaitForHandlerTest {
  private static final String PATH = "/api/v1/namespaces/shop/pods/db-0";

  private final RecordingAttempt attempt = new RecordingAttempt(Calls.of(new TreeMap<>()));
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private Runnable turn = () -> {};

  private void stands(String uid, String status) {
    ObjectNode pod = Json.mapper().createObjectNode();
    pod.put("kind", "Pod").put("apiVersion", "v1");
    pod.putObject("metadata").put("name", "db-0").put("uid", uid).put("resourceVersion", "7");
    pod.set("status", Recordings.status(status));
    cluster.serves(PATH, pod);
  }

  private WaitFor.Output waited(String uid, String field, boolean gone) {
    WaitForHandler handler =
        new WaitForHandler(
            cluster,
            () -> {
              if (!attempt.lines().isEmpty()) {
                turn.run();
              }
              return attempt.instant();
            });
    return handler
        .act(
            new WaitFor.Input(
                "Pod",
                "",
                "shop",
                "db-0",
                uid,
                "",
                field,
                field.isEmpty() ? "True" : "Running",
                gone,
                Duration.ZERO,
                Duration.ofMinutes(1)),
            attempt)
        .output();
  }

  @Test
  void whoCameBackUnderTheNameOfTheOneThatIsWaitedForIsAnother() {
    stands("old", "pod/ready");
    turn = () -> stands("new", "pod/ready");

    WaitFor.Output output = waited("old", "", true);

    assertThat(attempt.lines())
        .containsExactly(
            "Pod \"shop/db-0\": whether it is there is \"there\", waited for is \"gone\"");
    assertThat(output.uid()).isEmpty();
    assertThat(output.resourceVersion()).isEmpty();
  }

  @Test
  void byItsNameAloneWhoCameBackIsStillThere() {
    stands("old", "pod/ready");
    turn = () -> stands("new", "pod/ready");

    failed(() -> waited("", "", true), RunbookError.STEP_LATE, "waited for is \"gone\"");
  }

  @Test
  void oneThatIsGoneIsGoneWithAUidToo() {
    assertThat(waited("old", "", true).uid()).isEmpty();
  }

  @Test
  void aFieldOfThatVeryObjectIsWaitedFor() {
    stands("old", "pod/starting");
    turn = () -> stands("old", "pod/ready");

    assertThat(waited("old", "status.phase", false).uid()).isEqualTo("old");
    assertThat(attempt.lines()).hasSize(1);
  }

  @Test
  void aFieldOfAnotherObjectIsAnErrorAtOnce() {
    stands("old", "pod/starting");
    turn = () -> stands("new", "pod/ready");

    failed(
        () -> waited("old", "status.phase", false),
        RunbookError.TARGET_NOT_FOUND,
        "Pod \"shop/db-0\" has UID \"new\", not \"old\": another object has taken its name");
    assertThat(attempt.lines()).hasSize(1);
  }

  @Test
  void aFieldOfWhatNeverComesAgainIsAnErrorAtOnce() {
    failed(
        () -> waited("old", "status.phase", false),
        RunbookError.TARGET_NOT_FOUND,
        "there is no Pod \"shop/db-0\", and one with UID \"old\" never comes again");
    assertThat(attempt.lines()).isEmpty();
  }

  private static void failed(Runnable act, RunbookError error, String why) {
    assertRefused(error, act::run).hasMessageContaining(why);
  }
}

package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.processes.Await;
import dev.tasuki.protocol.api.LockSummary;
import dev.tasuki.protocol.api.TakeRequest;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.RunLock;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Locks as users see and take them, on real parts. */
@WithSandbox
final class LocksIT {
  @Test
  void aLockIsTakenFromARunThatWaitsForPeopleAndGoesBackToItWhenTheOtherIsOver(Sandbox sandbox) {
    Recovery first = Recovery.ofSomeNode(sandbox);
    Recovery second =
        new Recovery(
            sandbox,
            first.node(),
            first.instance(),
            first.pods(),
            first.since().minus(Duration.ofHours(1)));
    String key = sandbox.clusterName() + "/node/" + first.node();
    String holder = first.alert();
    var _ = first.awaitApprovalRequest(holder);
    StarterApi.Answer early = take(sandbox, key, "because");
    assertThat(early.status()).as(early.body()).isEqualTo(409);
    assertThat(early.body()).contains("TSK335", "nobody waits");

    String waiter = second.alert();
    RunView waits =
        second.await(
            waiter,
            "waits for the lock",
            view -> view.open().locks().stream().anyMatch(lock -> lock.place() == 1));
    assertThat(waits.open().locks().getFirst().holder()).contains(holder);
    LockSummary lock = lock(sandbox, key).orElseThrow();
    assertThat(lock.holder().orElseThrow().run()).isEqualTo(holder);
    assertThat(lock.holder().orElseThrow().nowText().english()).contains("waits for");
    assertThat(lock.queue()).extracting(LockSummary.Standing::run).containsExactly(waiter);
    assertThat(
            Await.until(
                Duration.ofMinutes(1),
                () ->
                    waitsFor(sandbox, waiter).equals("lock " + key)
                        && waitsFor(sandbox, holder).equals("people ")))
        .as("the list tells who is queued from who waits for people")
        .isTrue();

    assertThat(take(sandbox, key, "").body()).contains("TSK318");
    StarterApi.Answer taken = take(sandbox, key, "the other one is urgent");
    assertThat(taken.status()).as(taken.body()).isEqualTo(200);
    assertThat(second.awaitApprovalRequest(waiter).open().locks().getFirst().held()).isTrue();
    RunView loser = first.await(holder, "has lost it", view -> view.open().approvals().isEmpty());
    assertThat(loser.open().locks()).extracting(RunLock::held).containsExactly(false);
    assertThat(String.join("\n", loser.progress().notes())).contains("hanako", "urgent");

    second.abort(waiter);
    RunView again = first.awaitApprovalRequest(holder);
    assertThat(again.open().approvals().getFirst().revision()).isEqualTo(2);
    assertThat(
            String.join(
                "\n", Text.inEnglish(again.open().approvals().getFirst().differenceTexts())))
        .contains("taken");
    first.abort(holder);
    var _ = first.awaitEnd(holder);
    first.assertUntouched();
  }

  private static String waitsFor(Sandbox sandbox, String run) {
    return Recovery.read(
            sandbox, "/api/v1/runs?since=1h&person=alert:main&state=waiting", JsonNode.class)
        .valueStream()
        .filter(line -> line.path("id").asText().equals(run))
        .map(line -> line.path("waitsFor").asText() + " " + line.path("lock").asText())
        .findFirst()
        .orElse("not listed");
  }

  private static StarterApi.Answer take(Sandbox sandbox, String key, String reason) {
    return sandbox
        .api()
        .post(
            "/api/v1/locks/take",
            sandbox.person("hanako"),
            Json.write(new TakeRequest(key, reason, UUID.randomUUID().toString())));
  }

  private static Optional<LockSummary> lock(Sandbox sandbox, String key) {
    return Stream.of(Recovery.read(sandbox, "/api/v1/locks", LockSummary[].class))
        .filter(lock -> lock.key().equals(key))
        .findFirst();
  }
}

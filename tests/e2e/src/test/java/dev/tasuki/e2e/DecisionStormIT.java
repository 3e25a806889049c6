package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.api.DecisionRequest;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.GivenAnswer;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.testing.LongSuite;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Decisions on one gate, from fifty threads at once: 200, and 1,000 in the long suite. */
@WithSandbox
@Tag(LongSuite.LOAD)
final class DecisionStormIT {
  private static final int THREADS = 50;

  /** Each kind of decision is sent so many times more than its share of 200. */
  private static final int TIMES = LongSuite.isRunning() ? 5 : 1;

  private static final int EVENTS = 500;
  private static final long SEED = 20_261_128;

  /** What is sent, and the refusal that is right for it. */
  private enum Sent {
    VALID("TSK316"),
    DOUBLED("TSK316"),
    STRANGER("TSK312"),
    OTHER_REVISION("TSK315"),
    OTHER_DIGEST("TSK315");

    /** While the gate is open; afterwards it is {@link #CLOSED}. */
    private final String refusal;

    Sent(String refusal) {
      this.refusal = refusal;
    }
  }

  private static final String CLOSED = "TSK314";

  private record Told(Sent sent, String click, StarterApi.Answer answer) {
    boolean counted() {
      return answer.status() == 200 && answer.body().contains("\"counted\":true") && !deferred();
    }

    /** A busy worker did not answer in time; the run judges the decision later. */
    boolean deferred() {
      return answer.status() == 200 && answer.body().contains("Noted, and not yet counted");
    }

    boolean right() {
      return switch (sent) {
        case VALID -> counted() || refused() || deferred();
        case DOUBLED -> answer.status() == 200 || refused();
        case STRANGER, OTHER_REVISION, OTHER_DIGEST -> refused() || deferred();
      };
    }

    private boolean refused() {
      return answer.status() >= 400
          && answer.status() < 500
          && (answer.body().contains(sent.refusal) || answer.body().contains(CLOSED));
    }
  }

  @Test
  void exactlyTheRightOneCountsAndEachOfTheOthersGetsItsReason(Sandbox sandbox) throws Exception {
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    String run = recovery.alert();
    OpenApproval request = recovery.awaitApprovalRequest(run).open().approvals().getFirst();
    String click = UUID.randomUUID().toString();
    List<Told> all = new ArrayList<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
      List<Future<Told>> posts =
          storm().stream()
              .map(sent -> threads.submit(() -> send(sandbox, run, request, click, sent)))
              .toList();
      for (Future<Told> post : posts) {
        all.add(post.get());
      }
    }
    assertThat(all).hasSize(200 * TIMES);
    assertThat(all).filteredOn(told -> !told.right()).isEmpty();
    // The doubles of the click that counted hear again that it counted: it is the same decision.
    assertThat(all.stream().filter(Told::counted).map(Told::click).distinct())
        .hasSizeBetween(all.stream().anyMatch(Told::deferred) ? 0 : 1, 1);
    RunView end = recovery.awaitEnd(run);
    recovery.assertReplacedOnce(end);
    assertThat(end.answers()).extracting(GivenAnswer::person).containsExactly("hanako");
    try (Frontend temporal = new Frontend(sandbox)) {
      assertThat(temporal.history(run)).hasSizeLessThan(EVENTS);
    }
  }

  /** Most of what is wrong comes while the gate is open. */
  private static List<Sent> storm() {
    Random chance = new Random(SEED);
    List<Sent> first = new ArrayList<>(of(40, Sent.STRANGER));
    first.addAll(of(40, Sent.OTHER_REVISION));
    first.addAll(of(40, Sent.OTHER_DIGEST));
    Collections.shuffle(first, chance);
    List<Sent> second = new ArrayList<>(of(30, Sent.VALID));
    second.addAll(of(30, Sent.DOUBLED));
    second.addAll(of(20, Sent.STRANGER));
    Collections.shuffle(second, chance);
    first.addAll(second);
    return first;
  }

  private static List<Sent> of(int number, Sent sent) {
    return IntStream.range(0, number * TIMES).mapToObj(_ -> sent).toList();
  }

  private static Told send(
      Sandbox sandbox, String run, OpenApproval request, String click, Sent sent) {
    int revision = request.revision() + (sent == Sent.OTHER_REVISION ? 1 : 0);
    String digest = sent == Sent.OTHER_DIGEST ? "sha256:" + "0".repeat(64) : request.digest();
    String id = sent == Sent.DOUBLED ? click : UUID.randomUUID().toString();
    return new Told(
        sent,
        id,
        sandbox
            .api()
            .decide(
                run,
                sandbox.person(sent == Sent.STRANGER ? "jiro" : "hanako"),
                new DecisionRequest(request.gate(), revision, digest, Verdict.APPROVE, "", id)));
  }
}

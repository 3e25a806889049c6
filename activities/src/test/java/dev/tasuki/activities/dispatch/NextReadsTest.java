package dev.tasuki.activities.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.NextAnswer;
import dev.tasuki.protocol.activity.NextRead;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The reads that a worker does after the one that it was called for. */
final class NextReadsTest {

  private static final String READ = "test.read";
  private static final String CHANGE = "kubernetes.cordon";
  private static final Duration AMPLE = Duration.ofMinutes(5);
  private static final ActionAnswer SMALL = new ActionAnswer(new TreeMap<>(), false);

  record Named(@Describe(value = "What is read.", example = "n1") String node) {}

  /** Fails by the code that it is to read, if that is one. */
  private record Reader(List<String> seen) implements ReadingHandler<Named, Named> {
    @Override
    public ActionContract<Named, Named> contract() {
      return ActionContract.read(READ, Named.class, Named.class)
          .summary("Reads.")
          .manual("Look.")
          .build();
    }

    @Override
    public Named read(Named input, Attempt attempt) {
      seen.add(input.node());
      RunbookError.byId(input.node())
          .ifPresent(error -> {
            throw new RunbookException(error, "set by the test");
          });
      return input;
    }
  }

  private final List<String> seen = new CopyOnWriteArrayList<>();
  private final RecordingHandler changer = new RecordingHandler();
  private final RecordingCredentials credentials = new RecordingCredentials();

  @AutoClose
  private final ThroughTemporal temporal =
      new ThroughTemporal(
          new ActionActivity(
              new HandlerList(List.of(new Reader(seen), changer), Set.of()),
              List.of(),
              credentials,
              _ -> {},
              List.of(),
              Optional.empty(),
              Optional.empty(),
              Journal.NONE));

  private static NextRead next(String action, String node) {
    return new NextRead(
        action, "of-" + node, new TreeMap<>(Map.of("node", node)), Optional.empty());
  }

  private static List<NextRead> reads(String... nodes) {
    return Stream.of(nodes).map(node -> next(READ, node)).toList();
  }

  private List<NextAnswer> after(String action, List<NextRead> reads) {
    ActionCall call = Calls.of("node", "first").followedBy(reads);
    return temporal.call(action, call, ActionAnswer.class).next();
  }

  @Test
  void eachIsCheckedAndDoneInItsOrder() {
    assertThat(after(READ, reads("a", "b")))
        .extracting(one -> one.step() + " " + one.answer().orElseThrow().output())
        .containsExactly("of-a {node=a}", "of-b {node=b}");
    assertThat(credentials.asked).containsExactly("run step", "run of-a", "run of-b");
  }

  @Test
  void aChangeIsNeverDoneThisWayNorIsAnythingAfterOne() {
    assertThat(after(READ, List.of(next(CHANGE, "n1"), next(READ, "a")))).isEmpty();
    assertThat(changer.acted).isZero();
    assertThat(after(CHANGE, reads("a"))).isEmpty();
    assertThat(seen).containsExactly("first");
  }

  @Test
  void aFailureForGoodIsReportedAndEndsThem() {
    String gone = RunbookError.TARGET_NOT_FOUND.id();
    List<NextAnswer> results = after(READ, reads("a", gone, "b"));
    assertThat(results).hasSize(2);
    assertThat(results.getLast().failure().orElseThrow().code()).isEqualTo(gone);
    assertThat(seen).doesNotContain("b");
  }

  @Test
  void aFailureThatPassesOrAnUnknownActionIsLeftToTheRun() {
    assertThat(after(READ, reads("a", RunbookError.TARGET_TRANSIENT.id(), "b"))).hasSize(1);
    assertThat(after(READ, List.of(next("test.newer", "n1"), next(READ, "b")))).isEmpty();
    assertThat(seen).doesNotContain("b");
  }

  @Test
  void aReadThatHangsKeepsNoAnswerBack() {
    CompletableFuture<Optional<ActionAnswer>> hanging = new CompletableFuture<>();
    assertThat(NextReads.after(SMALL, reads("a"), Duration.ofMillis(10), _ -> hanging.join()))
        .isEmpty();
    hanging.complete(Optional.of(SMALL));
  }

  @Test
  void noneBeginsAfterALargeOrFlawedAnswer() {
    ActionAnswer large = new ActionAnswer(new TreeMap<>(Map.of("text", "x".repeat(40_000))), false);
    for (ActionAnswer last : List.of(large, ActionAnswer.flawed("no such key", false))) {
      assertThat(NextReads.after(SMALL, reads("a", "b"), AMPLE, _ -> Optional.of(last))).hasSize(1);
      assertThat(NextReads.after(last, reads("a"), AMPLE, _ -> Optional.of(SMALL))).isEmpty();
    }
  }
}

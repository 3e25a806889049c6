package dev.tasuki.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.workflows.interpreter.state.RuleChange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Plays the stories that once broke an invariant. */
final class KeptStoriesTest {
  private static final Path FOLDER = Path.of("src/test/resources/stories");
  private static final int RULES_OF_0_5_0 = 9;
  private static final int RULES_OF_0_6_0 = 10;

  static List<String> names() throws IOException {
    try (Stream<Path> files = Files.list(FOLDER)) {
      return files
          .map(file -> file.getFileName().toString().replace(".yaml", ""))
          .sorted()
          .toList();
    }
  }

  private static Play play(String name, int rules) throws IOException {
    Story story = Story.read(FOLDER.resolve(name + ".yaml"));
    Plan plan = new Plan(story.files());
    assertThat(plan.errors).isEmpty();
    Play play = Play.of(plan, Choices.of(story.deviations()), rules);
    assertThat(play.story().deviations().isEmpty())
        .as("the story still reaches its deviations")
        .isEqualTo(story.deviations().isEmpty());
    return play;
  }

  private static Play assertHolds(String name, int rules) throws IOException {
    Play play = play(name, rules);
    assertThat(play.violation()).as(play::report).isEmpty();
    return play;
  }

  @ParameterizedTest
  @MethodSource("names")
  void itKeepsEveryInvariant(String name) throws IOException {
    assertHolds(name, RuleChange.LATEST);
  }

  /** An engine that asked about everything would keep the invariants too. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          retried-rollback-loop | charge a on, refund a a, refund a b, refund a c
          undo-after-another-host | drain a on, drain b on, undrain b off, undrain a off
          undo-of-failed-script | raise a on, raise a on, lower a r2, lower a r1
          undo-of-tries-by-hand | raise a on, raise a by hand, raise a by hand, \
          report a on, lower a r3, report a on, lower a r2, report a on, lower a r1
          script-after-lost-history | send a on, close a on
          probe-fails-after-a-reboot | refund a on
          dead-host | restart a on, restart c on
          list-too-long | ''
          abort-after-a-read-that-does-not-fit | close a on, undo a on
          undo-of-a-change-that-fills-the-run | raise a on, lower a r1
          abort-at-a-finally-that-does-not-fit | raise a on, raise b on
          timed-change-and-a-held-verification | raise a on, open b on, undo b on, undo a on
          timed-change-and-an-unknown-outcome | raise a on, open b on, undo b on, undo a on
          one-off-undo-meets-an-edit | raise a on, open b on, undo a on, undo b on
          timed-change-edited-meanwhile | raise a on, open b on, undo a on
          timed-change-with-unread-values | raise a on, open b on, lower a off
          """)
  void theTargetsGetExactlyTheRightEffects(String name, String effects) throws IOException {
    Play play = assertHolds(name, RuleChange.LATEST);

    assertThat(
            play.scene().targets.effects.stream()
                .map(
                    it -> String.join(" ", it.step().name(), it.request.host(), it.request.value()))
                .collect(Collectors.joining(", ")))
        .as(play::report)
        .isEqualTo(effects);
    assertThat(play.scene().statements.askedForValues).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          retried-rollback-loop | a retry would repeat charge/undo/refunds.0/refund
          undo-after-another-host | the undo would not follow a new value of host
          list-too-long | the loop hosts cannot run
          script-after-lost-history | script.run/probe: Happened
          """)
  void aRunOfTheLastReleaseIsProtectedOrRefusesTheCommand(String name, String line)
      throws IOException {
    assertThat(assertHolds(name, RULES_OF_0_5_0).report()).contains(line);
  }

  @ParameterizedTest
  @CsvSource({
    "abort-after-a-read-that-does-not-fit, a run keeps more of its reads than it may",
    "outputs-that-are-too-large, a run ends with outputs that are too large"
  })
  void rulesWithoutLimitsOfSizeAreFoundOut(String name, String violation) throws IOException {
    assertThat(play(name, RULES_OF_0_6_0).violation().orElseThrow())
        .hasMessageContaining(violation);
  }

  /** The failed {@code finally} is held again, and can then be retried, only if it is not done. */
  @ParameterizedTest
  @CsvSource({"skip, true", "confirm, false"})
  void anEndedFinallyThatMayStillRunTakesEitherAnswer(String answer, boolean heldAgain)
      throws IOException {
    Story story = Story.read(FOLDER.resolve("failed-finally-cannot-be-stopped.yaml"));
    Map<String, String> deviations = new HashMap<>(story.deviations());
    deviations.put("second loop21.2/change24 hold #2", answer + " 1");

    Play play = Play.of(new Plan(story.files()), Choices.of(deviations));

    assertThat(play.violation()).as(play::report).isEmpty();
    List<String> holds =
        play.scene().account().stream().filter(it -> it.contains("2/change24 hold:")).toList();
    assertThat(holds.get(1)).contains("so the undo waits");
    assertThat(holds.size() > 2).as(play::report).isEqualTo(heldAgain);
  }

  @Test
  void aFailureShrinksToWhatCausesIt() throws IOException {
    Play failed = play("dead-host", RULES_OF_0_5_0);

    Play shrunk = Shrinker.shrink(failed);

    assertThat(shrunk.violation().orElseThrow())
        .hasMessageContaining("a run neither goes on nor asks");
    assertThat(failed.story().yaml()).contains("answer-late", "wait: 3s");
    assertThat(shrunk.story().yaml())
        .contains("host-dead")
        .doesNotContain("answer-late", "wait: 3s");
  }
}

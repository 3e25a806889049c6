package dev.tasuki.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.cli.ShownRun;
import dev.tasuki.cli.Terminal;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PromptsTest {
  private static final OpenItem GATE = OpenItem.of(ShownRun.asking().view()).getFirst();
  private static final OpenItem HELD = OpenItem.of(ShownRun.held().view()).getFirst();

  private static Optional<UserReply> typing(OpenItem item, String... lines) {
    Queue<String> typed = new ArrayDeque<>(List.of(lines));
    PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
    Function<String, Optional<String>> ask = _ -> Optional.ofNullable(typed.poll());
    return new Prompts(
            new Terminal(
                nowhere,
                nowhere,
                ask,
                ask,
                true,
                false,
                new TreeMap<>(),
                Locale.ENGLISH,
                ZoneOffset.UTC,
                InstantSource.system()))
        .ask(item, () -> typed.add("yes"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"yes", " Y ", "ｙｅｓ", "はい"})
  void aGateIsApprovedByAYesInEitherLanguage(String yes) {
    assertThat(typing(GATE, yes)).map(UserReply::word).hasValue(UserReply.APPROVE);
  }

  @Test
  void neitherEnterNorTheEndOfTheInputDecidesAnything() {
    assertThat(typing(GATE, "", "sure")).isEmpty();
    assertThat(typing(GATE, "quit", "yes")).isEmpty();
    assertThat(typing(GATE, "no", "")).isEmpty();
  }

  /** Here the user types yes only after having seen the details. */
  @Test
  void theDetailsAreShownAndDecideNothing() {
    assertThat(typing(GATE, "details")).map(UserReply::word).hasValue(UserReply.APPROVE);
    assertThat(typing(GATE, "details", "quit")).isEmpty();
  }

  @Test
  void aDenialHasAReason() {
    assertThat(typing(GATE, "no", "", "not now")).hasValue(UserReply.of(OpenItem.DENY, "not now"));
  }

  @Test
  void aHeldStepTakesOnlyItsOwnWaysAndAsksForWhatTheyNeed() {
    assertThat(typing(HELD, "skip", "done", "3", "TICKET-1", "by hand"))
        .hasValue(
            new UserReply(
                "done", false, new TreeMap<>(Map.of("evicted", "3")), "by hand", "TICKET-1", ""));
  }
}

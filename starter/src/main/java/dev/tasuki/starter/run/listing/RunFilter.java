package dev.tasuki.starter.run.listing;

import dev.tasuki.runs.view.RunState;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Which runs are listed.
 *
 * @param target name of a cluster or account
 * @param person who requested or opened them, such as {@code aiko} or {@code alert:main}
 * @param since began then or later
 * @param until began then or earlier
 * @param page from 1 on, of {@value #PAGE} runs each
 */
public record RunFilter(
    Optional<RunState> state,
    Optional<String> target,
    Optional<String> person,
    Optional<Instant> since,
    Optional<Instant> until,
    int page,
    Optional<String> runbook) {
  /** So many runs are listed at once. */
  public static final int PAGE = 100;

  private static final int MOST_PAGES = 1_000;

  /** The newest ones. */
  public static final RunFilter ALL =
      new RunFilter(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          1);

  /** For the runs of all runbooks. */
  public RunFilter(
      Optional<RunState> state,
      Optional<String> target,
      Optional<String> person,
      Optional<Instant> since,
      Optional<Instant> until,
      int page) {
    this(state, target, person, since, until, page, Optional.empty());
  }

  /** The same for only one runbook, if one is named; {@code USAGE_WRONG} if that can be no id. */
  public RunFilter ofRunbook(Optional<String> id) {
    Optional<String> checked = id.map(name -> quotable(name, Text.of("filter.runbook")));
    return new RunFilter(state, target, person, since, until, page, checked);
  }

  /**
   * As it is written in a request.
   *
   * @param since a time (RFC 3339), or a duration before {@code now}, such as {@code 2h}
   * @throws RunbookException {@code USAGE_WRONG}
   */
  public static RunFilter read(
      Optional<String> state,
      Optional<String> target,
      Optional<String> person,
      Optional<String> since,
      Optional<String> until,
      Optional<Integer> page,
      Instant now) {
    return new RunFilter(
        state.map(RunFilter::state),
        target.map(name -> quotable(name, Text.of("noun.cluster-or-account"))),
        person.map(name -> quotable(name, Text.of("filter.requester"))),
        since.map(text -> time(text, now)),
        until.map(text -> time(text, now)),
        page(page.orElse(1)));
  }

  /** The number of a page of any list; {@code USAGE_WRONG} if it can be none. */
  public static int page(int number) {
    if (number < 1 || number > MOST_PAGES) {
      throw wrong(Text.of("filter.invalid-page", number, MOST_PAGES));
    }
    return number;
  }

  /** Whether any but the newest ones are asked for. */
  public boolean searches() {
    return state.isPresent() || target.isPresent() || person.isPresent();
  }

  /** Compares all but the person, for whom {@link RunIndex} may have to read a history. */
  boolean takes(ListedRun run) {
    return state.filter(wanted -> !run.state().equals(wanted.word())).isEmpty()
        && target.filter(wanted -> !run.target().equals(wanted)).isEmpty()
        && since.filter(from -> run.started().isBefore(from)).isEmpty()
        && until.filter(to -> run.started().isAfter(to)).isEmpty();
  }

  private static RunState state(String word) {
    return Arrays.stream(RunState.values())
        .filter(state -> state.word().equals(word))
        .findFirst()
        .orElseThrow(() ->
            wrong(
                Text.of(
                    "filter.unknown-state",
                    Bounded.line(word, 40),
                    Arrays.stream(RunState.values())
                        .map(RunState::word)
                        .collect(Collectors.joining(", ")))));
  }

  private static Instant time(String text, Instant now) {
    Optional<Duration> before = DurationText.parse(text);
    if (before.isPresent()) {
      return now.minus(before.get());
    }
    try {
      return OffsetDateTime.parse(text).toInstant();
    } catch (DateTimeException e) {
      throw wrong(Text.of("filter.invalid-time", Bounded.line(text, 60)));
    }
  }

  /** A name that can stand in a query to Temporal. */
  static String quotable(String name, Text what) {
    if (name.length() > 255
        || name.chars().anyMatch(c -> c == '\'' || c == '"' || c == '\\' || c < ' ')) {
      throw wrong(Text.of("filter.invalid-name", Bounded.line(name, 60), what));
    }
    return name;
  }

  private static RunbookException wrong(Text why) {
    return new RunbookException(RunbookError.USAGE_WRONG, why);
  }
}

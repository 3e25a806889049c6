package dev.tasuki.runs.view.run;

import dev.tasuki.runs.finding.RunFinding;
import dev.tasuki.runs.signed.FixOrigin;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** The failure that a run is about. */
public final class RunFailure {
  private static final int LONGEST_TITLE = 140;

  /** Up to the first full stop that is not within a quotation. */
  private static final Pattern FIRST_SENTENCE =
      Pattern.compile("(?:\"[^\"]*+\"|「[^」]*+」|[^.。]|\\.(?! [A-Z0-9]|$))++");

  private RunFailure() {}

  /**
   * Its cause, or else its harm, in one sentence. Absent while neither is known, and for a fix that
   * found nothing to do. Not escaped.
   *
   * @param times rewrites the times in a sentence, which are in UTC, for the reader
   */
  public static Optional<String> title(RunView run, Locale language, UnaryOperator<String> times) {
    if (run.isNeedlessFix()) {
      return Optional.empty();
    }
    Optional<RunFinding> finding = run.results().finding();
    boolean fixed = isPast(run) && run.results().verified().orElse(false);
    return finding
        .flatMap(it -> it.causes().stream().findFirst())
        .map(RunFinding.FoundFault::summary)
        .or(() -> finding.flatMap(RunFinding::harm))
        .map(it -> it.in(language))
        .or(() -> run.start().origin().map(FixOrigin::finding))
        .flatMap(it -> FIRST_SENTENCE.matcher(it.strip()).results().findFirst())
        .map(it -> ShortText.of(times.apply(it.group()), LONGEST_TITLE))
        .map(it -> fixed ? Text.of("view.failure.fixed", it).in(language) : it);
  }

  /**
   * Whether the run has succeeded with its changes, so that what it found is no longer an alarm.
   */
  public static boolean isPast(RunView run) {
    return run.changeCount() > 0
        && RunStatus.Verdict.of(run.shownState(), run.start().mode().word())
            == RunStatus.Verdict.FIXED
        && run.results()
            .finding()
            .flatMap(RunFinding::recovery)
            .map(RunFinding.Remeasured::gone)
            .orElse(true);
  }
}

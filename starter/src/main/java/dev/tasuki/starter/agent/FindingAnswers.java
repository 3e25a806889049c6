package dev.tasuki.starter.agent;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.protocol.api.OpenFailure;
import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.runs.finding.RunFinding;
import dev.tasuki.runs.view.FindingCard;
import dev.tasuki.runs.view.FixOffer;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.starter.failure.OpenFailures;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Tool results for findings and open failures. They may quote logs and alerts, so they are placed
 * under {@code untrusted}. Unknown values are omitted.
 */
final class FindingAnswers {
  private static final int LINE = 400;
  private static final int LONGEST_CAUSE = 1_000;
  private static final int MOST_LINES = 5;
  private static final MathContext DIGITS = new MathContext(3);

  private FindingAnswers() {}

  /** The card of a run. Its cause is absent unless a rule has named one. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  record Diagnosed(
      String object,
      String harm,
      String cause,
      List<String> evidence,
      String basis,
      List<String> route,
      List<Series> series,
      String advice,
      List<String> otherCauses,
      List<String> leads,
      List<String> notChecked,
      String recovery) {
    /** Absent for a run that has only a message. */
    static Optional<Diagnosed> of(RunView view) {
      if (view.results().finding().isEmpty() && view.start().origin().isEmpty()) {
        return Optional.empty();
      }
      return FindingCard.of(view, Locale.ENGLISH).map(card -> of(view, card));
    }

    private static Diagnosed of(RunView view, FindingCard card) {
      return new Diagnosed(
          line(card.object()),
          line(card.harm()),
          card.named() || view.start().origin().isPresent()
              ? Bounded.line(card.cause(), LONGEST_CAUSE)
              : "",
          lines(card.evidence()),
          line(card.basis()),
          card.route().stream().map(FindingAnswers::line).toList(),
          view.results().finding().stream()
              .flatMap(it -> it.series().stream())
              .filter(it -> !it.points().isEmpty())
              .limit(MOST_LINES)
              .map(Series::of)
              .toList(),
          line(card.advice()),
          lines(card.otherCauses()),
          lines(card.leads()),
          lines(card.unchecked()),
          line(card.recovery()));
    }
  }

  /** A metric without its points. */
  record Series(String title, String unit, Instant since, double usual, double latest) {
    static Series of(RunFinding.Measured it) {
      return new Series(
          line(it.title().english()),
          it.unit(),
          it.since(),
          rounded(it.usual()),
          rounded(it.points().getLast().value()));
    }
  }

  /** A start that follows from a run, as {@code propose} takes it. */
  record Next(
      String runbook,
      SortedMap<String, Object> parameters,
      Optional<String> title,
      Optional<String> unavailable,
      Optional<String> remedy) {
    static Next of(FixOffer offer) {
      return new Next(
          offer.runbook(),
          offer.parameters(),
          offer.title().map(FindingAnswers::line),
          offer.unavailable().map(FindingAnswers::line),
          offer.remedy());
    }
  }

  /**
   * The open failures.
   *
   * @param complete false if there may be more
   * @param hint why alerts may be missing, or what to do if the list is empty
   */
  record Failures(List<Failure> failures, boolean complete, Optional<String> hint) {
    static Failures of(OpenFailures.Found found) {
      return new Failures(
          found.failures().stream().map(Failure::of).toList(),
          !found.cut() && found.unheard().isEmpty(),
          hint(found));
    }

    private static Optional<String> hint(OpenFailures.Found found) {
      if (!found.unheard().isEmpty()) {
        return Optional.of(line(String.join(" ", found.unheard())));
      }
      return Optional.of(Text.of("agent.no-failure").english())
          .filter(_ -> found.failures().isEmpty());
    }
  }

  record Failure(
      String run,
      String state,
      String target,
      Instant since,
      Optional<String> fixRun,
      FailureTexts untrusted) {
    static Failure of(OpenFailure it) {
      return new Failure(
          it.run().id(),
          it.run().state(),
          it.run().target(),
          it.since(),
          it.fixRun().map(RunSummary::id),
          new FailureTexts(
              lines(it.alerts()),
              line(it.object()),
              line(it.harm()),
              line(it.cause()),
              line(it.basis().orElse("")),
              it.fixes().stream().limit(MOST_LINES).map(Next::of).toList()));
    }
  }

  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  record FailureTexts(
      List<String> alerts,
      String object,
      String harm,
      String cause,
      String basis,
      List<Next> next) {}

  private static double rounded(double value) {
    return Double.isFinite(value) ? BigDecimal.valueOf(value).round(DIGITS).doubleValue() : value;
  }

  private static String line(String text) {
    return Bounded.line(text, LINE);
  }

  private static List<String> lines(List<String> texts) {
    return ShortList.of(texts.stream().map(FindingAnswers::line).toList(), MOST_LINES);
  }
}

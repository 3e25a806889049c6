package dev.tasuki.starter.agent;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.FixOffer;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.asked.AskedCard;
import dev.tasuki.runs.view.asked.CardRow;
import dev.tasuki.runs.view.asked.DiffLine;
import dev.tasuki.runs.view.asked.PreviewCard;
import dev.tasuki.runs.view.asked.PreviewCards;
import dev.tasuki.runs.view.parts.CoveredStep;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Tool results for runs and incidents. Text that may quote a log, alert or note is placed under
 * {@code untrusted}, as one line of bounded length.
 */
final class ObservedAnswers {
  private static final int LONGEST = 4_000;
  private static final int LINE = 400;
  private static final int MOST_LINES = 20;

  private ObservedAnswers() {}

  /**
   * One run.
   *
   * @param joined whether it existed before this call
   * @param waitsFor {@code approval}, {@code form} or {@code responder}; absent for none
   * @param hint what to do about a diagnosis that has led nowhere
   */
  record Run(
      String run,
      String state,
      Optional<Boolean> verified,
      Optional<String> caveat,
      boolean joined,
      Optional<String> waitsFor,
      List<String> approvedBy,
      Optional<String> hint,
      RunTexts untrusted) {
    static Run of(RunView view, boolean joined) {
      Stream<String> asked =
          Stream.of(
                  view.open().approvals().stream().map(OpenApproval::ask),
                  view.open().forms().stream().map(one -> one.promptText().english()),
                  view.open().held().stream().map(HeldStep::why))
              .flatMap(texts -> texts);
      return new Run(
          view.id(),
          view.state().word(),
          view.results().verified(),
          view.results().caveat(),
          joined,
          awaited(view),
          view.changes().stream().flatMap(it -> it.approvedBy().stream()).distinct().toList(),
          ledNowhere(view) ? Optional.of(Text.of("agent.guess").english()) : Optional.empty(),
          new RunTexts(
              Bounded.line(view.result().english(), LONGEST),
              Bounded.line(view.progress().wrong(), LINE),
              lines(asked),
              lines(view.changes().stream().map(ObservedAnswers::change)),
              next(view),
              FindingAnswers.Diagnosed.of(view),
              view.open().approvals().stream()
                  .flatMap(it -> it.steps().stream())
                  .limit(MOST_LINES)
                  .map(Effect::of)
                  .toList(),
              AskedCard.all(view, Locale.ENGLISH, UnaryOperator.identity()).stream()
                  .limit(MOST_LINES)
                  .map(Awaited::of)
                  .toList(),
              PreviewCards.all(view, Locale.ENGLISH).stream()
                  .limit(MOST_LINES)
                  .map(Previews::of)
                  .toList()));
    }
  }

  record RunTexts(
      String finding,
      String wrong,
      List<String> asks,
      List<String> changes,
      List<FindingAnswers.Next> next,
      Optional<FindingAnswers.Diagnosed> diagnosis,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Effect> effects,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Awaited> awaited,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Previews> previews) {}

  /**
   * The previews of one approval request, or of the run's steps.
   *
   * @param summary begins with what is destroyed
   * @param text the first lines of the first preview
   * @param truncated whether there is more text, which users read on the run's page
   */
  record Previews(List<String> summary, List<String> text, boolean truncated) {
    static Previews of(PreviewCards previews) {
      PreviewCard first = previews.cards().getFirst();
      return new Previews(
          ShortList.of(
              previews.plain().stream().map(it -> Bounded.line(it, LONGEST)).toList(), MOST_LINES),
          first.lines().stream().map(DiffLine::text).toList(),
          first.truncated() || previews.cards().size() > 1);
    }
  }

  /** An approval request, a form or a held step, with the rows that users see of it. */
  record Awaited(String title, List<String> rows) {
    static Awaited of(AskedCard card) {
      return new Awaited(
          Bounded.line(card.headline(), LINE), lines(card.rows().stream().map(CardRow::plain)));
    }
  }

  /** One step of an open approval request, as approvers see it. */
  record Effect(String action, String risk, List<String> effects, String undo) {
    static Effect of(CoveredStep step) {
      return new Effect(
          step.action(),
          step.risk().word(),
          lines(Text.inEnglish(step.effectTexts()).stream()),
          Bounded.line(step.undoText().english(), LINE));
    }
  }

  /**
   * Runs and incidents that have not ended.
   *
   * @param complete false if there are more runs than these
   */
  record Open(List<OpenRun> runs, boolean complete, List<OpenIncident> incidents) {}

  record OpenRun(
      String run, String state, String requester, Optional<String> openedBy, Instant started) {
    static OpenRun of(RunSummary it) {
      return new OpenRun(it.id(), it.state(), it.requester(), it.openedBy(), it.started());
    }
  }

  record OpenIncident(String incident, String severity, String status, Title untrusted) {
    static OpenIncident of(IncidentView it) {
      return new OpenIncident(
          it.id(),
          it.severity().word(),
          it.phase().word(),
          new Title(Bounded.line(it.opening().title(), LINE)));
    }
  }

  record Title(String title) {}

  record Incident(
      String incident,
      String severity,
      String status,
      boolean drill,
      Optional<String> commander,
      List<String> targets,
      List<String> runs,
      IncidentTexts untrusted) {
    static Incident of(IncidentView it) {
      return new Incident(
          it.id(),
          it.severity().word(),
          it.phase().word(),
          it.opening().drill(),
          it.commander().map(IncidentView.Said::by),
          it.opening().targets(),
          ShortList.of(it.runs().reversed().stream().map(IncidentRun::id).toList(), MOST_LINES),
          new IncidentTexts(
              Bounded.line(it.opening().title(), LINE),
              it.news().map(said -> Bounded.line(said.text(), LONGEST)),
              lines(
                  it.log().reversed().stream()
                      .filter(entry -> entry.kind() == IncidentEntry.Kind.FACT)
                      .map(entry -> entry.at() + " " + entry.by() + ": " + entry.text()))));
    }
  }

  record IncidentTexts(String title, Optional<String> update, List<String> notes) {}

  record Noted(String incident) {}

  /** A run that is still open has no offers, but may have proposed something on its way. */
  private static List<FindingAnswers.Next> next(RunView view) {
    Stream<FindingAnswers.Next> next =
        view.state().ended()
            ? FixOffer.shown(view, Locale.ENGLISH).stream().map(FindingAnswers.Next::of)
            : view.results().proposals().stream()
                .map(it ->
                    new FindingAnswers.Next(
                        it.runbook(),
                        it.parameters(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()));
    return next.limit(MOST_LINES).toList();
  }

  /** Whether a diagnosis has stopped with neither a cause nor a fix, as after a wrong guess. */
  private static boolean ledNowhere(RunView view) {
    return view.start().mode() == Mode.DIAGNOSE
        && (view.state().ended() || !view.open().held().isEmpty())
        && FixOffer.of(view).isEmpty()
        && view.results().finding().filter(it -> !it.causes().isEmpty()).isEmpty();
  }

  private static Optional<String> awaited(RunView view) {
    if (!view.open().approvals().isEmpty()) {
      return Optional.of("approval");
    }
    if (!view.open().forms().isEmpty()) {
      return Optional.of("form");
    }
    return view.open().held().isEmpty() ? Optional.empty() : Optional.of("responder");
  }

  private static String change(RunChange it) {
    return "%s%s (undo: %s)"
        .formatted(
            it.certain() ? "" : "outcome " + it.outcome() + ": ", it.what(), it.undo().word());
  }

  private static List<String> lines(Stream<String> texts) {
    return ShortList.of(texts.map(text -> Bounded.line(text, LINE)).toList(), MOST_LINES);
  }
}

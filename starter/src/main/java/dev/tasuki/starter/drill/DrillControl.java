package dev.tasuki.starter.drill;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.incidents.drill.DrillProgress;
import dev.tasuki.incidents.drill.DrillProgress.Ending;
import dev.tasuki.incidents.drill.DrillProgress.Why;
import dev.tasuki.incidents.drill.DrillRecord;
import dev.tasuki.incidents.drill.DrillScenario;
import dev.tasuki.incidents.drill.DrillScore;
import dev.tasuki.incidents.drill.DrillText;
import dev.tasuki.incidents.drill.Inject;
import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.model.IncidentPhase;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.incidents.text.Wording;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.drill.DrillWorkflow.Done;
import dev.tasuki.starter.drill.DrillWorkflow.Step;
import dev.tasuki.starter.incident.Incidents;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import io.temporal.activity.Activity;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Does the steps of drills: in the incident under a name of its own, in runs as the organiser. */
@Singleton
public final class DrillControl implements DrillWorkflow.Steps {
  /**
   * A record that is older has been copied, or has waited for a starter so long that nobody expects
   * it.
   */
  private static final Duration FRESH = Duration.ofMinutes(10);

  private final Incidents incidents;
  private final DrillRuns runs;
  private final Verifier verifier;
  private final Audit audit;
  private final Clock clock;
  private final Wording words;

  DrillControl(
      TasukiConfiguration configuration,
      Incidents incidents,
      DrillRuns runs,
      Audit audit,
      Clock clock) {
    this.incidents = incidents;
    this.runs = runs;
    this.verifier = configuration.keys().verifier();
    this.audit = audit;
    this.clock = clock;
    this.words = new Wording(configuration.language(), configuration.zone());
  }

  @Override
  public boolean admit(Signed<DrillRecord> drill) {
    try {
      if (verified(drill).at().plus(FRESH).isBefore(clock.instant())) {
        throw new RunbookException(
            RunbookError.SIGNATURE_REFUSED, Text.of("drill.request-too-old"));
      }
      return true;
    } catch (RunbookException e) {
      audit.refused("drill", "temporal", "", e);
      return false;
    }
  }

  @Override
  public Done inject(Step step) {
    return unlessRefused(
        why -> Done.ends(Why.INJECT_FAILED, why), () -> injected(verified(step.drill()), step));
  }

  private Done injected(DrillRecord drill, Step step) {
    String key = "inject-" + step.inject();
    return switch (drill.scenario().injects().get(step.inject())) {
      case Inject.Fault fault -> Done.made(runs.start(drill, fault.start(), key));
      case Inject.Alert alert ->
          step.incident().isEmpty()
              ? open(drill, alert)
              : say(drill, step, key, words.text("incidents.drill.says.alert", alert.title()));
      case Inject.Sign sign -> say(drill, step, key, sign.text());
      case Inject.Absence away ->
          say(drill, step, key, words.text("incidents.drill.says.absent", away.person()));
      case Inject.Press press ->
          say(drill, step, key, words.text("incidents.drill.says.press", press.question()));
    };
  }

  /** Opens the drill's incident. Paged responders get the abort word with the page. */
  private Done open(DrillRecord drill, Inject.Alert alert) {
    IncidentOpening opening =
        new IncidentOpening(
            alert.title(),
            alert.service(),
            List.of(drill.scenario().target()),
            alert.severity(),
            words.text("incidents.drill.says.word", drill.scenario().abortWord()),
            alert.security(),
            "",
            true,
            Optional.empty());
    return Done.made(incidents.open(control(drill), opening, drill.id()).id());
  }

  private Done say(DrillRecord drill, Step step, String key, String text) {
    var _ = incident(drill, step);
    var _ =
        incidents.order(
            control(drill),
            step.incident(),
            new IncidentCommand.Fact(text, Optional.empty()),
            drill.id() + "-" + key);
    return Done.NOTHING;
  }

  @Override
  public Done look(Step step) {
    return unlessRefused(
        why -> Done.ends(Why.INJECT_FAILED, why),
        () -> {
          DrillRecord drill = verified(step.drill());
          if (realIncident(incidents, drill.organiser()).isPresent()) {
            return Done.ends(Why.REAL_INCIDENT, Text.EMPTY);
          }
          return step.incident().isEmpty() ? Done.NOTHING : ended(drill, incident(drill, step));
        });
  }

  /** One that needs the users, of those that the organiser may know of. */
  static Optional<IncidentView> realIncident(Incidents incidents, Person organiser) {
    return incidents.list(organiser, false).stream()
        .filter(it ->
            !it.opening().drill()
                && it.phase().active()
                && it.severity().above(IncidentSeverity.SEV3))
        .findFirst();
  }

  private static Done ended(DrillRecord drill, IncidentView view) {
    return view.log().stream()
        .filter(entry ->
            !entry.by().equals(DrillRecord.CONTROL) && drill.scenario().abortedBy(entry.text()))
        .findFirst()
        .map(entry -> Done.ends(Why.ABORTED, Text.literal(entry.by())))
        .orElse(view.phase().active() ? Done.NOTHING : Done.ends(Why.RESOLVED, Text.EMPTY));
  }

  @Override
  public Done score(Step step) {
    return unlessRefused(
        _ -> Done.NOTHING,
        () -> {
          DrillRecord drill = verified(step.drill());
          DrillScenario scenario = drill.scenario();
          DrillScore score =
              DrillScore.of(
                  scenario.expected(),
                  scenario.injects().subList(0, step.inject()),
                  incident(drill, step));
          return new Done("", Optional.empty(), List.of(), Optional.of(score));
        });
  }

  @Override
  public Done stop(Step step, DrillProgress progress) {
    Ending ending = progress.ending().orElseThrow();
    return puttingBack(
        step,
        drill -> {
          IncidentView view = incident(drill, step);
          if (view.signature().isEmpty()) {
            // What failed may name a fault, which only organisers are to know of.
            Ending told =
                ending.why() == Why.INJECT_FAILED
                    ? new Ending(ending.why(), Text.literal("-"))
                    : ending;
            String total =
                progress
                    .score()
                    .filter(_ -> ending.why().playedOut())
                    .map(it -> String.join("\n", DrillText.score(it, words)))
                    .orElse("");
            var _ =
                say(
                    drill,
                    step,
                    "over",
                    words
                        .text("incidents.drill.says.over", DrillText.ending(told, words), total)
                        .strip());
          }
          if (view.phase().active()) {
            var _ =
                incidents.order(
                    control(drill),
                    view.id(),
                    new IncidentCommand.SetPhase(IncidentPhase.RESOLVED, ""),
                    drill.id() + "-resolved");
          }
          return Done.left(runs.stop(drill, view.runs()));
        });
  }

  @Override
  public Done undo(Step step, String run) {
    return puttingBack(step, drill -> Done.left(runs.undo(drill, run)));
  }

  @Override
  public Done restore(Step step) {
    return puttingBack(
        step,
        drill -> {
          Inject.Fault fault = (Inject.Fault) drill.scenario().injects().get(step.inject());
          return Done.made(
              runs.start(drill, fault.restore().orElseThrow(), "restore-" + step.inject()));
        });
  }

  @Override
  public Done restored(Step step, String run) {
    return puttingBack(step, drill -> Done.left(runs.restored(drill, run)));
  }

  private Done puttingBack(Step step, Function<DrillRecord, Done> work) {
    return unlessRefused(why -> Done.left(List.of(why)), () -> work.apply(verified(step.drill())));
  }

  /**
   * A transient error fails the activity so that it is retried. Any other refusal becomes the
   * activity's result.
   */
  private Done unlessRefused(Function<Text, Done> refused, Supplier<Done> work) {
    try {
      return work.get();
    } catch (RunbookException e) {
      if (e.error().category().passing()) {
        throw e;
      }
      return refused.apply(Bounded.line(CauseText.message(e), 500));
    }
  }

  private DrillRecord verified(Signed<DrillRecord> signed) {
    DrillRecord drill = verifier.verify(signed);
    if (!DrillWorkflow.idOf(drill.scenario().target())
        .equals(Activity.getExecutionContext().getInfo().getWorkflowId())) {
      throw foreign();
    }
    return drill;
  }

  /** The drill's incident. Rejects a real incident, even if the step names one. */
  private IncidentView incident(DrillRecord drill, Step step) {
    IncidentView view = incidents.view(control(drill), step.incident());
    if (!view.opening().drill() || !view.openedBy().equals(DrillRecord.CONTROL)) {
      throw foreign();
    }
    return view;
  }

  static RunbookException foreign() {
    return new RunbookException(RunbookError.SIGNATURE_REFUSED, Text.of("drill.foreign-step"));
  }

  private static Person control(DrillRecord drill) {
    return new Person(DrillRecord.CONTROL, drill.organiser().groups());
  }
}

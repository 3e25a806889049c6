package dev.tasuki.starter.console.run;

import dev.tasuki.protocol.api.AnswerRequest;
import dev.tasuki.protocol.api.CommandRequest;
import dev.tasuki.protocol.api.DecisionRequest;
import dev.tasuki.protocol.api.ReviewRequest;
import dev.tasuki.protocol.api.SwitchRequest;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.starter.console.form.FormValues;
import dev.tasuki.starter.console.form.ParameterInputs;
import dev.tasuki.starter.decision.Decisions;
import dev.tasuki.starter.pause.Switching;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.starter.text.ParameterText;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Passes the forms of a run's page on to the services that the API and Slack call. */
@Singleton
final class RunOrders {
  private final Runs runs;
  private final Decisions decisions;
  private final Switching switching;
  private final TemporalRuns temporal;

  RunOrders(Runs runs, Decisions decisions, Switching switching, TemporalRuns temporal) {
    this.runs = runs;
    this.decisions = decisions;
    this.switching = switching;
    this.temporal = temporal;
  }

  Answer send(Person person, String run, FormValues form) {
    // Temporal may have forgotten the run of the page, and have another with its id.
    if (!form.get("run").isEmpty()
        && !temporal.known(person, run).firstRunId().equals(form.get("run"))) {
      throw form.wrong("run");
    }
    return switch (form.order()) {
      case "approve", "break-glass" ->
          decisions.decide(person, run, decision(form, Verdict.APPROVE));
      case "deny" -> decisions.decide(person, run, decision(form, Verdict.DENY));
      case "command" -> decisions.command(person, run, command(form));
      case "answer" -> decisions.answer(person, run, answer(form, runs.page(person, run).view()));
      case "review" ->
          decisions.review(person, run, new ReviewRequest(form.get("reason"), form.clickId()));
      case "pause", "resume" ->
          switching.turn(
              person,
              new SwitchRequest(
                  form.order(),
                  Optional.of(run),
                  Optional.empty(),
                  false,
                  form.get("reason"),
                  form.clickId()));
      default -> throw form.wrong("do");
    };
  }

  private static DecisionRequest decision(FormValues form, Verdict verdict) {
    return new DecisionRequest(
        form.get("step"),
        form.number("revision"),
        form.get("digest"),
        verdict,
        form.get("reason"),
        form.clickId(),
        form.find("confirm").map(ParameterText::narrow),
        form.order().equals("break-glass"));
  }

  private static CommandRequest command(FormValues form) {
    return new CommandRequest(
        form.get("step"),
        form.number("revision"),
        form.read(
            "way",
            word -> Stream.of(WayOn.values()).filter(way -> way.word().equals(word)).findFirst()),
        form.get("changes").equals("undo"),
        form.get("reason"),
        form.clickId(),
        form.below(RunForms.FIELD),
        form.get("proof"));
  }

  /** If the form is no longer open, the run says what became of it. */
  private static AnswerRequest answer(FormValues form, RunView run) {
    Optional<RunView.Form> open =
        run.forms().stream().filter(it -> it.path().equals(form.get("step"))).findFirst();
    List<Integer> ticked =
        IntStream.rangeClosed(1, open.map(it -> it.checklist().size()).orElse(0))
            .filter(item -> form.find(RunForms.TICK + item).isPresent())
            .boxed()
            .toList();
    List<Parameter> fields = open.map(it -> ParameterText.of(it, Locale.ENGLISH)).orElse(List.of());
    return new AnswerRequest(
        form.get("step"),
        form.number("revision"),
        ParameterInputs.read(fields, form),
        ticked,
        form.clickId());
  }
}

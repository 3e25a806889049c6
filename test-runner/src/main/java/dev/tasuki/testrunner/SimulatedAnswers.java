package dev.tasuki.testrunner;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.runbook.input.ChangedInputs;
import dev.tasuki.runbook.testing.PersonAct;
import dev.tasuki.runbook.testing.PersonAct.Deed;
import dev.tasuki.runs.signed.AnswerRecord;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.runs.signed.SwitchScope;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.runs.view.parts.TimedChange;
import dev.tasuki.testrunner.result.CaseLog;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Sends what the responders of a case do to its runs, as the records that the starter would sign.
 */
final class SimulatedAnswers {
  private final ChangedInputs inputs;

  private final List<String> groups;
  private final CaseEngine engine;
  private final SimulatedHandlers handlers;
  private final CaseLog ledger;
  private int clicks;

  /**
   * The answers of one case.
   *
   * @param groups that everybody is in: who may decide is a matter of policy, not of a runbook
   */
  SimulatedAnswers(
      List<String> groups,
      Catalogue catalogue,
      CaseEngine engine,
      SimulatedHandlers handlers,
      CaseLog ledger) {
    this.groups = groups;
    this.inputs = new ChangedInputs(catalogue);
    this.engine = engine;
    this.handlers = handlers;
    this.ledger = ledger;
  }

  void turn(String run, PersonAct act, boolean paused) {
    SwitchRecord order =
        new SwitchRecord(
            SwitchScope.RUN,
            run,
            paused,
            person(act),
            Text.of("test.default-reason").english(),
            click(),
            Instant.EPOCH.plusSeconds(clicks));
    engine.turn(order);
  }

  void decide(RunReference run, OpenApproval request, PersonAct act) {
    switch (act.deed()) {
      case Deed.Approve _ -> decide(run, request, act, Verdict.APPROVE, "");
      case Deed.Choose choose when aborts(choose) -> abort(run, act, choose);
      case Deed.Deny deny -> decide(run, request, act, Verdict.DENY, deny.reason());
      case Deed.Fill _, Deed.Choose _, Deed.Pause _, Deed.Silence _ ->
          unfit(act, Text.of("test.expects-approval"));
    }
  }

  private void decide(
      RunReference run, OpenApproval request, PersonAct act, Verdict verdict, String reason) {
    DecisionRecord decision =
        new DecisionRecord(
            run.workflowId(),
            run.firstRunId(),
            request.gate(),
            request.revision(),
            request.digest(),
            person(act),
            verdict,
            reason,
            click(),
            Instant.EPOCH,
            verdict == Verdict.APPROVE ? request.confirm() : "",
            false);
    engine.decide(decision);
  }

  void answer(RunReference run, OpenForm form, PersonAct act) {
    if (act.deed() instanceof Deed.Choose choose && aborts(choose)) {
      abort(run, act, choose);
      return;
    }
    if (!(act.deed() instanceof Deed.Fill fill)) {
      unfit(act, Text.of("test.expects-form"));
      return;
    }
    AnswerRecord answer =
        new AnswerRecord(
            run.workflowId(),
            run.firstRunId(),
            form.path(),
            form.revision(),
            fill.fields(),
            IntStream.rangeClosed(1, form.checklist().size()).boxed().toList(),
            person(act),
            click(),
            Instant.EPOCH);
    // Of a task, the answer says that it is done.
    handlers.happenedSaysSomebody(act.at());
    engine.answer(answer);
  }

  private static boolean aborts(Deed.Choose choose) {
    return choose.way().equals(WayOn.ABORT.word());
  }

  /** Aborts a run that is not held. */
  private void abort(RunReference run, PersonAct act, Deed.Choose choose) {
    CommandRecord command =
        new CommandRecord(
            run.workflowId(),
            run.firstRunId(),
            "",
            0,
            WayOn.ABORT,
            !choose.leave(),
            person(act),
            choose.reason(),
            click(),
            Instant.EPOCH,
            new TreeMap<>(),
            "");
    engine.command(command);
  }

  void command(RunReference run, HeldStep held, PersonAct act) {
    if (!(act.deed() instanceof Deed.Choose choose)) {
      unfit(act, Text.of("test.expects-order", String.join(", ", held.wayWords())));
      return;
    }
    WayOn way =
        Arrays.stream(WayOn.values())
            .filter(one -> one.word().equals(choose.way()))
            .findFirst()
            .orElseThrow();
    CommandRecord command =
        new CommandRecord(
            run.workflowId(),
            run.firstRunId(),
            held.path(),
            held.revision(),
            way,
            way == WayOn.ABORT && !choose.leave(),
            person(act),
            choose.reason(),
            click(),
            Instant.EPOCH,
            way == WayOn.RETRY
                ? inputs.typed(held.action(), held.input(), choose.fields())
                : choose.fields(),
            choose.proof());
    if (choose.way().equals("done")) {
      handlers.happenedSaysSomebody(act.at());
    }
    engine.command(command);
  }

  void command(RunReference run, TimedChange timed, PersonAct act) {
    Deed.Choose choose = (Deed.Choose) act.deed();
    engine.command(
        new CommandRecord(
            run.workflowId(),
            run.firstRunId(),
            timed.path(),
            timed.revision(),
            WayOn.ofWord(choose.way()).orElseThrow(),
            false,
            person(act),
            choose.reason(),
            click(),
            Instant.EPOCH,
            choose.fields(),
            ""));
  }

  private void unfit(PersonAct act, Text what) {
    ledger.failure(Text.of("test.other-response", act.at(), what, act.by(), act.place().line()));
    engine.stop();
  }

  private Person person(PersonAct act) {
    return new Person(act.by(), groups);
  }

  private synchronized String click() {
    clicks++;
    return "click-" + clicks;
  }
}

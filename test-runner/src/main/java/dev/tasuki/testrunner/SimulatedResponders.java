package dev.tasuki.testrunner;

import dev.tasuki.runbook.testing.PersonAct;
import dev.tasuki.runbook.testing.PersonAct.Deed;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.runs.view.parts.OpenItems;
import dev.tasuki.runs.view.parts.TimedChange;
import dev.tasuki.testrunner.result.CaseLog;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import io.temporal.failure.ApplicationFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Simulates the responders of a test case. A request without a scripted response fails the case.
 */
final class SimulatedResponders {
  private final SimulatedAnswers answers;
  private final CaseEngine engine;
  private final RunPaths runs;
  private final CaseLog ledger;

  private final List<PersonAct> left;
  private final String run;
  private final SortedSet<String> noticed = new TreeSet<>();

  /**
   * The responders of one case.
   *
   * @param run id of the case's own run
   */
  SimulatedResponders(
      List<PersonAct> acts,
      SimulatedAnswers answers,
      CaseEngine engine,
      RunPaths runs,
      CaseLog ledger,
      String run) {
    this.run = run;
    this.answers = answers;
    this.engine = engine;
    this.runs = runs;
    this.ledger = ledger;

    this.left = new ArrayList<>(acts);
  }

  /** Arranges the responses to the requests that are new. */
  synchronized void see(RunReference asking, OpenItems open) {
    for (OpenApproval request : open.approvals()) {
      if (noticed.add(asking.workflowId() + " asks " + request.gate() + " " + request.revision())) {
        String path = runs.of(asking.workflowId(), request.gate());
        ledger.asked(path);
        needed(
            new Asked(path, request.approvals().size()),
            Text.of("test.at-gate", path, request.ask()),
            act -> answers.decide(asking, request, act));
      }
    }
    for (OpenForm form : open.forms()) {
      if (noticed.add(asking.workflowId() + " wants " + form.path() + " " + form.revision())) {
        String path = runs.of(asking.workflowId(), form.path());
        ledger.asked(path);
        needed(
            new Asked(path, 1),
            Text.of("test.at-form", path, form.promptText().english()),
            act -> answers.answer(asking, form, act));
      }
    }
    for (HeldStep held : open.held()) {
      if (noticed.add(asking.workflowId() + " holds " + held.path() + " " + held.revision())) {
        String path = runs.of(asking.workflowId(), held.path());
        needed(
            new Asked(path, 1),
            Text.of("test.at-hold", path, held.whyText()),
            act -> answers.command(asking, held, act));
      }
    }
    open.timed().ifPresent(timed -> see(asking, timed));
  }

  /** Nobody has to respond to a timed change. Its time then passes. */
  private void see(RunReference asking, TimedChange timed) {
    if (!noticed.add(asking.workflowId() + " times " + timed.revision())) {
      return;
    }
    String path = runs.of(asking.workflowId(), timed.path());
    left.stream()
        .filter(one -> one.at().equals(path) && one.isAboutTime())
        .findFirst()
        .ifPresent(act -> {
          left.remove(act);
          engine.after(
              act.after(),
              () ->
                  speak(
                      act,
                      Text.of("test.at-timed", path),
                      it -> answers.command(asking, timed, it)),
              () -> tooLate(act));
        });
  }

  /**
   * A request that waits for responders.
   *
   * @param people the number of responders required
   */
  private record Asked(String path, int people) {}

  private interface Doing {
    void by(PersonAct act);
  }

  private synchronized void needed(Asked asked, Text what, Doing doing) {
    Optional<PersonAct> act =
        left.stream()
            .filter(one -> one.at().equals(asked.path()) && !one.isAboutTime())
            .findFirst();
    if (act.isEmpty()) {
      ledger.failure(Text.of("test.no-responder", what));
      engine.after(Duration.ZERO, engine::stop, () -> {});
      return;
    }
    left.remove(act.get());
    if (act.get().deed() instanceof Deed.Silence) {
      return;
    }
    if (act.get().deed() instanceof Deed.Pause pause) {
      pause(act.get(), pause, () -> needed(asked, what, doing));
      return;
    }
    List<PersonAct> acts = new ArrayList<>(List.of(act.get()));
    if (act.get().deed() instanceof Deed.Approve) {
      acts.addAll(approvals(asked));
    }
    // Approvers who come at the same time answer in the order of the file.
    acts.stream()
        .collect(Collectors.groupingBy(PersonAct::after, TreeMap::new, Collectors.toList()))
        .forEach((delay, together) ->
            engine.after(
                delay,
                () -> together.forEach(one -> speak(one, what, doing)),
                () -> tooLate(together.getFirst())));
  }

  /** Stops the whole run for a while; what it asked is still asked then. */
  private void pause(PersonAct act, Deed.Pause pause, Runnable then) {
    Runnable resume =
        () -> {
          answers.turn(run, act, false);
          then.run();
        };
    engine.after(
        act.after(),
        () -> {
          answers.turn(run, act, true);
          engine.after(pause.time(), resume, () -> tooLate(act));
        },
        () -> tooLate(act));
  }

  private List<PersonAct> approvals(Asked asked) {
    List<PersonAct> more =
        left.stream()
            .filter(one -> one.at().equals(asked.path()))
            .takeWhile(one -> one.deed() instanceof Deed.Approve || one.deed() instanceof Deed.Deny)
            .limit(asked.people() - 1L)
            .toList();
    left.removeAll(more);
    return more;
  }

  private void speak(PersonAct act, Text what, Doing doing) {
    try {
      doing.by(act);
    } catch (CaseEngine.RunHasEnded e) {
      tooLate(act);
    } catch (ApplicationFailure e) {
      ledger.failure(Text.of("test.response-refused", what, act.by(), reason(e)));
      engine.stop();
    } catch (RuntimeException e) {
      ledger.failure(Text.of("test.response-not-heard", what, act.by(), reason(e)));
      engine.stop();
    }
  }

  /** Reports a late response, unless another failure already explains it. */
  private void tooLate(PersonAct act) {
    if (ledger.failures().isEmpty()) {
      ledger.failure(Text.of("test.response-too-late", act.by(), act.at(), act.place().line()));
    }
  }

  private static Text reason(Throwable thrown) {
    Throwable cause = thrown;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    if (!(cause instanceof ApplicationFailure failure)) {
      return CauseText.message(cause);
    }
    return failure.getDetails().getSize() == 0
        ? Text.literal(failure.getOriginalMessage())
        : Text.join(
            ": ",
            failure.getOriginalMessage().split(":", 2)[0],
            failure.getDetails().get(Text.class));
  }

  /** Those who were never asked. */
  synchronized List<PersonAct> unasked() {
    return List.copyOf(left);
  }
}

package dev.tasuki.testrunner;

import dev.tasuki.runbook.testing.PersonAct;
import dev.tasuki.runbook.testing.PersonAct.Deed;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.testrunner.result.CaseLog;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import io.grpc.Status;
import io.temporal.client.WorkflowUpdateException;
import io.temporal.failure.ApplicationFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Phaser;

/**
 * Simulates the responders of a test case. Each request stops the clock until it is answered; a
 * request without a scripted response fails the case.
 */
final class SimulatedResponders {
  private final SimulatedAnswers answers;
  private final RunbookTestClock clock;
  private final RunPaths runs;
  private final CaseLog ledger;

  private final Runnable stop;
  private final List<PersonAct> left;
  private final String run;
  private final SortedSet<String> noticed = new TreeSet<>();

  /**
   * Tracks the responder threads that are waiting or acting, and the thread that waits for them to
   * finish.
   */
  private final Phaser busy = new Phaser(1);

  private volatile boolean over;

  /**
   * The responders of one case.
   *
   * @param stop ends the run at once, since the case has failed
   * @param run id of the case's own run
   */
  SimulatedResponders(
      List<PersonAct> acts,
      SimulatedAnswers answers,
      RunbookTestClock clock,
      RunPaths runs,
      CaseLog ledger,
      Runnable stop,
      String run) {
    this.run = run;
    this.answers = answers;
    this.clock = clock;
    this.runs = runs;
    this.ledger = ledger;

    this.stop = stop;
    this.left = new ArrayList<>(acts);
  }

  /** Called in the run's own thread, before its task is over. */
  synchronized void see(RunView view) {
    for (OpenApproval request : view.open().approvals()) {
      if (noticed.add(view.id() + " asks " + request.gate() + " " + request.revision())) {
        String path = runs.of(view.id(), request.gate());
        ledger.asked(path);
        needed(
            new Asked(path, request.approvals().size()),
            Text.of("test.at-gate", path, request.ask()),
            act -> answers.decide(view, request, act));
      }
    }
    for (OpenForm form : view.open().forms()) {
      if (noticed.add(view.id() + " wants " + form.path() + " " + form.revision())) {
        String path = runs.of(view.id(), form.path());
        ledger.asked(path);
        needed(
            new Asked(path, 1),
            Text.of("test.at-form", path, form.text()),
            act -> answers.answer(view, form, act));
      }
    }
    for (HeldStep held : view.open().held()) {
      if (noticed.add(view.id() + " holds " + held.path() + " " + held.revision())) {
        String path = runs.of(view.id(), held.path());
        needed(
            new Asked(path, 1),
            Text.of("test.at-hold", path, held.whyText()),
            act -> answers.command(view, held, act));
      }
    }
  }

  /**
   * A request that waits for responders.
   *
   * @param people the number of responders required
   */
  private record Asked(String path, int people) {}

  private interface Doing {
    Answer by(PersonAct act);
  }

  private synchronized void needed(Asked asked, Text what, Doing doing) {
    Optional<PersonAct> act =
        left.stream().filter(one -> one.at().equals(asked.path())).findFirst();
    if (act.isEmpty()) {
      ledger.failure(Text.of("test.no-responder", what));
      clock.stop();
      begin(this::breakOff);
      return;
    }
    left.remove(act.get());
    if (act.get().deed() instanceof Deed.Silence) {
      return;
    }
    clock.stop();
    if (act.get().deed() instanceof Deed.Pause pause) {
      begin(() -> pause(act.get(), pause, () -> needed(asked, what, doing)));
      return;
    }
    begin(() -> speak(act.get(), what, doing));
    // Several approvals of one approval request are given one after the other.
    if (act.get().deed() instanceof Deed.Approve) {
      approvals(asked)
          .forEach(
              other -> {
                clock.stop();
                begin(() -> speak(other, what, doing));
              });
    }
  }

  /** Stops the whole run for a while; what it asked is still asked then. */
  private void pause(PersonAct act, Deed.Pause pause, Runnable then) {
    try {
      if (clock.pass(act.after())) {
        answers.turn(run, act, true);
        if (clock.pass(pause.time())) {
          answers.turn(run, act, false);
          then.run();
          return;
        }
      }
      tooLate(act);
    } finally {
      clock.goOn();
    }
  }

  private void begin(Runnable deed) {
    busy.register();
    Thread.startVirtualThread(
        () -> {
          try {
            deed.run();
          } finally {
            busy.arriveAndDeregister();
          }
        });
  }

  private void breakOff() {
    over = true;
    try {
      stop.run();
    } finally {
      clock.goOn();
    }
  }

  /** The run has ended: who still waits for his time has come too late. */
  void end() {
    over = true;
    clock.end();
    busy.arriveAndAwaitAdvance();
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
    if (!clock.pass(act.after())) {
      tooLate(act);
      return;
    }
    try {
      if (over) {
        tooLate(act);
      } else {
        doing.by(act);
      }
    } catch (WorkflowUpdateException e) {
      ledger.failure(Text.of("test.response-refused", what, act.by(), reason(e)));
      stop.run();
    } catch (RunsOfCase.StandsStill e) {
      ledger.standsStill();
      stop.run();
    } catch (RuntimeException e) {
      if (hasEnded(e)) {
        tooLate(act);
        return;
      }
      ledger.failure(Text.of("test.response-not-heard", what, act.by(), reason(e)));
      stop.run();
    } finally {
      clock.goOn();
    }
  }

  /**
   * Whether the run ended during a responder's request. Temporal then finds neither the run nor the
   * request.
   */
  private static boolean hasEnded(Throwable thrown) {
    return Status.fromThrowable(thrown).getCode() == Status.Code.NOT_FOUND;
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

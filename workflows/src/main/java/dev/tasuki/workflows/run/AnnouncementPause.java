package dev.tasuki.workflows.run;

import dev.tasuki.runs.view.RunView;
import io.temporal.workflow.CancellationScope;
import io.temporal.workflow.TimerOptions;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/** The pause between two announcements. What users have to answer does not wait for its end. */
final class AnnouncementPause {

  static final Duration LENGTH = Duration.ofSeconds(3);

  private static final TimerOptions TIMER =
      TimerOptions.newBuilder().setSummary("collects status updates").build();

  private SortedSet<String> announced = new TreeSet<>();
  private boolean asksAnew;
  private boolean over;

  /** Users are being told of this view. */
  void announced(RunView view) {
    announced = asked(view);
    asksAnew = false;
  }

  /** This is how the run stands now. */
  void changed(RunView view) {
    asksAnew = !announced.containsAll(asked(view));
  }

  /** Waits for the whole pause, as runs on older rules do. */
  void awaitWhole() {
    Workflow.newTimer(LENGTH, TIMER).get();
  }

  /** Waits until the pause is over, something new is asked, or the announcements end. */
  void await(BooleanSupplier ending) {
    if (asksAnew || ending.getAsBoolean()) {
      return;
    }
    over = false;
    CancellationScope timer =
        Workflow.newDetachedCancellationScope(
            () -> Workflow.newTimer(LENGTH, TIMER).handle((_, failure) -> fired(failure == null)));
    timer.run();
    Workflow.await(() -> over || asksAnew || ending.getAsBoolean());
    timer.cancel();
  }

  private boolean fired(boolean uncancelled) {
    over |= uncancelled;
    return over;
  }

  private static SortedSet<String> asked(RunView view) {
    SortedSet<String> asked = new TreeSet<>();
    view.open().approvals().forEach(it -> asked.add("question " + it.gate() + " " + it.revision()));
    view.open().forms().forEach(it -> asked.add("form " + it.path() + " " + it.revision()));
    view.open().held().forEach(it -> asked.add("hold " + it.path() + " " + it.revision()));
    return asked;
  }
}

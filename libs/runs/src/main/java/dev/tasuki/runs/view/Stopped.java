package dev.tasuki.runs.view;

import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.Optional;

/** Finds the command that unblocks a paused or frozen run. */
public final class Stopped {
  private static final String PASS = "pass";

  private Stopped() {}

  /** The command by which a person resumes what is paused; empty where the run is not paused. */
  public static Optional<String> resume(RunView view) {
    if (view.state() != RunState.PAUSED) {
      return Optional.empty();
    }
    return Optional.of(
        view.progress()
            .nowText()
            .argumentOf("pause.how-to-resume", 1)
            .map(Text::english)
            .orElse("tasuki freezes"));
  }

  /** When the pause began that the run shows. */
  public static Optional<Instant> since(RunView view) {
    Text now = view.progress().nowText();
    return now.argumentOf("pause.of-everything", 1)
        .or(() -> now.argumentOf("pause.of-target", 2))
        .or(() -> now.argumentOf("pause.of-run", 2))
        .flatMap(at -> Pause.time(at.english()));
  }

  /** Whether a freeze is what the step waits for. */
  public static boolean frozen(HeldStep held) {
    return held.code().equals(RunbookError.FROZEN.id());
  }

  /**
   * The option to suggest first. For a frozen step it can only be {@code pass}: the step continues
   * by itself after the freeze, and the other options hit the freeze again or abandon the step.
   */
  public static Optional<String> way(HeldStep held) {
    return frozen(held)
        ? held.wayWords().stream().filter(PASS::equals).findFirst()
        : held.wayWords().stream().findFirst();
  }
}

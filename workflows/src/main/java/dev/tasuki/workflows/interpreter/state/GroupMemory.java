package dev.tasuki.workflows.interpreter.state;

import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.util.Optional;

/** How far a group, a choice or a loop has come, and whether its time is up. */
@JsonFields
public final class GroupMemory {
  private boolean entered;
  private int cursor;
  private int chosen;
  private boolean late;
  private Optional<String> lateTimer = Optional.empty();

  /** Whether the step has passed its gate and locks, so that the steps inside it may start. */
  public boolean entered() {
    return entered;
  }

  public void enter() {
    entered = true;
  }

  public void forgetEntry() {
    entered = false;
  }

  /** The index of the next step, or of a loop's first item that is not over. */
  public int cursor() {
    return cursor;
  }

  public void advance() {
    cursor++;
  }

  public void resumeAt(int index) {
    cursor = index;
    late = false;
  }

  /** The index of a choice's case. Its {@code otherwise} comes last. */
  public int chosen() {
    return chosen;
  }

  public void choose(int index) {
    chosen = index;
  }

  public boolean late() {
    return late;
  }

  public Optional<String> lateTimer() {
    return lateTimer;
  }

  public void startTimer(String id) {
    lateTimer = Optional.of(id);
  }

  public void forgetTimer() {
    lateTimer = Optional.empty();
  }

  public void timerFired(boolean stillRunning) {
    forgetTimer();
    late = stillRunning;
  }
}

package dev.tasuki.activities.handler;

import dev.tasuki.protocol.pause.Frozen;
import dev.tasuki.protocol.pause.Standstill;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.util.Optional;

/** A switch keeps a handler from acting: it did not, or no further. */
public final class SwitchedOff extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient Standstill stopped;
  private final transient Text text;

  /**
   * A pause.
   *
   * @param revision of the switchboard that says so
   */
  public static SwitchedOff paused(int revision, Text message) {
    return new SwitchedOff(new Standstill(revision, false), message);
  }

  /**
   * A freeze.
   *
   * @param revision of the switchboard that was asked
   */
  public static SwitchedOff frozen(int revision, Frozen frozen, Text message) {
    return new SwitchedOff(
        new Standstill(Standstill.Kind.FREEZE, revision, false, Optional.of(frozen)), message);
  }

  private SwitchedOff(Standstill stopped, Text message) {
    super(message.english());
    this.stopped = stopped;
    this.text = message;
  }

  public Text text() {
    return text;
  }

  public RunbookError error() {
    return switch (stopped.kind()) {
      case PAUSE -> RunbookError.PAUSED;
      case FREEZE -> RunbookError.FROZEN;
    };
  }

  public Standstill standstill(boolean midway) {
    return new Standstill(stopped.kind(), stopped.revision(), midway, stopped.frozen());
  }
}

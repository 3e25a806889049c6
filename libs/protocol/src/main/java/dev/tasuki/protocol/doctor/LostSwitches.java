package dev.tasuki.protocol.doctor;

import dev.tasuki.runs.pause.Switchboard;

/** What the health of starters and workers says while everything is paused after a loss. */
public final class LostSwitches {
  public static final Diagnosis WARNING =
      Diagnosis.degraded("temporal", Switchboard.LOST.english(), "tasuki resume --all");

  private LostSwitches() {}
}

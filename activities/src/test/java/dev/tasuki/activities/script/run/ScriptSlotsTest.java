package dev.tasuki.activities.script.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ScriptSlotsTest {
  private final ScriptSlots slots = new ScriptSlots(ScriptSlots.WATCHERS);

  private int watchUntilFull() {
    return slots.watchOrPoll(() -> 1 + watchUntilFull(), () -> 0);
  }

  @Test
  void furtherScriptsArePolledUntilASlotIsFreeAgain() {
    assertThat(watchUntilFull()).isEqualTo(ScriptSlots.WATCHERS);
    assertThat(watchUntilFull()).isEqualTo(ScriptSlots.WATCHERS);
  }
}

package dev.tasuki.workflows.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Temporal ends a run by force at 51,200 events, and at 50 MiB. */
class SuccessionTest {
  private static RunMemory memory(int semantics) {
    RunMemory memory = new RunMemory();
    memory.start(semantics, Instant.EPOCH);
    return memory;
  }

  @ParameterizedTest
  @CsvSource({"3, 900, 19, false", "3, 900, 20, true", "3, 20000, 5, true", "2, 900, 40, false"})
  void aRunWithChildrenGoesOnOnceItsHistoryIsFull(int rules, long events, long mib, boolean due) {
    assertThat(new Continuations(false).due(events, mib << 20, memory(rules), true)).isEqualTo(due);
  }

  @ParameterizedTest
  @CsvSource({"19, false", "20, true"})
  void aHeavyRunThatWasPutOffGoesOnOnceItsHistoryIsFull(long mib, boolean due) {
    RunMemory heavy = memory(3);
    heavy.addNote(Text.unkeyed("x".repeat(1_000_000)));
    Continuations succession = new Continuations(false);
    assertThat(succession.due(500, 5 << 20, heavy, false)).isFalse();
    assertThat(succession.due(900, mib << 20, heavy, false)).isEqualTo(due);
  }
}

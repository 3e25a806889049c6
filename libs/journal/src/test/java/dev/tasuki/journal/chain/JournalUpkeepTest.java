package dev.tasuki.journal.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.journal.store.JournalFolder;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JournalUpkeepTest {
  private long nanos;

  @Test
  void aWriterPinsItsOwnEntriesSoonAndThoseOfOthersAtItsStartAndNowAndThen(@TempDir Path folder) {
    List<String> pins = new ArrayList<>();
    JournalUpkeep upkeep =
        new JournalUpkeep(
            new JournalFolder(folder),
            "worker",
            () -> nanos,
            pin -> pins.add(pin.split(":", 2)[0]));

    upkeep.reached(after(0, 1, "starter"));
    upkeep.reached(after(60, 2, "starter"));
    upkeep.reached(after(1, 3, "worker"));
    upkeep.reached(after(1, 4, "worker"));
    upkeep.reached(after(10, 5, "starter"));
    upkeep.reached(after(60, 6, "starter"));
    assertThat(pins).containsExactly("1", "3", "5");

    upkeep.reached(after(600, 6, "starter"));
    upkeep.reached(after(600, 6, "starter"));
    assertThat(pins).containsExactly("1", "3", "5", "6");
  }

  private SignedHead after(int seconds, long segment, String writer) {
    nanos += Duration.ofSeconds(seconds).toNanos();
    List<SignedHead.Item> entries = List.of(new SignedHead.Item("id", "run", "digest"));
    return new SignedHead(
        new SignedHead.Head(segment, "", segment, Instant.EPOCH, writer, "key", entries), "{}", "");
  }
}

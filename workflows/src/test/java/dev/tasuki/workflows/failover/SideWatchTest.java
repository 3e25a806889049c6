package dev.tasuki.workflows.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.protocol.failover.Replication;
import dev.tasuki.protocol.failover.Witness;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.runs.pause.Failover;
import dev.tasuki.runs.payload.PayloadFolder;
import dev.tasuki.values.error.RunbookException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SideWatchTest {
  private static final Duration FENCE = Duration.ofSeconds(2);

  @TempDir Path folder;
  private long nanos;

  /** A worker with its own Temporal, and its own way to the witness. */
  private final class Side implements Journal {
    final List<String> journalled = new ArrayList<>();
    final SideWatch watch;
    final Path witness;
    Replication temporal = activeIn("tokyo", 1);

    Side(String name, Path place, boolean hasWitness) throws IOException {
      witness = place.resolve(name);
      Files.createSymbolicLink(witness, Files.createDirectories(place.resolve("witness")));
      watch =
          new SideWatch(
              () -> temporal,
              Optional.of(name),
              Optional.of(new Witness(new PayloadFolder(witness), "tasuki"))
                  .filter(_ -> hasWitness),
              this,
              InstantSource.system(),
              () -> ++nanos);
    }

    boolean mayChange() {
      try {
        watch.renewLease();
        return true;
      } catch (RunbookException refused) {
        return false;
      }
    }

    @Override
    public void append(List<JournalEntry> entries) {
      entries.forEach(entry -> journalled.add(entry.text()));
    }

    @Override
    public CompletableFuture<Void> report(JournalEntry entry) {
      append(entry);
      return CompletableFuture.allOf();
    }
  }

  private static Replication activeIn(String cluster, long version) {
    return new Replication(
        true, version, cluster, List.of("tokyo", "osaka"), List.of(Instant.EPOCH));
  }

  @Test
  void onlyTheActiveSideWorks() throws IOException {
    Side tokyo = new Side("tokyo", folder, true);
    Side osaka = new Side("osaka", folder, true);

    for (int round = 0; round < 3; round++) {
      tokyo.watch.checkInOrThrow();
      osaka.watch.checkInOrThrow();
      nanos += SideWatch.FENCING.toNanos();
    }

    assertThat(tokyo.watch.standingBy()).isEmpty();
    assertThat(tokyo.mayChange()).isTrue();
    assertThat(tokyo.journalled).isEmpty();
    assertThatThrownBy(osaka.watch::renewLease).hasMessageContaining("(osaka) is the standby");
    assertThat(osaka.journalled).singleElement().asString().contains("stands by");
  }

  @Test
  void aSideThatReadsOfAFailoverInTheWitnessStandsByThoughItsTemporalDisagrees()
      throws IOException {
    Side tokyo = new Side("tokyo", folder, true);
    Side osaka = new Side("osaka", folder, true);
    tokyo.watch.checkInOrThrow();
    osaka.temporal = activeIn("osaka", 2);
    osaka.watch.checkInOrThrow();
    nanos += SideWatch.LEASE.toNanos();

    tokyo.watch.checkInOrThrow();
    Files.delete(tokyo.witness);
    tokyo.watch.checkInOrThrow();

    assertThat(tokyo.watch.standingBy().orElseThrow().english()).contains("has taken over");
    assertThat(tokyo.journalled).singleElement().asString().contains("version 2");
  }

  @Test
  void aWitnessThatIsAwayStopsChangesButNotReads() throws IOException {
    Side tokyo = new Side("tokyo", folder, true);
    tokyo.watch.checkInOrThrow();
    Files.delete(tokyo.witness);

    assertThat(tokyo.mayChange()).isTrue();
    nanos += SideWatch.LEASE.toNanos();
    assertThatThrownBy(tokyo.watch::checkInOrThrow).hasMessageContaining("the witness at");
    assertThat(tokyo.watch.standingBy()).isEmpty();
    assertThat(tokyo.mayChange()).isFalse();

    Files.createSymbolicLink(tokyo.witness, folder.resolve("witness"));
    assertThat(tokyo.mayChange()).isTrue();
  }

  @Test
  void theOldSidesLastRequestAlwaysPrecedesTheEndOfTheFencing() throws IOException {
    for (int seed = 0; seed < 40; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      Path place = Files.createDirectory(folder.resolve("seed-" + seed));
      Side tokyo = new Side("tokyo", place, true);
      Side osaka = new Side("osaka", place, true);
      int failover = random.nextInt(1, 20);
      int cut = random.nextInt(1, 60);
      long lastRequest = nanos;

      for (int turn = 0; osaka.watch.fencing(2) != Failover.Fencing.DONE; turn++) {
        nanos += Duration.ofMillis(random.nextInt(3_000)).toNanos();
        osaka.temporal = turn < failover ? osaka.temporal : activeIn("osaka", 2);
        if (turn == cut) {
          Files.delete(tokyo.witness);
        }
        lastRequest = tokyo.mayChange() ? nanos + FENCE.toNanos() : lastRequest;
        osaka.watch.checkInOrThrow();
      }

      assertThat(Duration.ofNanos(nanos - lastRequest))
          .as("seed %d", seed)
          .isGreaterThanOrEqualTo(Duration.ofSeconds(18));
      assertThat(tokyo.mayChange()).as("seed %d", seed).isFalse();
      assertThat(osaka.mayChange()).as("seed %d", seed).isTrue();
    }
  }

  @Test
  void withoutAWitnessACutOffSideGoesOn() throws IOException {
    Side tokyo = new Side("tokyo", folder, false);
    Side osaka = new Side("osaka", folder, false);
    osaka.temporal = activeIn("osaka", 2);
    osaka.watch.checkInOrThrow();
    nanos += SideWatch.FENCING.toNanos();

    assertThat(tokyo.mayChange()).isTrue();
    assertThat(osaka.watch.fencing(2)).isEqualTo(Failover.Fencing.BY_HAND);
  }
}

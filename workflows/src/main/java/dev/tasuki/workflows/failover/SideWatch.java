package dev.tasuki.workflows.failover;

import dev.tasuki.configuration.FailoverSettings;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.failover.FailoverEntries;
import dev.tasuki.protocol.failover.Replication;
import dev.tasuki.protocol.failover.Witness;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.runs.pause.Failover;
import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.namespace.Namespace;
import io.grpc.StatusRuntimeException;
import io.temporal.serviceclient.WorkflowServiceStubs;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows whether this process's side is the active one. With a witness, a worker may send a change
 * only within {@link #LEASE} of having found no higher failover version there. The side that takes
 * over adds its version, and waits for {@link #FENCING}. Each side measures with its own monotonic
 * clock. Only {@link #checkIn}, {@link #renewLease} and {@link #tookOver} write to the witness or
 * the journal.
 *
 * <p>Thread-safe. Its lock guards the mutable fields, and is never held while Temporal or the
 * witness is asked. Its methods throw {@code SWITCHES_UNKNOWN} if they get no answer.
 */
public final class SideWatch {
  private static final Logger LOG = LoggerFactory.getLogger(SideWatch.class);

  public static final Duration LEASE = Duration.ofSeconds(10);

  /** The lease, the fence's 2 s, and time for a request that was sent then to arrive. */
  public static final Duration FENCING = Duration.ofSeconds(30);

  /** A namespace that is not global cannot fail over, and is rarely promoted. */
  private static final Duration WHILE_LOCAL = Duration.ofSeconds(30);

  private final Optional<String> cluster;
  private final Optional<Witness> witness;
  private final Journal journal;
  private final InstantSource clock;
  private final LongSupplier nanos;
  private final RecentReading<Replication> namespace;
  private final RecentReading<Long> witnessed;
  private Optional<Announced> announced = Optional.empty();
  private Optional<Text> standingBy;
  private boolean sawFailover;
  private boolean unsure;
  private long journalled;

  /** Since when this worker knows that the witness has this version. */
  private record Announced(long version, long since) {}

  /**
   * Watches a namespace.
   *
   * @param cluster this side's Temporal cluster; absent if there is no standby
   */
  public SideWatch(
      Supplier<Replication> temporal,
      Optional<String> cluster,
      Optional<Witness> witness,
      Journal journal,
      InstantSource clock,
      LongSupplier nanos) {
    this.cluster = cluster;
    this.witness = witness;
    this.standingBy = cluster.map(_ -> Text.of("failover.not-known-yet"));
    this.journal = journal;
    this.clock = clock;
    this.nanos = nanos;
    this.namespace = new RecentReading<>(() -> read(temporal), nanos);
    this.witnessed = new RecentReading<>(this::readWitness, nanos);
  }

  /** Of the side that tasuki.yml describes. */
  public static SideWatch of(
      TasukiConfiguration configuration,
      WorkflowServiceStubs temporal,
      Optional<SharedStore> witness,
      Journal journal) {
    return new SideWatch(
        new Namespace(temporal, configuration.temporal())::replication,
        configuration.failover().map(FailoverSettings::cluster),
        witness.map(it -> new Witness(it, configuration.temporal().namespace())),
        journal,
        InstantSource.system(),
        System::nanoTime);
  }

  public boolean hasStandby() {
    return cluster.isPresent();
  }

  /** A global namespace is read anew, since a task may come a moment after a failover. */
  public Replication replication() {
    boolean local = namespace.last().filter(it -> !it.global()).isPresent();
    return namespace.since(nanos.getAsLong() - (local ? WHILE_LOCAL.toNanos() : 0));
  }

  /** What was read last. It never blocks. */
  public Replication lastReplication() {
    return namespace.last().orElse(Replication.NONE);
  }

  /** Why this side takes no work, as of the last {@link #checkIn}; empty on the active side. */
  public synchronized Optional<Text> standingBy() {
    return standingBy;
  }

  /**
   * Finds out whether this side stands by. An active side announces itself to the witness, and a
   * standby to the journal. Without an answer it stays as it was, because a witness that is away
   * stops only changes.
   */
  public void checkIn() {
    if (hasStandby()) {
      try {
        checkInOrThrow();
        noteOutage(Optional.empty());
      } catch (RunbookException e) {
        noteOutage(Optional.of(e));
      }
    }
  }

  void checkInOrThrow() {
    Replication now = replication();
    judge(now);
    if (standingBy().isEmpty()) {
      announce(now.version(), LEASE.dividedBy(2));
      judge(now);
    }
  }

  private synchronized void judge(Replication now) {
    standingBy = whyInactive(now);
    if (standingBy.isPresent() && now.clusters().contains(cluster.orElseThrow())) {
      long version = Math.max(now.version(), highestWitnessed());
      report(version, FailoverEntries.standsBy(version, cluster.orElseThrow(), clock.instant()));
    }
  }

  private synchronized void noteOutage(Optional<RunbookException> outage) {
    outage.filter(_ -> !unsure).ifPresent(e -> LOG.warn("{}: {}", e.error().id(), e.getMessage()));
    unsure = outage.isPresent();
  }

  /** Renews the lease if it has run out, and throws unless this side may send a change now. */
  public void renewLease() {
    if (cluster.isEmpty()) {
      return;
    }
    Replication now = replication();
    if (cluster.get().equals(now.active())) {
      announce(now.version(), LEASE);
    }
    Optional<Text> refusal = whyInactive(now);
    if (refusal.isPresent()) {
      throw new RunbookException(RunbookError.SWITCHES_UNKNOWN, refusal.get());
    }
    if (witness.isPresent()
        && witnessed.knownSince(nanos.getAsLong() - LEASE.toNanos()).isEmpty()) {
      throw new RunbookException(
          RunbookError.SWITCHES_UNKNOWN, Text.of("failover.witness-slow", witness.get().place()));
    }
  }

  /** Whether the side that was active before this version must have stopped by now. */
  public synchronized Failover.Fencing fencing(long version) {
    if (witness.isEmpty()) {
      return Failover.Fencing.BY_HAND;
    }
    boolean waited =
        announced
            .filter(it -> it.version == version)
            .filter(it -> nanos.getAsLong() - it.since >= FENCING.toNanos())
            .isPresent();
    return waited ? Failover.Fencing.DONE : Failover.Fencing.WAITING;
  }

  /** Judges by the last reading of the witness. */
  private Optional<Text> whyInactive(Replication now) {
    if (!cluster.orElseThrow().equals(now.active())) {
      return Optional.of(Text.of("failover.passive", cluster.get(), now.active()));
    }
    long highest = highestWitnessed();
    return highest > now.version()
        ? Optional.of(
            Text.of("failover.replaced", Long.toString(highest), Long.toString(now.version())))
        : Optional.empty();
  }

  private long highestWitnessed() {
    return witnessed.last().orElse(0L);
  }

  /**
   * Reads the witness unless the last reading is this recent, and adds the version if it is new.
   */
  private void announce(long version, Duration recent) {
    if (witness.isEmpty()) {
      return;
    }
    long highest = witnessed.since(nanos.getAsLong() - recent.toNanos());
    if (highest < version) {
      try {
        witness.get().add(version);
      } catch (IOException e) {
        throw witnessAway(e);
      }
      highest = witnessed.since(nanos.getAsLong());
    }
    if (highest == version) {
      noteAnnounced(version);
    }
  }

  private synchronized void noteAnnounced(long version) {
    if (announced.filter(it -> it.version == version).isEmpty()) {
      announced = Optional.of(new Announced(version, nanos.getAsLong()));
    }
  }

  /** When the namespace last failed over, as far as is known without asking. */
  public synchronized Optional<Instant> lastFailover() {
    Replication last = lastReplication();
    return last.changedAt().filter(_ -> last.hasFailedOver() || sawFailover);
  }

  /** Writes to the journal that this side has taken over. */
  public synchronized void tookOver(Failover failover) {
    sawFailover = true;
    long version = failover.version();
    report(version, FailoverEntries.tookOver(version, failover.cluster(), failover.at()));
  }

  /** The journal gets one entry for each version. */
  private synchronized void report(long version, JournalEntry entry) {
    if (version > journalled) {
      journalled = version;
      var _ = journal.report(entry);
    }
  }

  private long readWitness() {
    try {
      return witness.orElseThrow().highest();
    } catch (IOException e) {
      throw witnessAway(e);
    }
  }

  private RunbookException witnessAway(IOException cause) {
    return new RunbookException(
        RunbookError.SWITCHES_UNKNOWN,
        Text.of("failover.witness-away", witness.orElseThrow().place(), cause),
        cause);
  }

  private static Replication read(Supplier<Replication> temporal) {
    try {
      return temporal.get();
    } catch (StatusRuntimeException e) {
      throw new RunbookException(
          RunbookError.SWITCHES_UNKNOWN, Text.of("failover.unknown", e.getStatus().getCode()), e);
    }
  }
}

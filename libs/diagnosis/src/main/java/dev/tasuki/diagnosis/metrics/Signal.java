package dev.tasuki.diagnosis.metrics;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.metrics.Unit;
import java.util.Locale;
import java.util.Optional;

/** What is measured. Snapshots and teams' rows have these words, so they never change. */
public enum Signal {
  REQUESTS(Unit.RATE, Subject.WORKLOAD),
  ERRORS(Unit.SHARE, Subject.WORKLOAD),
  LATENCY(Unit.SECONDS, Subject.WORKLOAD),
  CALLS(Unit.RATE, Subject.CALLER),
  RECEIVED(Unit.BYTES, Subject.WORKLOAD),
  DROPS(Unit.RATE, Subject.WORKLOAD),
  CPU(Unit.CORES, Subject.CONTAINER),
  THROTTLED(Unit.SHARE, Subject.CONTAINER),
  MEMORY(Unit.BYTES, Subject.CONTAINER),
  RESTARTS(Unit.COUNT, Subject.CONTAINER),
  VOLUME_FREE(Unit.BYTES, Subject.CLAIM),
  VOLUME_SIZE(Unit.BYTES, Subject.CLAIM),
  BUSY(Unit.SHARE, Subject.NODE),
  NODE_MEMORY_FREE(Unit.SHARE, Subject.NODE),
  RETRANSMITS(Unit.RATE, Subject.NODE),
  NODE_DROPS(Unit.RATE, Subject.NODE),
  CONNECTIONS(Unit.COUNT, Subject.WORKLOAD),
  CONNECTION_LIMIT(Unit.COUNT, Subject.WORKLOAD),
  LOCKS(Unit.SHARE, Subject.WORKLOAD),
  LAG(Unit.SECONDS, Subject.WORKLOAD),
  BACKLOG(Unit.COUNT, Subject.QUEUE),
  CONSUMERS(Unit.COUNT, Subject.QUEUE),
  /** The rate of the count of a workload's own histogram. */
  TIMED(Unit.RATE, Subject.WORKLOAD),
  /** The rate of its sum. Divided by {@link #TIMED}, it is the mean latency. */
  TIME_SPENT(Unit.RATE, Subject.WORKLOAD);

  /** What one series of a signal belongs to. */
  public enum Subject {
    WORKLOAD,
    /** A workload and one of its containers. */
    CONTAINER,
    /** A workload and one that calls it. */
    CALLER,
    /** A broker or its exporter, and one of its queues. */
    QUEUE,
    CLAIM,
    NODE
  }

  /** A value has risen if it is both so many times the usual one and so much above it. */
  record Sensitivity(double factor, double step) {}

  private final Unit unit;
  private final Subject subject;

  Signal(Unit unit, Subject subject) {
    this.unit = unit;
    this.subject = subject;
  }

  @JsonValue
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public Unit unit() {
    return unit;
  }

  public Subject subject() {
    return subject;
  }

  /**
   * The values of a workload's pods are added up. Otherwise the highest counts, since a limit holds
   * for each pod.
   */
  public boolean isTotal() {
    return unit == Unit.RATE || this == RECEIVED || this == CONNECTIONS || this == CONNECTION_LIMIT;
  }

  /** Absent for a signal whose rise means nothing. */
  Optional<Sensitivity> sensitivity() {
    return switch (this) {
      case REQUESTS -> Optional.of(new Sensitivity(1.5, 0.5));
      case ERRORS -> Optional.of(new Sensitivity(3, 0.05));
      case LATENCY -> Optional.of(new Sensitivity(2, 0.02));
      case RECEIVED -> Optional.of(new Sensitivity(2, 1000));
      case DROPS -> Optional.of(new Sensitivity(3, 1));
      case CPU -> Optional.of(new Sensitivity(2, 0.3));
      case THROTTLED -> Optional.of(new Sensitivity(1.5, 0.25));
      case BUSY -> Optional.of(new Sensitivity(1.2, 0.25));
      case RETRANSMITS -> Optional.of(new Sensitivity(3, 2));
      case NODE_DROPS -> Optional.of(new Sensitivity(3, 2));
      case CONNECTIONS -> Optional.of(new Sensitivity(1.5, 10));
      case LOCKS -> Optional.of(new Sensitivity(2, 0.2));
      case LAG -> Optional.of(new Sensitivity(3, 30));
      case CALLS,
          MEMORY,
          RESTARTS,
          VOLUME_FREE,
          VOLUME_SIZE,
          NODE_MEMORY_FREE,
          CONNECTION_LIMIT,
          BACKLOG,
          CONSUMERS,
          TIMED,
          TIME_SPENT ->
          Optional.empty();
    };
  }

  /** Such as "the latency of Deployment/api". */
  public Text of(Object object) {
    return switch (this) {
      case REQUESTS, TIMED -> Text.of("signal.requests", object);
      case ERRORS -> Text.of("signal.errors", object);
      case LATENCY, TIME_SPENT -> Text.of("signal.latency", object);
      case CALLS -> Text.of("signal.calls", object);
      case RECEIVED -> Text.of("signal.received", object);
      case DROPS -> Text.of("signal.drops", object);
      case CPU -> Text.of("signal.cpu", object);
      case THROTTLED -> Text.of("signal.throttled", object);
      case MEMORY -> Text.of("signal.memory", object);
      case RESTARTS -> Text.of("signal.restarts", object);
      case VOLUME_FREE -> Text.of("signal.volume-free", object);
      case VOLUME_SIZE -> Text.of("signal.volume-size", object);
      case BUSY -> Text.of("signal.busy", object);
      case NODE_MEMORY_FREE -> Text.of("signal.node-memory-free", object);
      case RETRANSMITS -> Text.of("signal.retransmits", object);
      case NODE_DROPS -> Text.of("signal.node-drops", object);
      case CONNECTIONS -> Text.of("signal.connections", object);
      case CONNECTION_LIMIT -> Text.of("signal.connection-limit", object);
      case LOCKS -> Text.of("signal.locks", object);
      case LAG -> Text.of("signal.lag", object);
      case BACKLOG -> Text.of("signal.backlog", object);
      case CONSUMERS -> Text.of("signal.consumers", object);
    };
  }
}

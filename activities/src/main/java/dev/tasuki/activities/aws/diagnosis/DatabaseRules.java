package dev.tasuki.activities.aws.diagnosis;

import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.catalogue.aws.DiagnoseDatabase;
import dev.tasuki.catalogue.aws.DiagnoseDatabase.Kind;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Judges the state and the metrics of a DB instance. A metric without data proves nothing. */
final class DatabaseRules {
  /** A cause in one instance. */
  record Found(Kind kind, DatabaseInstance db, List<Text> seen, Text advice) {
    Text text() {
      return Text.join(
          " ",
          Stream.concat(seen.stream(), Stream.of(advice)).filter(part -> !part.isEmpty()).toList());
    }

    Text summary() {
      String name = db.name();
      return switch (kind) {
        case UNAVAILABLE -> Text.of("aws-causes.is.unavailable", name);
        case STORAGE -> Text.of("aws-causes.is.storage", name);
        case LOCAL_STORAGE -> Text.of("aws-causes.is.local-storage", name);
        case TRANSACTION_IDS -> Text.of("aws-causes.is.transaction-ids", name);
        case REPLICATION_STOPPED -> Text.of("aws-causes.is.replication-stopped", name);
        case LOCKS -> Text.of("aws-causes.is.locks", name);
        case CONNECTIONS -> Text.of("aws-causes.is.connections", name);
        case CPU -> Text.of("aws-causes.is.cpu", name);
        case MEMORY -> Text.of("aws-causes.is.memory", name);
        case IO -> Text.of("aws-causes.is.io", name);
        case REPLICA_LAG -> Text.of("aws-causes.is.replica-lag", name);
        case LONG_TRANSACTION -> Text.of("aws-causes.is.long-transaction", name);
      };
    }
  }

  private interface Limit {
    boolean holds(double now, Optional<Double> before);
  }

  private record Signal(Kind kind, String metric, Limit limit) {}

  private static final Duration EARLIER = Duration.ofHours(2);
  private static final double MIB = 1024.0 * 1024;

  /**
   * Thresholds follow AWS's recommended alarms where these exist. Only the first matching signal of
   * each kind counts.
   */
  private static final List<Signal> SIGNALS =
      List.of(
          new Signal(Kind.LOCAL_STORAGE, "FreeLocalStorage", (now, _) -> now < 1024 * MIB),
          new Signal(Kind.TRANSACTION_IDS, "MaximumUsedTransactionIDs", (now, _) -> now > 1e9),
          new Signal(Kind.REPLICATION_STOPPED, "ReplicaLag", (now, _) -> now < 0),
          new Signal(Kind.REPLICATION_STOPPED, "AuroraBinlogReplicaLag", (now, _) -> now < 0),
          new Signal(Kind.LOCKS, "BlockedTransactions", (now, _) -> now >= 1),
          new Signal(Kind.CONNECTIONS, "DatabaseConnections", doubledAbove(50)),
          new Signal(Kind.CPU, "CPUUtilization", (now, _) -> now > 90),
          new Signal(Kind.CPU, "DBLoad", doubledAbove(4)),
          new Signal(
              Kind.MEMORY,
              "FreeableMemory",
              (now, before) -> now < 64 * MIB || now < before.orElse(0.0) / 4),
          new Signal(Kind.MEMORY, "BufferCacheHitRatio", (now, _) -> now < 80),
          new Signal(Kind.IO, "BurstBalance", (now, _) -> now < 10),
          new Signal(Kind.IO, "EBSIOBalance%", (now, _) -> now < 10),
          new Signal(Kind.IO, "EBSByteBalance%", (now, _) -> now < 10),
          new Signal(Kind.IO, "ReadLatency", doubledAbove(0.02)),
          new Signal(Kind.IO, "WriteLatency", doubledAbove(0.02)),
          new Signal(Kind.IO, "StorageNetworkThroughput", doubledAbove(100 * MIB)),
          new Signal(Kind.REPLICA_LAG, "ReplicaLag", (now, _) -> now > 60),
          new Signal(Kind.REPLICA_LAG, "AuroraBinlogReplicaLag", (now, _) -> now > 60),
          new Signal(Kind.REPLICA_LAG, "AuroraReplicaLag", (now, _) -> now > 1_000),
          new Signal(
              Kind.LONG_TRANSACTION, "RollbackSegmentHistoryListLength", (now, _) -> now > 1e6));

  private static final Set<String> IN_BYTES =
      Set.of("FreeLocalStorage", "FreeableMemory", "FreeStorageSpace");

  private DatabaseRules() {}

  private static Limit doubledAbove(double least) {
    return (now, before) -> now >= least && before.filter(then -> now >= 2 * then).isPresent();
  }

  /** The metrics that the rules read. */
  static Stream<String> metrics() {
    return Stream.of(
            SIGNALS.stream().map(Signal::metric),
            Stream.of(DatabaseStorage.FREE),
            DatabaseStorage.LOGS.stream())
        .flatMap(some -> some)
        .distinct();
  }

  static List<Found> of(DatabaseInstance db, DiagnoseDatabase.Input asked) {
    Map<Kind, Found> found = new TreeMap<>();
    if (db.status()
        .matches("failed|stopp.*|inaccessible-.*|incompatible-.*|insufficient-capacity")) {
      found.put(
          Kind.UNAVAILABLE,
          found(Kind.UNAVAILABLE, db, Text.of("aws-causes.unavailable", db.name(), db.status())));
    }
    DatabaseStorage storage = new DatabaseStorage(db, asked);
    if (storage.isShort()) {
      found.put(Kind.STORAGE, new Found(Kind.STORAGE, db, storage.seen(), storage.advice()));
    }
    for (AwsAnswer state : db.described().items("statusInfos")) {
      if (!state.bool("normal")) {
        String said = ShortText.of(Masks.over(state.text("message")), 200);
        Text text = Text.of("aws-causes.replication", db.name(), state.text("status"), said);
        found.put(Kind.REPLICATION_STOPPED, found(Kind.REPLICATION_STOPPED, db, text));
      }
    }
    for (Signal signal : SIGNALS) {
      Optional<Double> before = db.before(signal.metric(), EARLIER);
      if (db.now(signal.metric()).filter(now -> signal.limit().holds(now, before)).isPresent()) {
        found.putIfAbsent(signal.kind(), found(signal.kind(), db, reading(db, signal.metric())));
      }
    }
    return List.copyOf(found.values());
  }

  private static Found found(Kind kind, DatabaseInstance db, Text seen) {
    return new Found(kind, db, List.of(seen), advice(kind, db));
  }

  /**
   * For an alarm that no rule confirms: the team's limit may be stricter, so its advice is given
   * too.
   */
  static Text unconfirmed(DatabaseInstance db, String metric, List<Kind> causes) {
    List<Kind> kinds =
        SIGNALS.stream().filter(one -> one.metric().equals(metric)).map(Signal::kind).toList();
    if (kinds.stream().anyMatch(causes::contains)
        || (metric.equals(DatabaseStorage.FREE) && causes.contains(Kind.STORAGE))) {
      return Text.EMPTY;
    }
    return switch (metric) {
      case "" -> Text.EMPTY;
      case "AuroraVolumeBytesLeftTotal" -> Text.of("aws-causes.volume-limit");
      case "EngineUptime" -> Text.join(" ", reading(db, metric), Text.of("aws-causes.restarted"));
      default ->
          kinds.isEmpty()
              ? reading(db, metric)
              : Text.join(" ", reading(db, metric), advice(kinds.getLast(), db));
    };
  }

  private static Text reading(DatabaseInstance db, String metric) {
    Function<Double, String> shown =
        value ->
            IN_BYTES.contains(metric)
                ? RecentMetrics.shown(value / DatabaseInstance.GIB) + " GiB"
                : RecentMetrics.shown(value);
    Text before =
        db.before(metric, EARLIER)
            .map(shown)
            .map(Text::literal)
            .orElse(Text.of("aws-causes.unknown"));
    return db.now(metric)
        .map(now -> Text.of("aws-causes.reading", metric, db.name(), shown.apply(now), before))
        .orElseGet(() -> Text.of("aws-causes.no-data", metric, db.name()));
  }

  private static Text advice(Kind kind, DatabaseInstance db) {
    String size = db.described().text("dbInstanceClass");
    Text running =
        db.advice(Text.of("aws-causes.running-postgresql"), Text.of("aws-causes.running-mysql"));
    return switch (kind) {
      case UNAVAILABLE -> Text.of("aws-causes.unavailable.advice");
      case STORAGE -> Text.EMPTY;
      case LOCAL_STORAGE -> Text.of("aws-causes.local-storage", size, running);
      case TRANSACTION_IDS -> Text.of("aws-causes.transaction-ids");
      case REPLICATION_STOPPED ->
          Text.of(
              "aws-causes.replication-stopped",
              db.advice(
                  Text.of("aws-causes.replica-postgresql"), Text.of("aws-causes.replica-mysql")));
      case LOCKS -> Text.of("aws-causes.locks");
      case CONNECTIONS ->
          Text.of(
              "aws-causes.connections",
              db.advice(
                  Text.of("aws-causes.sessions-postgresql"), Text.of("aws-causes.sessions-mysql")));
      case CPU -> Text.of("aws-causes.cpu", size, running);
      case MEMORY -> Text.of("aws-causes.memory", size);
      case IO -> Text.of("aws-causes.io", db.described().text("storageType"), size);
      case REPLICA_LAG -> Text.of("aws-causes.replica-lag", size, running);
      case LONG_TRANSACTION -> Text.of("aws-causes.long-transaction");
    };
  }
}

package dev.tasuki.activities.aws.diagnosis;

import dev.tasuki.catalogue.aws.DiagnoseDatabase;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Whether the storage of a DB instance is short, and whether and how it can grow. */
record DatabaseStorage(DatabaseInstance db, DiagnoseDatabase.Input asked) {
  static final String FREE = "FreeStorageSpace";

  /** What PostgreSQL and MySQL keep for replicas, and which often fills the disk. */
  static final List<String> LOGS =
      List.of("OldestReplicationSlotLag", "TransactionLogsDiskUsage", "BinLogDiskUsage");

  /** After a change, RDS may refuse the next one for this long. */
  private static final int HOURS_BETWEEN_CHANGES = 6;

  private static final long STRIPED_IOPS = 12_000;

  private long size() {
    return db.described().number("allocatedStorage");
  }

  private Optional<Double> free() {
    return db.now(FREE).map(bytes -> bytes / DatabaseInstance.GIB);
  }

  /** GiB that the last hour used up; absent if it used none. */
  private Optional<Double> hourly() {
    return free()
        .flatMap(now ->
            db.before(FREE, Duration.ofHours(1)).map(bytes -> bytes / DatabaseInstance.GIB - now))
        .filter(used -> used > 0);
  }

  boolean isShort() {
    double least =
        Math.max(
            size() * (asked.metric().equals(FREE) ? 0.25 : 0.1),
            hourly().orElse(0.0) * HOURS_BETWEEN_CHANGES);
    return db.status().equals("storage-full") || free().filter(free -> free < least).isPresent();
  }

  List<Text> seen() {
    List<Text> parts = new ArrayList<>();
    parts.add(
        free()
            .map(
                free -> Text.of("aws-causes.storage", db.name(), RecentMetrics.shown(free), size()))
            .orElseGet(() -> Text.of("aws-causes.storage-full", db.name(), size())));
    hourly()
        .ifPresent(used ->
            parts.add(
                Text.of(
                    "aws-causes.storage-rate",
                    RecentMetrics.shown(used),
                    RecentMetrics.shown(free().orElseThrow() / used))));
    LOGS.stream()
        .flatMap(log ->
            db
                .now(log)
                .map(bytes -> bytes / DatabaseInstance.GIB)
                .filter(held -> held > size() * 0.1)
                .map(held ->
                    Text.of(
                        "aws-causes.storage-logs",
                        log,
                        RecentMetrics.shown(held),
                        db.advice(
                            Text.of("aws-causes.slots-postgresql"),
                            Text.of("aws-causes.binlog-mysql"))))
                .stream())
        .findFirst()
        .ifPresent(parts::add);
    return parts;
  }

  Text advice() {
    return obstacle().orElseGet(() -> Text.join(" ", caveats()));
  }

  private List<Text> caveats() {
    List<Text> caveats = new ArrayList<>();
    if (hourly()
        .filter(used -> used * HOURS_BETWEEN_CHANGES > free().orElseThrow() + wanted() - size())
        .isPresent()) {
      caveats.add(Text.of("aws-causes.storage-too-little", wanted()));
    }
    if (size() < stripedFrom() && wanted() >= stripedFrom()) {
      caveats.add(Text.of("aws-causes.storage-striped", stripedFrom()));
    }
    List<String> replicas = db.described().texts("readReplicaDBInstanceIdentifiers");
    if (!replicas.isEmpty()) {
      caveats.add(Text.of("aws-causes.storage-replicas", ShortList.inWords(replicas, 3)));
    }
    return caveats;
  }

  /**
   * Applying a change immediately also applies every pending one, which may reboot the instance.
   */
  private Optional<Text> obstacle() {
    List<String> pending =
        db.described().items("pendingModifiedValues").stream()
            .flatMap(values -> values.fields().keySet().stream())
            .toList();
    if (!db.cluster().isEmpty()) {
      return Optional.of(Text.of("aws-causes.storage-of-cluster", db.cluster(), wanted()));
    } else if (!db.status().matches("available|storage-full|backing-up")) {
      return Optional.of(Text.of("aws-causes.storage-busy", db.status()));
    } else if (!pending.isEmpty()) {
      return Optional.of(
          Text.of("aws-causes.storage-pending", String.join(", ", pending), db.name(), wanted()));
    }
    return Optional.empty();
  }

  private long wanted() {
    return Math.ceilDiv(size() * (100 + asked.growPercent()), 100);
  }

  /** From this size RDS spreads the data over four volumes; never for SQL Server. */
  private long stripedFrom() {
    return db.engine().contains("sqlserver")
        ? Long.MAX_VALUE
        : db.engine().contains("oracle") ? 200 : 400;
  }

  DiagnoseDatabase.Growth growth() {
    // RDS wants the limit of autoscaling at least a tenth above the size.
    long limit = db.described().number("maxAllocatedStorage");
    long needed = Math.ceilDiv(wanted() * 11, 10);
    return new DiagnoseDatabase.Growth(
        isShort() && obstacle().isEmpty(),
        size(),
        wanted(),
        iops(),
        limit > 0 && limit < needed ? needed : 0);
  }

  /**
   * RDS needs provisioned IOPS repeated with a new size, and refuses them for a small gp3 volume.
   */
  private long iops() {
    long present = db.described().number("iops");
    return switch (db.described().text("storageType")) {
      case "io1", "io2" -> present;
      case "gp3" ->
          db.engine().contains("sqlserver")
              ? present
              : wanted() < stripedFrom() ? 0 : Math.max(present, STRIPED_IOPS);
      default -> 0;
    };
  }
}

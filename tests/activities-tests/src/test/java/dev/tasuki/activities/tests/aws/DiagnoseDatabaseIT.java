package dev.tasuki.activities.tests.aws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.aws.diagnosis.DiagnoseDatabaseHandler;
import dev.tasuki.catalogue.aws.DiagnoseDatabase;
import dev.tasuki.catalogue.aws.DiagnoseDatabase.Kind;
import dev.tasuki.catalogue.kubernetes.diagnosis.FindingDetails;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Through the real SDK, against a fake that checks requests and answers by AWS's models. */
final class DiagnoseDatabaseIT {
  private static final long GIB = 1L << 30;

  private AccountUnderTest account;

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    account = new AccountUnderTest(folder, AccountUnderTest.ROLES);
    account.aws.play("answers: [{ operation: 'rds:DescribeEvents', answer: {} }]");
    account.aws.play(FakeMetrics.answer());
  }

  @AfterEach
  void stop() {
    account.close();
  }

  private void instance(String fields) {
    account.aws.play(
        """
        answers:
          - operation: rds:DescribeDBInstances
            answer:
              DBInstances:
                - { DBInstanceIdentifier: orders, Engine: postgres, DBInstanceClass: db.m6g.large, DbiResourceId: db-ABC, %s }
        """
            .formatted(fields));
  }

  private DiagnoseDatabase.Output read(String metric) {
    return new DiagnoseDatabaseHandler(account.calls, InstantSource.fixed(FakeMetrics.NOW))
        .read(new DiagnoseDatabase.Input("orders", metric, 25, ""), account.step());
  }

  @Test
  void storageThatAReplicationSlotFillsIsToldWithItsRate() {
    instance(
        "DBInstanceStatus: available, AllocatedStorage: 100, StorageType: gp2, PendingModifiedValues: {}");
    account.aws.play(
        FakeMetrics.answer(
            "mFreeStorageSpace_orders %d %d".formatted(12 * GIB, 20 * GIB),
            "mOldestReplicationSlotLag_orders " + 40 * GIB));
    DiagnoseDatabase.Output found = read("");
    assertThat(found.causes()).containsExactly(Kind.STORAGE);
    assertThat(found.growth()).isEqualTo(new DiagnoseDatabase.Growth(true, 100, 125, 0, 0));
    assertThat(found.finding().english())
        .containsSubsequence(
            "12 of 100 GiB", "full in 1.5 h", "pg_replication_slots", "choose a higher percentage");
    assertThat(found.finding().in(Locale.JAPANESE)).contains("1.5 時間で満杯");
    FindingDetails.Cause cause = found.details().causes().getFirst();
    assertThat(List.of(cause.summary().english(), cause.before(), cause.after()))
        .containsExactly("The database orders is running out of storage.", "100 GiB", "125 GiB");
    assertThat(cause.advice().english()).contains("choose a higher percentage");
  }

  @ParameterizedTest
  @CsvSource({
    "gp3,100,3000,0,0,0",
    "gp3,350,3000,0,12000,0",
    "gp3,800,16000,0,16000,0",
    "io1,100,1000,0,1000,0",
    "gp2,100,0,130,0,138",
    "gp2,100,0,1000,0,0"
  })
  void iopsAndTheLimitOfAutoscalingAreSentOnlyWhereRdsNeedsThem(
      String type, int size, int iops, int limit, long newIops, long newLimit) {
    instance(
        "DBInstanceStatus: storage-full, StorageType: %s, AllocatedStorage: %d, Iops: %d, MaxAllocatedStorage: %d"
            .formatted(type, size, iops, limit));
    DiagnoseDatabase.Growth growth = read("").growth();
    assertThat(growth.possible()).isTrue();
    assertThat(List.of(growth.iops(), growth.autoscalingLimit()))
        .containsExactly(newIops, newLimit);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "DBInstanceStatus: available, PendingModifiedValues: { DBInstanceClass: db.r6g.large } | pending changes (dbInstanceClass)",
        "DBInstanceStatus: storage-optimization | while the status is storage-optimization",
        "DBInstanceStatus: available, DBClusterIdentifier: shop | modify-db-cluster --db-cluster-identifier shop"
      })
  void storageIsNotGrownWhereThatWouldFailOrDoMore(String fields, String said) {
    instance("AllocatedStorage: 100, " + fields);
    account.aws.play(FakeMetrics.answer("mFreeStorageSpace_orders " + GIB));
    DiagnoseDatabase.Output found = read("FreeStorageSpace");
    assertThat(found.growth().possible()).isFalse();
    assertThat(found.finding().english()).contains(said);
  }

  @Test
  void aSurgeOfConnectionsNamesTheStatementAndTheClient() {
    instance("DBInstanceStatus: available, PerformanceInsightsEnabled: true");
    account.aws.play(
        FakeMetrics.answer(
            "mDatabaseConnections_orders 820 400 90", "mCPUUtilization_orders 99 50 20"));
    account.aws.play(
        """
        answers:
          - operation: pi:DescribeDimensionKeys
            when: { GroupBy: { Group: db.sql_tokenized } }
            answer: { Keys: [{ Dimensions: { db.sql_tokenized.statement: "SELECT * FROM orders WHERE note LIKE ?" }, Total: 31.5 }] }
          - operation: pi:DescribeDimensionKeys
            when: { GroupBy: { Group: db.host } }
            answer: { Keys: [{ Dimensions: { db.host.name: 10.0.3.7 }, Total: 29.0 }] }
          - { operation: "pi:DescribeDimensionKeys", answer: {} }
        """);
    DiagnoseDatabase.Output found = read("DatabaseConnections");
    assertThat(found.causes()).containsExactly(Kind.CONNECTIONS, Kind.CPU);
    assertThat(found.finding().english())
        .containsSubsequence(
            "is 820 (two hours ago: 90)",
            "pg_stat_activity",
            "note LIKE ?\" (31.5)",
            "wait unknown",
            "10.0.3.7");
  }

  @Test
  void ofAClusterTheReaderThatLagsIsFound() {
    account.aws.play(
        """
        answers:
          - { operation: "rds:DescribeDBInstances", when: { DBInstanceIdentifier: orders }, error: DBInstanceNotFound }
          - operation: rds:DescribeDBClusters
            answer: { DBClusters: [{ DBClusterMembers: [{ DBInstanceIdentifier: orders-1, IsClusterWriter: true }] }] }
          - operation: rds:DescribeDBInstances
            answer:
              DBInstances:
                - { DBInstanceIdentifier: orders-2, DBClusterIdentifier: orders, Engine: aurora-mysql, DBInstanceStatus: available }
                - { DBInstanceIdentifier: orders-1, DBClusterIdentifier: orders, Engine: aurora-mysql, DBInstanceStatus: available }
        """);
    assertThat(read("").instance()).isEqualTo("orders-1");
    account.aws.play(FakeMetrics.answer("mAuroraReplicaLag_orders_2 9000"));
    DiagnoseDatabase.Output found = read("AuroraReplicaLag");
    assertThat(found.instance()).isEqualTo("orders-2");
    assertThat(found.finding().english()).contains("do not promote it", "SHOW FULL PROCESSLIST");
  }

  @Test
  void replicationThatBrokeIsNoLag() {
    instance(
        "DBInstanceStatus: available, StatusInfos: [{ StatusType: read replication, Normal: false, Status: error, Message: Apply Error 1062 }]");
    account.aws.play(FakeMetrics.answer("mReplicaLag_orders -1"));
    DiagnoseDatabase.Output found = read("ReplicaLag");
    assertThat(found.causes()).containsExactly(Kind.REPLICATION_STOPPED);
    assertThat(found.finding().english()).contains("Apply Error 1062");
  }

  @Test
  void metricsThatAreDeniedAreUnknownAndNoFullDisk() {
    instance("DBInstanceStatus: available, AllocatedStorage: 100");
    account.aws.play("faults: [{ operation: 'cloudwatch:GetMetricData', fault: denied }]");
    DiagnoseDatabase.Output found = read("FreeStorageSpace");
    assertThat(found.growth().possible()).isFalse();
    assertThat(found.finding().english())
        .contains("GetMetricData could not be checked", "no recent FreeStorageSpace");
  }
}

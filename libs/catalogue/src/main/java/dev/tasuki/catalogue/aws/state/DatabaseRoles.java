package dev.tasuki.catalogue.aws.state;

import static dev.tasuki.catalogue.aws.state.AnswerFields.isTrue;
import static dev.tasuki.catalogue.aws.state.AnswerFields.items;
import static dev.tasuki.catalogue.aws.state.AnswerFields.number;
import static dev.tasuki.catalogue.aws.state.AnswerFields.only;
import static dev.tasuki.catalogue.aws.state.AnswerFields.text;
import static dev.tasuki.catalogue.aws.state.AnswerFields.time;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tasuki.catalogue.aws.ReadMetric;
import dev.tasuki.catalogue.aws.state.ComposedRequest.Call;
import dev.tasuki.catalogue.aws.state.ReadDatabase.Input;
import dev.tasuki.catalogue.aws.state.ReadDatabase.Output;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the writer of a database, ranks its replicas, and reads the lag of the best one. */
final class DatabaseRoles {
  private static final Call INSTANCE = new Call("instance", "rds", "DescribeDBInstances");
  private static final Call CLUSTER = new Call("cluster", "rds", "DescribeDBClusters");
  private static final Call MEMBERS = new Call("members", "rds", "DescribeDBInstances");
  private static final ComposedRequest.Metric LAG = new ComposedRequest.Metric("lag");
  static final List<ComposedRequest> REQUESTS = List.of(INSTANCE, CLUSTER, MEMBERS, LAG);

  private static final String ID = "dbInstanceIdentifier";
  private static final String STATUS = "dbInstanceStatus";
  private static final String ZONE = "availabilityZone";
  private static final long UNKNOWN_LAG = -1;

  private final Input input;
  private final AwsReads aws;

  private DatabaseRoles(Input input, AwsReads aws) {
    this.input = input;
    this.aws = aws;
  }

  static Output read(Input input, AwsReads aws) {
    DatabaseRoles roles = new DatabaseRoles(input, aws);
    String name = input.database();
    if (input.isCluster()) {
      return roles.cluster(name);
    }
    JsonNode instance =
        only(aws.call(INSTANCE, input.region(), Map.of(ID, name)), "dbInstances", name);
    String cluster = text(instance, "dbClusterIdentifier");
    return cluster.isEmpty() ? roles.instance(instance) : roles.cluster(cluster);
  }

  /**
   * Writer and standby have no names, so their zones stand for them. The standby is synchronous.
   */
  private Output instance(JsonNode instance) {
    String standby = isTrue(instance, "multiAZ") ? text(instance, "secondaryAvailabilityZone") : "";
    Instant restorable = time(instance, "latestRestorableTime");
    JsonNode modified = instance.path("pendingModifiedValues");
    boolean pending =
        !text(modified, "dbInstanceClass").isEmpty()
            || !text(modified, "engineVersion").isEmpty()
            || number(modified, "allocatedStorage") > 0;
    return new Output(
        input.database(),
        false,
        text(instance, "engine"),
        text(instance, STATUS),
        text(instance, ZONE),
        text(instance, STATUS),
        chosen(Stream.of(standby)),
        0,
        inWords(0),
        restorable,
        pending,
        risks(0, restorable, pending),
        text(instance, "endpoint/address"),
        number(instance, "endpoint/port"));
  }

  private Output cluster(String name) {
    JsonNode cluster =
        only(
            aws.call(CLUSTER, input.region(), Map.of("dbClusterIdentifier", name)),
            "dbClusters",
            name);
    String writer =
        items(cluster, "dbClusterMembers")
            .filter(member -> isTrue(member, "isClusterWriter"))
            .map(member -> text(member, ID))
            .findFirst()
            .orElse("");
    Map<String, Object> filter = Map.of("name", "db-cluster-id", "values", List.of(name));
    JsonNode members = aws.call(MEMBERS, input.region(), Map.of("filters", List.of(filter)));
    JsonNode writing =
        items(members, "dbInstances")
            .filter(one -> text(one, ID).equals(writer))
            .findFirst()
            .orElse(MissingNode.getInstance());
    String target = chosen(readers(members, writer, text(writing, ZONE)));
    String engine = text(cluster, "engine");
    long lag = target.isEmpty() ? 0 : lagMillis(engine, target);
    Instant restorable = time(cluster, "latestRestorableTime");
    boolean pending = !text(cluster, "pendingModifiedValues/engineVersion").isEmpty();
    return new Output(
        name,
        true,
        engine,
        text(cluster, "status"),
        writer,
        text(writing, STATUS),
        target,
        lag,
        inWords(lag),
        restorable,
        pending,
        risks(lag, restorable, pending),
        text(cluster, "endpoint"),
        number(cluster, "port"));
  }

  /** By promotion tier; within a tier, those in other zones than the writer come first. */
  private static Stream<String> readers(JsonNode members, String writer, String writerZone) {
    return items(members, "dbInstances")
        .filter(one -> !text(one, ID).equals(writer) && text(one, STATUS).equals("available"))
        .sorted(
            Comparator.comparingLong((JsonNode one) -> number(one, "promotionTier"))
                .thenComparing(one -> text(one, ZONE).equals(writerZone))
                .thenComparing(one -> text(one, ID)))
        .map(one -> text(one, ID));
  }

  private String chosen(Stream<String> ranked) {
    return ranked
        .filter(one -> input.failoverTarget().isEmpty() || one.equals(input.failoverTarget()))
        .findFirst()
        .orElse("");
  }

  private record LagMetric(String namespace, String name, int millisPerUnit) {
    static LagMetric of(String engine) {
      return switch (engine) {
        case "docdb" -> new LagMetric("AWS/DocDB", "DBInstanceReplicaLag", 1);
        case "neptune" -> new LagMetric("AWS/Neptune", "ClusterReplicaLag", 1);
        default ->
            engine.startsWith("aurora")
                ? new LagMetric("AWS/RDS", "AuroraReplicaLag", 1)
                : new LagMetric("AWS/RDS", "ReplicaLag", 1_000);
      };
    }
  }

  private long lagMillis(String engine, String reader) {
    LagMetric metric = LagMetric.of(engine);
    ReadMetric.Output lag =
        aws.metric(
            LAG,
            new ReadMetric.Input(
                metric.namespace(),
                metric.name(),
                Map.of("DBInstanceIdentifier", reader),
                "Maximum",
                Duration.ofMinutes(15),
                Duration.ofMinutes(1),
                input.region()));
    // RDS reports -1 while replication is not running.
    return lag.found() && lag.value() >= 0
        ? (long) (lag.value() * metric.millisPerUnit())
        : UNKNOWN_LAG;
  }

  private static Text inWords(long lag) {
    return lag == UNKNOWN_LAG
        ? Text.of("aws-state.lag.unknown")
        : Text.of("aws-state.lag.known", lag);
  }

  private List<String> risks(long lag, Instant restorable, boolean pending) {
    List<String> risks = new ArrayList<>();
    if (lag == UNKNOWN_LAG) {
      risks.add("unknown-lag");
    }
    if (!restorable.isAfter(aws.now().minus(input.maxBackupAge()))) {
      risks.add("no-backup");
    }
    if (pending) {
      risks.add("pending-change");
    }
    return risks;
  }
}

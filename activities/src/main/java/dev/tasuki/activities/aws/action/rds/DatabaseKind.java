package dev.tasuki.activities.aws.action.rds;

import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.action.AwsTags;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The names that RDS has for the same things of instances and of clusters. */
enum DatabaseKind {
  INSTANCE("Instance", "dbInstanceStatus", "dbiResourceId", "endpoint.address"),
  CLUSTER("Cluster", "status", "dbClusterResourceId", "endpoint");

  private final String word;
  private final String status;
  private final String resourceId;
  private final String endpoint;

  DatabaseKind(String word, String status, String resourceId, String endpoint) {
    this.word = word;
    this.status = status;
    this.resourceId = resourceId;
    this.endpoint = endpoint;
  }

  static DatabaseKind of(String input) {
    return valueOf(input.toUpperCase(Locale.ROOT));
  }

  String identifier() {
    return "db" + word + "Identifier";
  }

  String status(AwsAnswer database) {
    return database.text(status);
  }

  String resourceId(AwsAnswer database) {
    return database.text(resourceId);
  }

  String endpoint(AwsAnswer database) {
    return database.text(endpoint);
  }

  /** Whether it serves. Storage can be optimized for hours after a restore. */
  boolean available(AwsAnswer database) {
    return Set.of("available", "storage-optimization").contains(status(database));
  }

  /** Those of these names that exist. It is one request, so none is missed while it is renamed. */
  SortedMap<String, AwsAnswer> find(AwsStep step, List<String> names) {
    AwsCall describe =
        AwsCall.of(
            "rds",
            "DescribeDB" + word + "s",
            AwsTags.filter("db-" + word.toLowerCase(Locale.ROOT) + "-id", names));
    SortedMap<String, AwsAnswer> found = new TreeMap<>();
    step.readAll(describe)
        .items("db" + word + "s")
        .forEach(one -> found.put(one.text(identifier()), one));
    found.keySet().retainAll(names);
    return found;
  }

  Optional<AwsAnswer> find(AwsStep step, String name) {
    return Optional.ofNullable(find(step, List.of(name)).get(name));
  }

  AwsAnswer get(AwsStep step, String name) {
    return find(step, name).orElseThrow(() -> AwsStep.missing(name));
  }

  /** An instance of a cluster has neither the data nor the endpoint. */
  void refuseMember(AwsAnswer database) {
    String cluster = database.text(CLUSTER.identifier());
    if (this == INSTANCE && !cluster.isEmpty()) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of("rds.in-cluster", database.text(identifier()), cluster));
    }
  }

  AwsAnswer awaitAvailable(AwsStep step, String name, Duration within) {
    return step.await(
        name,
        within,
        () ->
            find(step, name)
                .filter(database -> {
                  if (status(database)
                      .matches("incompatible-.*|inaccessible-.*|.*failed|restore-error|deleting")) {
                    throw AwsStep.failed(name, status(database));
                  }
                  return available(database);
                }));
  }

  AwsCall rename(String from, String to) {
    return AwsCall.of(
        "rds",
        "ModifyDB" + word,
        Map.of(identifier(), from, "newDB" + word + "Identifier", to, "applyImmediately", true));
  }
}

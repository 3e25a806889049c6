package dev.tasuki.activities.aws.action.rds;

import com.google.common.collect.Maps;
import dev.tasuki.activities.aws.action.AwsHandler;
import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.action.AwsSteps;
import dev.tasuki.activities.aws.action.AwsTags;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.catalogue.aws.operation.AwsService;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.catalogue.aws.procedure.RestoreDatabase;
import dev.tasuki.catalogue.aws.procedure.RestoreDatabase.Input;
import dev.tasuki.catalogue.aws.procedure.RestoreDatabase.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Restores a database, including a cluster's instances. It resumes only on resources that carry its
 * own tag.
 */
public final class RestoreDatabaseHandler extends AwsHandler<Input, Output> {
  private static final String PARAMETER_GROUP = "dbClusterParameterGroupName";

  public RestoreDatabaseHandler(AwsSteps steps) {
    super(steps);
  }

  @Override
  protected Prepared<Output> prepare(Input input, AwsStep step) {
    DatabaseKind kind = DatabaseKind.of(input.kind());
    if (input.time().isPresent() && input.snapshot().isPresent()) {
      throw new RunbookException(RunbookError.INPUT_INVALID, Text.of("rds.two-sources"));
    }
    AwsAnswer source = kind.get(step, input.source());
    kind.refuseMember(source);
    SortedMap<String, Object> settings = DatabaseSettings.of(kind, source);
    Map<String, SortedMap<String, Object>> members = members(input, step, source);
    String point = input.snapshot().or(() -> input.time().map(Instant::toString)).orElse("latest");
    // With the inputs: a retry with another time must not take the first restore for its own.
    String mark = step.mark() + Json.digestOfText(input.source() + " " + point);
    SortedMap<String, String> tags = AwsTags.read(source, "tagList");
    tags.keySet().removeIf(key -> key.startsWith("aws:") || key.startsWith("rds:"));
    tags.put(AwsTags.STEP, mark);

    Optional<AwsCall> restore =
        exists(kind, step, input.name(), mark)
            ? Optional.empty()
            : Optional.of(
                step.plan(
                    forEngine(
                        source,
                        request(input, step, source, settings)
                            .with("tags", AwsTags.written(tags)))));
    List<AwsCall> instances =
        members.entrySet().stream()
            .filter(one -> !exists(DatabaseKind.INSTANCE, step, one.getKey(), mark))
            .map(one ->
                AwsCall.of("rds", "CreateDBInstance", one.getValue())
                    .with("dbInstanceIdentifier", one.getKey())
                    .with("dbClusterIdentifier", input.name())
                    .with("tags", AwsTags.written(tags)))
            .map(call -> forEngine(source, call))
            .toList();
    List<Text> effects = new ArrayList<>();
    effects.add(Text.of("database.restored", input.name(), input.source(), point));
    members.forEach((name, member) ->
        effects.add(
            Text.of("database.instance", name, String.valueOf(member.get("dbInstanceClass")))));
    return Prepared.change(
        Map.of(
            RestoreDatabase.SOURCE_ID,
            kind.resourceId(source),
            RestoreDatabase.SETTINGS,
            Map.of("database", settings, "instances", members)),
        effects,
        () -> {
          restore.ifPresent(step::change);
          AwsAnswer restored = kind.awaitAvailable(step, input.name(), input.within());
          Object group = settings.get(PARAMETER_GROUP);
          // DocumentDB takes it only now. It decides about TLS, and instances read it when they
          // start.
          if (source.text("engine").equals("docdb")
              && group != null
              && !group.equals(restored.text("dbClusterParameterGroup"))) {
            step.change(
                AwsCall.of(
                    "rds",
                    "ModifyDBCluster",
                    Map.of(
                        kind.identifier(),
                        input.name(),
                        PARAMETER_GROUP,
                        group,
                        "applyImmediately",
                        true)));
            restored = kind.awaitAvailable(step, input.name(), input.within());
          }
          instances.forEach(step::change);
          members
              .keySet()
              .forEach(name -> DatabaseKind.INSTANCE.awaitAvailable(step, name, input.within()));
          return new Output(
              kind.endpoint(restored),
              kind.resourceId(restored),
              DatabaseSettings.differences(kind, source, restored));
        });
  }

  /**
   * DocumentDB and Neptune share the API of RDS, but take only the parameters of their own models.
   */
  private static AwsCall forEngine(AwsAnswer source, AwsCall call) {
    if (!List.of("docdb", "neptune").contains(source.text("engine"))) {
      return call;
    }
    AwsService model = AwsServices.of(source.text("engine"));
    var request = model.shape(model.operation(call.operation()).input());
    return AwsCall.of(
        call.service(),
        call.operation(),
        Maps.filterKeys(call.params(), name -> request.member(name).isPresent()));
  }

  /** The instances to make, by name. The first becomes the writer. */
  private static Map<String, SortedMap<String, Object>> members(
      Input input, AwsStep step, AwsAnswer source) {
    Map<String, SortedMap<String, Object>> members = new LinkedHashMap<>();
    if (!DatabaseSettings.makesItsInstances(source)) {
      source.items("dbClusterMembers").stream()
          .sorted(
              Comparator.comparing((AwsAnswer one) -> !one.bool("isClusterWriter"))
                  .thenComparing(one -> one.text("dbInstanceIdentifier")))
          .map(one -> DatabaseKind.INSTANCE.get(step, one.text("dbInstanceIdentifier")))
          .forEachOrdered(one ->
              members.put(
                  input.name() + "-" + (members.size() + 1), DatabaseSettings.ofMember(one)));
    }
    return members;
  }

  private static boolean exists(DatabaseKind kind, AwsStep step, String name, String mark) {
    Optional<AwsAnswer> found = kind.find(step, name);
    if (found.isPresent() && !mark.equals(AwsTags.read(found.get(), "tagList").get(AwsTags.STEP))) {
      throw new RunbookException(RunbookError.TARGET_INVALID, Text.of("rds.name-taken", name));
    }
    return found.isPresent();
  }

  private static AwsCall request(
      Input input, AwsStep step, AwsAnswer source, Map<String, Object> settings) {
    boolean instance = DatabaseKind.of(input.kind()) == DatabaseKind.INSTANCE;
    if (input.snapshot().isPresent()) {
      String snapshot = input.snapshot().get();
      AwsAnswer taken =
          instance
              ? step.one(
                  AwsCall.of(
                      "rds", "DescribeDBSnapshots", Map.of("dbSnapshotIdentifier", snapshot)),
                  "dbSnapshots",
                  snapshot)
              : step.one(
                  AwsCall.of(
                      "rds",
                      "DescribeDBClusterSnapshots",
                      Map.of("dbClusterSnapshotIdentifier", snapshot)),
                  "dbClusterSnapshots",
                  snapshot);
      DatabaseKind kind = DatabaseKind.of(input.kind());
      String of = taken.text(kind.identifier());
      if (!of.equals(input.source()) && !kind.resourceId(taken).equals(kind.resourceId(source))) {
        throw new RunbookException(
            RunbookError.TARGET_INVALID,
            Text.of("rds.other-snapshot", snapshot, of, input.source()));
      }
      AwsCall call =
          instance
              ? AwsCall.of("rds", "RestoreDBInstanceFromDBSnapshot", settings)
                  .with("dbSnapshotIdentifier", snapshot)
              : AwsCall.of("rds", "RestoreDBClusterFromSnapshot", settings)
                  .with("snapshotIdentifier", snapshot)
                  .with("engine", source.text("engine"))
                  .with("engineVersion", source.text("engineVersion"));
      return call.with(kind.identifier(), input.name());
    }
    AwsCall call =
        instance
            ? AwsCall.of("rds", "RestoreDBInstanceToPointInTime", settings)
                .with("sourceDBInstanceIdentifier", input.source())
                .with("targetDBInstanceIdentifier", input.name())
            : AwsCall.of("rds", "RestoreDBClusterToPointInTime", settings)
                .with("sourceDBClusterIdentifier", input.source())
                .with("dbClusterIdentifier", input.name());
    return input
        .time()
        .map(
            time -> call.with(instance ? "restoreTime" : "restoreToTime", restorable(time, source)))
        .orElseGet(() -> call.with("useLatestRestorableTime", true));
  }

  private static Instant restorable(Instant time, AwsAnswer source) {
    String earliest =
        source.find("earliestRestorableTime").orElse(source.text("instanceCreateTime")).toString();
    String latest = source.text("latestRestorableTime");
    if ((!earliest.isEmpty() && time.isBefore(Instant.parse(earliest)))
        || (!latest.isEmpty() && time.isAfter(Instant.parse(latest)))) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID, Text.of("rds.no-backup", time.toString(), earliest, latest));
    }
    return time;
  }
}

package dev.tasuki.activities.aws.diagnosis;

import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.aws.call.AwsError;
import dev.tasuki.activities.aws.diagnosis.DatabaseRules.Found;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.catalogue.aws.DiagnoseDatabase;
import dev.tasuki.catalogue.aws.DiagnoseDatabase.Input;
import dev.tasuki.catalogue.aws.DiagnoseDatabase.Kind;
import dev.tasuki.catalogue.aws.DiagnoseDatabase.Output;
import dev.tasuki.catalogue.kubernetes.diagnosis.FindingDetails;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads a DB instance, or all instances of a cluster, and applies {@link DatabaseRules}. */
public record DiagnoseDatabaseHandler(AwsCalls aws, InstantSource clock)
    implements ReadingHandler<Input, Output> {
  /** A writer and 15 readers. */
  private static final int INSTANCES = 16;

  private static final int LISTED = 3;
  private static final Duration WINDOW = Duration.ofHours(3);

  @Override
  public Output read(Input input, Attempt attempt) {
    OptionalReads reads = new OptionalReads(aws, attempt, input.region());
    List<AwsAnswer> described = instances(input, attempt);
    List<String> names =
        Stream.concat(DatabaseRules.metrics(), Stream.of(input.metric()))
            .filter(name -> !name.isEmpty())
            .distinct()
            .toList();
    RecentMetrics metrics =
        new RecentMetrics(
            reads,
            "AWS/RDS",
            described.stream()
                .flatMap(one -> names.stream().map(name -> DatabaseInstance.metric(one, name)))
                .toList(),
            clock.instant(),
            WINDOW);
    List<DatabaseInstance> all =
        described.stream().map(one -> new DatabaseInstance(one, metrics)).toList();
    List<Found> found =
        all.stream()
            .flatMap(one -> DatabaseRules.of(one, input).stream())
            .sorted(Comparator.comparing(Found::kind))
            .toList();
    List<Kind> causes = found.stream().map(Found::kind).distinct().toList();
    DatabaseInstance db = found.isEmpty() ? all.getFirst() : found.getFirst().db();
    Text load = load(db, reads);
    Text events = events(db, reads);

    // What is unknown comes first, so that a finding that is cut still says it.
    List<Text> parts = new ArrayList<>(reads.gaps());
    if (db.now("CPUUtilization").isEmpty() && !input.metric().equals("CPUUtilization")) {
      parts.add(Text.of("aws-causes.no-data", "CPUUtilization", db.name()));
    }
    List<Text> unchecked = List.copyOf(parts);
    if (found.isEmpty()) {
      parts.add(Text.of("aws-causes.no-cause", input.database(), db.status()));
    }
    // Readers often share a cause, which is told once.
    List<Found> told =
        causes.stream()
            .limit(LISTED)
            .map(kind -> found.stream().filter(one -> one.kind() == kind).findFirst().orElseThrow())
            .toList();
    told.forEach(one -> parts.add(one.text()));
    DatabaseInstance alarmed =
        all.stream().filter(one -> one.now(input.metric()).isPresent()).findFirst().orElse(db);
    List<Text> leads =
        List.of(DatabaseRules.unconfirmed(alarmed, input.metric(), causes), load, events);
    parts.addAll(leads);
    return new Output(
        causes,
        Text.join(" ", parts.stream().filter(part -> !part.isEmpty()).toList()),
        db.name(),
        db.cluster(),
        new DatabaseStorage(db, input).growth(),
        FindingDetails.of(
            Text.EMPTY,
            told.stream().map(one -> cause(one, input)).toList(),
            List.of(),
            leads,
            unchecked));
  }

  private static FindingDetails.Cause cause(Found found, Input input) {
    FindingDetails.Cause cause =
        FindingDetails.Cause.of(found.db().name(), found.summary(), found.seen(), found.advice());
    DiagnoseDatabase.Growth growth = new DatabaseStorage(found.db(), input).growth();
    return found.kind() == Kind.STORAGE && growth.possible()
        ? cause.changing(growth.from() + " GiB", growth.to() + " GiB")
        : cause;
  }

  /** The instance of that name, or else the members of the cluster, the writer first. */
  private List<AwsAnswer> instances(Input input, Attempt attempt) {
    AwsCall describe = AwsCall.of("rds", "DescribeDBInstances", Map.of()).inRegion(input.region());
    try {
      return some(
          aws.read(attempt, describe.with("dbInstanceIdentifier", input.database()))
              .items("dbInstances"),
          input);
    } catch (AwsError e) {
      if (!e.is("DBInstanceNotFound")) {
        throw e;
      }
    }
    AwsCall cluster =
        AwsCall.of("rds", "DescribeDBClusters", Map.of("dbClusterIdentifier", input.database()))
            .inRegion(input.region());
    List<String> writers =
        aws.read(attempt, cluster).items("dbClusters.dbClusterMembers").stream()
            .filter(member -> member.bool("isClusterWriter"))
            .map(member -> member.text("dbInstanceIdentifier"))
            .toList();
    AwsCall members =
        describe.with(
            "filters",
            List.of(Map.of("name", "db-cluster-id", "values", List.of(input.database()))));
    return some(aws.readAll(attempt, members, INSTANCES).items("dbInstances"), input).stream()
        .sorted(Comparator.comparing(one -> !writers.contains(one.text("dbInstanceIdentifier"))))
        .toList();
  }

  private static List<AwsAnswer> some(List<AwsAnswer> instances, Input input) {
    if (instances.isEmpty()) {
      throw new RunbookException(
          RunbookError.TARGET_NOT_FOUND, Text.of("aws-causes.no-instance", input.database()));
    }
    return instances;
  }

  /**
   * The statement, wait and client with the most active sessions. Statements are tokenized: they
   * hold no values.
   */
  private Text load(DatabaseInstance db, OptionalReads reads) {
    if (!db.described().bool("performanceInsightsEnabled")) {
      return Text.of("aws-causes.no-insights");
    }
    Instant now = clock.instant();
    List<Text> tops = new ArrayList<>();
    for (String dimension :
        List.of("db.sql_tokenized.statement", "db.wait_event.name", "db.host.name")) {
      String group = dimension.substring(0, dimension.lastIndexOf('.'));
      AwsCall call =
          AwsCall.of(
              "pi",
              "DescribeDimensionKeys",
              Map.of(
                  "serviceType",
                  "RDS",
                  "identifier",
                  db.described().text("dbiResourceId"),
                  "metric",
                  "db.load.avg",
                  "startTime",
                  now.minus(Duration.ofMinutes(15)),
                  "endTime",
                  now,
                  "groupBy",
                  Map.of("group", group, "limit", 1)));
      tops.add(
          reads
              .all(call, 1)
              .flatMap(answer -> answer.items("keys").stream().findFirst())
              .flatMap(key -> top(key, dimension))
              .orElse(Text.of("aws-causes.unknown")));
    }
    return Text.of("aws-causes.load", tops.get(0), tops.get(1), tops.get(2));
  }

  private static Optional<Text> top(AwsAnswer key, String dimension) {
    double sessions = key.find("total").orElse(0) instanceof Number total ? total.doubleValue() : 0;
    return key.items("dimensions").stream()
        .flatMap(dimensions -> Stream.ofNullable(dimensions.fields().get(dimension)))
        .findFirst()
        .map(name ->
            Text.of(
                "aws-causes.top",
                ShortText.of(Masks.over(name.toString()), 120),
                RecentMetrics.shown(sessions)));
  }

  private static Text events(DatabaseInstance db, OptionalReads reads) {
    AwsCall call =
        AwsCall.of(
            "rds",
            "DescribeEvents",
            Map.of(
                "sourceType",
                "db-instance",
                "sourceIdentifier",
                db.name(),
                "duration",
                WINDOW.toMinutes()));
    List<Text> latest =
        reads.all(call, 200).stream()
            .flatMap(answer -> answer.items("events").stream())
            .filter(event -> !event.texts("eventCategories").contains("backup"))
            .sorted(
                Comparator.comparing((AwsAnswer event) -> Instant.parse(event.text("date")))
                    .reversed())
            .limit(2)
            .map(event ->
                Text.join(
                    " ",
                    Instant.parse(event.text("date")).truncatedTo(ChronoUnit.SECONDS),
                    ShortText.of(event.text("message"), 160)))
            .toList();
    return latest.isEmpty() ? Text.EMPTY : Text.of("aws-causes.events", Text.join("; ", latest));
  }
}

package dev.tasuki.activities.aws.diagnosis;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.aws.call.AwsError;
import dev.tasuki.activities.aws.call.JoinedPages;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.catalogue.kubernetes.diagnosis.AwsResource;
import dev.tasuki.diagnosis.aws.AwsFacts.TrailChange;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Looks up the changes of resources in CloudTrail's event history, within a limited time. */
final class TrailLookups {
  /** CloudTrail takes two lookups a second. */
  private static final Duration BETWEEN = Duration.ofMillis(500);

  private static final Duration ALL = Duration.ofSeconds(20);
  private static final int EVENTS = 200;

  private final AwsCalls aws;
  private final Attempt attempt;
  private final InstantSource clock;
  private final Instant since;
  private final Instant end;
  private final Map<AwsCall, AwsAnswer> answers = new HashMap<>();
  private final List<TrailChange> changes = new ArrayList<>();
  private final List<Text> refusals = new ArrayList<>();
  private final List<String> cut = new ArrayList<>();
  private Instant next = Instant.EPOCH;

  TrailLookups(AwsCalls aws, Attempt attempt, InstantSource clock, Duration recent) {
    this.aws = aws;
    this.attempt = attempt;
    this.clock = clock;
    this.since = clock.instant().minus(recent);
    this.end = clock.instant().plus(ALL);
  }

  List<TrailChange> changes() {
    return changes;
  }

  List<Text> gaps() {
    return Stream.concat(
            refusals.stream(),
            cut.isEmpty()
                ? Stream.empty()
                : Stream.of(Text.of("aws-side.cut", ShortText.of(String.join(", ", cut), 150))))
        .toList();
  }

  /** A lookup takes one attribute: all changes of the region, or all calls about one name. */
  void ask(AwsResource resource) {
    boolean byName = ResourceServices.listedByName(resource);
    try {
      boolean whole = !byName && lookUp(resource, "ReadOnly", "false");
      if (!whole) {
        whole = lookUp(resource, "ResourceName", resource.id()) && byName;
      }
      if (!whole) {
        cut.add(resource.id());
      }
    } catch (AwsError e) {
      refusals.add(DiagnoseAwsHandler.refusal("CloudTrail", e));
    }
  }

  /** Whether the list was read to its end. */
  private boolean lookUp(AwsResource resource, String key, String value) {
    AwsCall call =
        AwsCall.of(
                "cloudtrail",
                "LookupEvents",
                Map.of(
                    "startTime",
                    since,
                    "maxResults",
                    50,
                    "lookupAttributes",
                    List.of(Map.of("attributeKey", key, "attributeValue", value))))
            .inRegion(resource.type() == AwsResource.Type.ROLE ? "us-east-1" : resource.region());
    if (!answers.containsKey(call) && !inTime()) {
      return false;
    }
    AwsAnswer answer =
        answers.computeIfAbsent(
            call, _ -> JoinedPages.read(call, EVENTS, this::inTime, this::send));
    answer.items("events").forEach(event -> change(event, resource).ifPresent(changes::add));
    return !answer.bool(JoinedPages.TRUNCATED);
  }

  private boolean inTime() {
    return clock.instant().isBefore(end);
  }

  private AwsAnswer send(AwsCall page) {
    Duration wait = Duration.between(clock.instant(), next);
    if (wait.isPositive()) {
      attempt.pause(wait);
    }
    next = clock.instant().plus(BETWEEN);
    return aws.read(attempt, page);
  }

  /** Absent for a read, a call that failed, and a call about something else. */
  private static Optional<TrailChange> change(AwsAnswer event, AwsResource resource) {
    if (event.text("readOnly").equals("true")
        || !event.text("eventSource").equals(ResourceServices.eventSource(resource))) {
      return Optional.empty();
    }
    JsonNode record = record(event);
    boolean about =
        Stream.concat(
                event.texts("resources.resourceName").stream(),
                record.path("requestParameters").properties().stream()
                    .filter(field -> field.getKey().matches(".*(Identifier|Id|Name|Arn|Url)"))
                    .filter(field -> !field.getKey().matches("(?i)dbName|.*(user|database)Name"))
                    .map(field -> field.getValue().asText()))
            .anyMatch(value -> ResourceServices.names(value, resource));
    return about && !record.hasNonNull("errorCode")
        ? Optional.of(
            new TrailChange(
                resource,
                Instant.parse(event.text("eventTime")),
                ShortText.of(event.text("eventName"), 64),
                ShortText.of(event.text("username"), 64)))
        : Optional.empty();
  }

  private static JsonNode record(AwsAnswer event) {
    try {
      return Json.mapper().readTree(event.text("cloudTrailEvent"));
    } catch (JsonProcessingException e) {
      // The event's list of resources still says what it is about.
      return MissingNode.getInstance();
    }
  }
}

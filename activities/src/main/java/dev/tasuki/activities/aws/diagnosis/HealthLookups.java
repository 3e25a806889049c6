package dev.tasuki.activities.aws.diagnosis;

import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.aws.call.AwsError;
import dev.tasuki.activities.aws.call.JoinedPages;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.catalogue.kubernetes.diagnosis.AwsResource;
import dev.tasuki.diagnosis.aws.AwsFacts.HealthEvent;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Looks up the open issues of AWS Health that concern resources. */
final class HealthLookups {
  private static final int ITEMS = 100;

  /** As many as one request for affected entities takes. */
  private static final int DETAILED = 10;

  private final AwsCalls aws;
  private final Attempt attempt;
  private final List<HealthEvent> events = new ArrayList<>();
  private final List<Text> gaps = new ArrayList<>();

  HealthLookups(AwsCalls aws, Attempt attempt) {
    this.aws = aws;
    this.attempt = attempt;
  }

  List<HealthEvent> events() {
    return events;
  }

  List<Text> gaps() {
    return gaps;
  }

  void ask(List<AwsResource> resources) {
    if (resources.isEmpty()) {
      return;
    }
    try {
      List<String> services =
          resources.stream().map(ResourceServices::healthService).distinct().toList();
      List<AwsAnswer> open =
          list(
                  "DescribeEvents",
                  Map.of(
                      "services", services,
                      "eventTypeCategories", List.of("issue"),
                      "eventStatusCodes", List.of("open")))
              .items("events")
              .stream()
              .filter(event -> resources.stream().anyMatch(one -> concerns(event, one)))
              .toList();
      open.stream()
          .filter(event -> !ofThisAccount(event))
          .forEach(event -> add(event, resources, false));
      named(open.stream().filter(HealthLookups::ofThisAccount).toList(), resources);
    } catch (AwsError e) {
      gaps.add(
          e.is("SubscriptionRequiredException")
              ? Text.of("aws-side.no-plan")
              : DiagnoseAwsHandler.refusal("AWS Health", e));
    }
  }

  /** An event of this account counts only for the resources that it lists. */
  private void named(List<AwsAnswer> own, List<AwsResource> resources) {
    if (own.isEmpty()) {
      return;
    }
    if (own.size() > DETAILED) {
      gaps.add(Text.of("aws-side.health-cut"));
    }
    List<String> arns = own.stream().limit(DETAILED).map(event -> event.text("arn")).toList();
    for (AwsAnswer entity :
        list("DescribeAffectedEntities", Map.of("eventArns", arns)).items("entities")) {
      List<AwsResource> affected =
          resources.stream()
              .filter(_ -> !entity.text("statusCode").matches("UNIMPAIRED|RESOLVED"))
              .filter(one -> ResourceServices.names(entity.text("entityValue"), one))
              .toList();
      own.stream()
          .filter(event -> event.text("arn").equals(entity.text("eventArn")))
          .forEach(event -> add(event, affected, true));
    }
  }

  private void add(AwsAnswer event, List<AwsResource> resources, boolean named) {
    Instant since = Instant.parse(event.text("startTime"));
    String code = ShortText.of(event.text("eventTypeCode"), 100);
    resources.stream()
        .filter(one -> concerns(event, one))
        .forEach(one -> events.add(new HealthEvent(one, since, code, named)));
  }

  private static boolean ofThisAccount(AwsAnswer event) {
    return event.text("eventScopeCode").equals("ACCOUNT_SPECIFIC");
  }

  private boolean concerns(AwsAnswer event, AwsResource resource) {
    String region =
        resource.region().isEmpty() ? attempt.call().target().region() : resource.region();
    return event.text("service").equals(ResourceServices.healthService(resource))
        && (region.isEmpty() || List.of(region, "global").contains(event.text("region")));
  }

  private AwsAnswer list(String operation, Map<String, ?> filter) {
    AwsCall call =
        AwsCall.of("health", operation, Map.of("filter", filter, "maxResults", ITEMS))
            .inRegion("us-east-1");
    AwsAnswer answer = aws.readAll(attempt, call, ITEMS);
    if (answer.bool(JoinedPages.TRUNCATED)) {
      gaps.add(Text.of("aws-side.health-cut"));
    }
    return answer;
  }
}

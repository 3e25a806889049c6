package dev.tasuki.diagnosis.snapshot;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A view of a custom resource, by the conventions that most controllers follow. */
public record CustomResource(ApiObject resource) {
  /** The fields of a spec that say when something runs. */
  public static final List<String> SCHEDULES = List.of("schedule", "schedules", "cron");

  /** The fields of a spec that switch it off. */
  public static final List<String> SWITCHES =
      List.of("suspend", "suspended", "paused", "pause", "disabled");

  /** Where a status has its state in one word. */
  public static final List<String> PHASES =
      List.of("/status/phase", "/status/state", "/status/applicationState/state");

  private static final Pattern GOOD =
      Pattern.compile(
          ".*(Ready|Available|Healthy|Synced|Succeeded|Accepted|Programmed|ResolvedRefs|Reconciled|Established|Valid|Promoted)");
  private static final Pattern BAD =
      Pattern.compile(".*(Degraded|Failed|Failure|Stalled|Error)|Invalid.*|NotReady|Fallback");
  private static final Pattern FAILED =
      Pattern.compile("(?i).*(fail|error|degraded|exceeded|abort).*");

  /** Argo Rollouts gives the reason RolloutHealthy to Healthy=False throughout every release. */
  private static final Pattern PASSING =
      Pattern.compile(
          "(?i).*(progressing|reconciling|creating|updating|upgrading|deploying|initializing|paused|suspended|hibernat|stopped|cancel).*|RolloutHealthy");

  /**
   * What a controller says is wrong.
   *
   * @param state such as {@code Ready=False}
   * @param since the epoch if it is not recorded
   */
  public record Complaint(String state, String reason, String message, Instant since) {
    public String words() {
      return Stream.of(state, reason, message)
          .filter(part -> !part.isEmpty())
          .collect(Collectors.joining(": "));
    }
  }

  /** A snapshot qualifies only their kinds by a group. */
  public static List<CustomResource> in(Cluster cluster) {
    return cluster.snapshot().objects().stream()
        .filter(one -> one.kind().contains("."))
        .map(CustomResource::new)
        .toList();
  }

  /** Kind and name without the group, as references and events have them. */
  public String shortId() {
    return resource.kind().split("\\.", 2)[0] + "/" + resource.name();
  }

  /** Kind and name of the workloads of its namespace that its spec refers to. */
  public List<String> targets() {
    List<String> targets = new ArrayList<>();
    addTargets("", resource.at("/spec"), targets);
    return targets;
  }

  private void addTargets(String field, JsonNode value, List<String> targets) {
    // KEDA lets the kind be left out.
    String kind = value.path("kind").asText(field.equals("scaleTargetRef") ? "Deployment" : "");
    if (isReference(field)
        && value.has("name")
        && kind.matches("Deployment|StatefulSet|DaemonSet|Rollout")
        && value.path("namespace").asText(resource.namespace()).equals(resource.namespace())) {
      targets.add(kind + "/" + value.path("name").asText());
    }
    value.properties().forEach(inner -> addTargets(inner.getKey(), inner.getValue(), targets));
    ApiFields.list(value).forEach(item -> addTargets(field, item, targets));
  }

  public static boolean isReference(String field) {
    return field.endsWith("Ref") || field.endsWith("Refs");
  }

  public boolean isAutoscaler() {
    return resource.at("/spec").has("scaleTargetRef") || shortId().startsWith("ScaledObject/");
  }

  /** Its work is done, or a user has stopped it. */
  public boolean hasEndedAsWanted() {
    return phase().matches("(?i)succeeded|completed?|cancell?ed")
        || resource.text("/status/message").startsWith("Stopped with strategy")
        || resource.condition("Succeeded", "True").isPresent()
        || resource.at("/status").findValuesAsText("reason").stream()
            .anyMatch(reason -> reason.endsWith("Cancelled"));
  }

  /** Its most telling bad condition, or else a phase of failure. Work in progress is neither. */
  public Optional<Complaint> complaint() {
    Optional<Complaint> ofCondition =
        resource.list("/status/conditions").stream()
            .filter(CustomResource::isBad)
            .map(one ->
                new Complaint(
                    one.path("type").asText() + "=" + one.path("status").asText(),
                    one.path("reason").asText(),
                    one.path("message").asText(),
                    ApiFields.time(one.path("lastTransitionTime"))))
            .max(
                Comparator.comparing((Complaint one) -> one.state().endsWith("=True"))
                    .thenComparing(one -> FAILED.matcher(one.reason()).matches()));
    if (ofCondition.isPresent() || !FAILED.matcher(phase()).matches()) {
      return ofCondition;
    }
    return Optional.of(
        new Complaint(phase(), "", resource.text("/status/message"), resource.lastTransition()));
  }

  private static boolean isBad(JsonNode condition) {
    String type = condition.path("type").asText();
    String status = condition.path("status").asText();
    String reason = condition.path("reason").asText();
    boolean failed = FAILED.matcher(reason).matches();
    if (!failed && PASSING.matcher(reason).matches()) {
      return false;
    }
    if (BAD.matcher(type).matches()) {
      return status.equals("True");
    }
    return status.equals("False")
        && (GOOD.matcher(type).matches() || (type.equals("Progressing") && failed));
  }

  private String phase() {
    return PHASES.stream()
        .map(resource::text)
        .filter(word -> !word.isEmpty())
        .findFirst()
        .orElse("");
  }

  @Override
  public String toString() {
    return shortId();
  }
}

package dev.tasuki.workflows.interpreter.attempts;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.aws.DiagnoseAws;
import dev.tasuki.catalogue.aws.DiagnoseDatabase;
import dev.tasuki.catalogue.aws.DiagnoseLoadBalancer;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.catalogue.kubernetes.diagnosis.DiagnoseCapacity;
import dev.tasuki.catalogue.kubernetes.diagnosis.DiagnoseNodeLoad;
import dev.tasuki.catalogue.kubernetes.diagnosis.MeasureRecovery;
import dev.tasuki.runs.finding.RunFinding;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the finding of a run from the whole answers of its diagnoses. The answers are read as
 * trees, because those in the history of an earlier release lack fields.
 */
final class KeptFindings {
  private static final Text NOTHING = Text.translated("", "");
  private static final int LONGEST_VALUE = 200;
  private static final int MOST_CHANGES = 8;
  private static final List<String> WITH_DETAILS =
      List.of(
          DiagnoseAws.CONTRACT.name(),
          DiagnoseDatabase.CONTRACT.name(),
          DiagnoseLoadBalancer.CONTRACT.name(),
          DiagnoseCapacity.CONTRACT.name(),
          DiagnoseNodeLoad.CONTRACT.name());

  private KeptFindings() {}

  static void take(RunMemory memory, String action, Map<String, Object> output, Instant now) {
    memory.report.revise(before -> after(before, action, output, now, !memory.stack().isEmpty()));
  }

  /**
   * Merges a result into the run's finding. The first diagnosis that names a cause wins.
   *
   * @param changed whether changes have begun, after which a diagnosis only verifies them
   */
  static Optional<RunFinding> after(
      Optional<RunFinding> kept,
      String action,
      Map<String, Object> output,
      Instant now,
      boolean changed) {
    if (action.equals(MeasureRecovery.CONTRACT.name())) {
      return Optional.of(kept.orElseGet(() -> empty(now)).with(recovery(tree(output))));
    }
    if (changed) {
      return kept;
    }
    if (WITH_DETAILS.contains(action)) {
      RunFinding found = ofDetails(action, tree(output), now);
      return Optional.of(
          kept.map(earlier -> repeats(found, earlier) ? earlier : earlier.and(found))
              .orElse(found));
    }
    if (!action.equals(Diagnose.CONTRACT.name())) {
      return kept;
    }
    RunFinding found = ofCluster(tree(output), now);
    return kept.filter(earlier -> !earlier.causes().isEmpty() || found.causes().isEmpty())
        .or(() -> Optional.of(found));
  }

  /** Compares only kind and object, since the metrics differ when a guard diagnoses it again. */
  private static boolean repeats(RunFinding found, RunFinding earlier) {
    return !found.causes().isEmpty()
        && found.causes().stream()
            .allMatch(cause ->
                earlier.causes().stream()
                    .anyMatch(it ->
                        it.kind().equals(cause.kind()) && it.object().equals(cause.object())));
  }

  private static RunFinding ofCluster(JsonNode answer, Instant now) {
    Map<Boolean, List<JsonNode>> causes =
        each(answer, "causes")
            .collect(Collectors.partitioningBy(one -> one.path("related").asBoolean()));
    return new RunFinding(
        now,
        List.of(text(answer.path("finding"))),
        Optional.of(text(answer.path("harm")))
            .filter(harm -> answer.path("harmed").asBoolean() && !harm.equals(NOTHING)),
        causes.getOrDefault(true, List.of()).stream().map(KeptFindings::cause).toList(),
        each(answer, "route").map(JsonNode::asText).toList(),
        each(answer, "changes").limit(MOST_CHANGES).map(KeptFindings::change).toList(),
        each(answer, "series").map(KeptFindings::series).toList(),
        Stream.concat(causes.getOrDefault(false, List.of()).stream(), each(answer, "leads"))
            .map(one -> text(one.path("summary")))
            .toList(),
        Stream.concat(each(answer, "unread"), each(answer, "unchecked"))
            .map(one -> Text.translated(one.path("what").asText(), ""))
            .toList(),
        Optional.empty());
  }

  /** Earlier releases returned only the paragraph, which is then kept as a lead. */
  private static RunFinding ofDetails(String action, JsonNode answer, Instant now) {
    JsonNode details = answer.path("details");
    List<Text> said = List.of(text(answer.path("finding")));
    return new RunFinding(
        now,
        said,
        Optional.of(text(details.path("harm"))).filter(harm -> !harm.equals(NOTHING)),
        each(details, "causes").map(cause -> detailedCause(action, cause)).toList(),
        List.of(),
        each(details, "changes").limit(MOST_CHANGES).map(KeptFindings::change).toList(),
        List.of(),
        details.isMissingNode() ? said : each(details, "leads").map(KeptFindings::text).toList(),
        each(details, "unchecked").map(KeptFindings::text).toList(),
        Optional.empty());
  }

  private static RunFinding empty(Instant now) {
    return new RunFinding(
        now,
        List.of(),
        Optional.empty(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        Optional.empty());
  }

  private static RunFinding.FoundFault detailedCause(String action, JsonNode cause) {
    return new RunFinding.FoundFault(
        action,
        cause.path("namespace").asText(),
        cause.path("object").asText(),
        "",
        "",
        text(cause.path("summary")),
        each(cause, "evidence").map(KeptFindings::text).toList(),
        Optional.empty(),
        text(cause.path("advice")),
        cause.path("before").asText(),
        cause.path("after").asText());
  }

  private static RunFinding.FoundFault cause(JsonNode cause) {
    JsonNode fix = cause.path("fix");
    return new RunFinding.FoundFault(
        cause.path("kind").asText(),
        cause.path("namespace").asText(),
        cause.path("object").asText(),
        cause.path("pod").asText(),
        cause.path("container").asText(),
        text(cause.path("summary")),
        Stream.concat(each(cause, "evidence"), each(cause, "symptoms"))
            .map(KeptFindings::text)
            .distinct()
            .toList(),
        Optional.of(text(cause.path("basis"))).filter(basis -> !basis.equals(NOTHING)),
        text(fix.path("text")),
        ShortText.of(fix.path("before").asText(), LONGEST_VALUE),
        ShortText.of(fix.path("after").asText(), LONGEST_VALUE));
  }

  private static RunFinding.RecentChange change(JsonNode change) {
    return new RunFinding.RecentChange(
        time(change.path("at")),
        change.path("object").asText(),
        change.path("by").asText(),
        change.path("field").asText(),
        change.path("before").asText(),
        change.path("after").asText());
  }

  private static RunFinding.Remeasured recovery(JsonNode answer) {
    return new RunFinding.Remeasured(
        answer.path("gone").asBoolean(),
        text(answer.path("summary")),
        each(answer, "series").map(KeptFindings::series).findFirst());
  }

  private static RunFinding.Measured series(JsonNode series) {
    return new RunFinding.Measured(
        series.path("signal").asText(),
        series.path("unit").asText(),
        series.path("object").asText(),
        text(series.path("title")),
        time(series.path("since")),
        series.path("usual").asDouble(),
        each(series, "points")
            .map(point ->
                new RunFinding.Sample(time(point.path("at")), point.path("value").asDouble()))
            .toList());
  }

  private static Text text(JsonNode both) {
    return Text.translated(both.path("en").asText(), both.path("ja").asText());
  }

  private static Instant time(JsonNode time) {
    return time.isTextual() ? Instant.parse(time.asText()) : Instant.EPOCH;
  }

  private static Stream<JsonNode> each(JsonNode parent, String list) {
    return parent.path(list).valueStream();
  }

  private static JsonNode tree(Map<String, Object> output) {
    return Json.mapper().valueToTree(output);
  }
}

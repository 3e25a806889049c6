package dev.tasuki.starter.alert;

import com.google.protobuf.ByteString;
import dev.tasuki.runbook.trigger.MissingFields;
import dev.tasuki.starter.alert.AlertSimulation.TriedAlert;
import dev.tasuki.starter.alert.AlertSimulation.TriggerResult;
import dev.tasuki.starter.alert.rules.SamplePost;
import dev.tasuki.starter.alert.sender.AlertDelivery;
import dev.tasuki.starter.alert.source.Alert;
import dev.tasuki.starter.alert.source.AlertSources;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Says what the alert of a rule would start, or what the rule lacks. */
record AlertCoverage(AlertSources sources, Locale language) {
  /** From the best to the worst. */
  static final List<String> ANSWERS =
      List.of("runbook", "diagnosis", "incident", "nothing", "monitoring", "unreadable");

  /**
   * The coverage of one alerting rule.
   *
   * @param answer one of {@link #ANSWERS}
   * @param missing labels that would let more runbooks start
   * @param assumed metrics whose labels are unknown
   */
  record Covered(
      String rule,
      String severity,
      String answer,
      Object object,
      List<TriggerResult> starts,
      List<String> missing,
      List<String> assumed,
      List<String> advice) {}

  Covered of(SamplePost post, AlertSimulation simulation) {
    if (post.body().isEmpty()) {
      return unreadable(post, text("alerting.coverage.promql", post.problem()));
    }
    Alert alert;
    try {
      AlertDelivery delivery =
          new AlertDelivery(
              simulation.integration(),
              Map.of(),
              ByteString.copyFromUtf8(post.body()),
              Instant.now());
      alert = sources.named(post.sender().format()).read(delivery).alerts().getFirst();
    } catch (RunbookException e) {
      return unreadable(post, e.text().in(language));
    }
    TriedAlert tried = simulation.of(alert);
    List<TriggerResult> starts = tried.triggers().stream().filter(TriggerResult::starts).toList();
    Object object = tried.alert().getOrDefault("object", Map.of());
    String kind = String.valueOf(Json.tree(object).get("kind"));
    List<String> missing = new ArrayList<>();
    List<String> advice = new ArrayList<>();
    for (TriggerResult failed : tried.triggers()) {
      if (List.of("starts", "no-match", "not-needed").contains(failed.outcome())) {
        continue;
      }
      var runbook = simulation.runbooks().find(failed.runbook()).orElseThrow().definition();
      List<String> labels =
          MissingFields.labels(
              runbook, runbook.triggers().get(failed.trigger() - 1), tried.alert());
      missing.addAll(labels);
      if (labels.isEmpty()) {
        advice.add(failed.runbook() + ": " + failed.reasons().getFirst().in(language));
      }
      for (String label : labels) {
        String how =
            label.equals("cluster") ? "cluster" : post.sender().name().toLowerCase(Locale.ROOT);
        advice.add(text("alerting.coverage.add." + how, failed.runbook(), label));
      }
    }
    String severity = alert.severity().word();
    if (starts.isEmpty() && advice.isEmpty() && !kind.equals("monitoring")) {
      advice.add(
          kind.equals("unknown")
              ? text(
                  post.sender() == SamplePost.Sender.PROMETHEUS
                      ? "alerting.coverage.no-labels"
                      : "alerting.coverage.no-object")
              : text("alerting.coverage.no-trigger", severity));
    }
    return new Covered(
        post.rule(),
        severity,
        answer(starts, kind),
        object,
        starts,
        missing.stream().distinct().toList(),
        post.assumed(),
        advice.stream().distinct().toList());
  }

  private static String answer(List<TriggerResult> starts, String kind) {
    List<String> answers = starts.stream().map(AlertCoverage::answer).toList();
    return kind.equals("monitoring") && !answers.contains("runbook")
        ? "monitoring"
        : ANSWERS.stream().filter(answers::contains).findFirst().orElse("nothing");
  }

  /** The triage of an incident diagnoses the namespace that it is given, and its workload. */
  private static String answer(TriggerResult start) {
    if (start.runbook().startsWith("incident-")) {
      return start.parameters().getOrDefault("namespace", "").equals("") ? "incident" : "diagnosis";
    }
    return start.runbook().endsWith("-diagnose") ? "diagnosis" : "runbook";
  }

  private static Covered unreadable(SamplePost post, String why) {
    return new Covered(
        post.rule(), "", "unreadable", Map.of(), List.of(), List.of(), List.of(), List.of(why));
  }

  String text(String key, Object... values) {
    return Text.of(key, values).in(language);
  }
}

package dev.tasuki.activities.systems.monitoring;

import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.activities.outbound.StepMarks;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.outbound.SystemRequest;
import dev.tasuki.attempt.ActionCall;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.runbook.trigger.AlertSeverity;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The alerts and silences of one Alertmanager, by its API v2. */
record AlertmanagerApi(MonitoringApis apis, SystemClient client) {
  SystemRequest request(String method, String path, Object... values) {
    return apis.request(client, method, "/api/v2" + path, values);
  }

  /** Those that fire, silenced ones too; oldest first. A critical one is so in any spelling. */
  List<SystemAnswer> alerts(Map<String, String> matchers) {
    Map<String, String> exact = new TreeMap<>(matchers);
    boolean critical = exact.remove("severity", AlertSeverity.CRITICAL.word());
    SystemRequest request = request("GET", "/alerts");
    MetricLabels.matchers(exact).forEach(matcher -> request.query("filter", matcher));
    return request.read().list("").stream()
        .filter(
            alert ->
                !critical
                    || AlertSeverity.ofLabels(alert.texts("/labels")) == AlertSeverity.CRITICAL)
        .sorted(Comparator.comparing(alert -> alert.instant("/startsAt")))
        .toList();
  }

  /** Empty if this Alertmanager does not list it. */
  Optional<SystemAnswer> alert(AlertOrigin origin) {
    // Any other name may have been shortened or cleaned on its way into the run.
    boolean exact = origin.name().matches("[-\\w:.]{1,150}");
    return alerts(exact ? Map.of("alertname", origin.name()) : Map.of()).stream()
        .filter(
            alert ->
                origin.identity().equals(alert.text("/fingerprint"))
                    || origin.identity().equals(Json.digest(alert.texts("/labels"))))
        .findFirst();
  }

  static boolean silenced(SystemAnswer alert) {
    return alert.text("/status/state").equals("suppressed");
  }

  /** Whether this run has silenced alerts of that name here. */
  boolean silencedBy(ActionCall call, AlertOrigin origin) {
    return request("GET", "/silences").read().list("").stream()
        .filter(silence -> silence.text("/comment").contains("(" + call.run().workflowId() + ")"))
        .flatMap(silence -> silence.list("/matchers").stream())
        .anyMatch(
            matcher ->
                matcher.text("/name").equals("alertname")
                    && matcher.text("/value").equals(origin.name()));
  }

  /** The silences of this run and key, also those that have ended. */
  List<SystemAnswer> silences(ActionCall call, String key) {
    String mark = mark(call, key);
    return request("GET", "/silences").read().list("").stream()
        .filter(silence -> silence.text("/comment").endsWith(mark))
        .toList();
  }

  List<SystemAnswer> lastingSilences(ActionCall call, String key) {
    return silences(call, key).stream()
        .filter(silence -> !silence.text("/status/state").equals("expired"))
        .toList();
  }

  /** Key and run for users, then the step's token, then the mark of run and key. */
  static String comment(ActionCall call, String key) {
    return "%s (%s)\n%s %s"
        .formatted(
            OutsideText.line(key, 200), call.run().workflowId(), call.token(), mark(call, key));
  }

  private static String mark(ActionCall call, String key) {
    return StepMarks.of(call.run().firstRunId(), key);
  }

  static RunbookException needsMatchers() {
    return new RunbookException(RunbookError.INPUT_INVALID, Text.of("alert.matchers"));
  }
}

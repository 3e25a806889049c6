package dev.tasuki.activities.systems.monitoring;

import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.activities.outbound.StepMarks;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.outbound.SystemRequest;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;

/** The alerts and silences of a declared Alertmanager, by its API v2. */
record AlertmanagerApi(MonitoringApis apis, SystemClient client) implements AlertmanagerReads {
  SystemRequest request(String method, String path, Object... values) {
    return apis.request(client, method, "/api/v2" + path, values);
  }

  @Override
  public List<SystemAnswer> alertsWith(Map<String, String> labels) {
    SystemRequest request = request("GET", "/alerts");
    MetricLabels.matchers(labels).forEach(matcher -> request.query("filter", matcher));
    return request.read().list("");
  }

  @Override
  public List<SystemAnswer> allSilences() {
    return request("GET", "/silences").read().list("");
  }

  /** The silences of this run and key, also those that have ended. */
  List<SystemAnswer> silences(ActionCall call, String key) {
    String mark = mark(call, key);
    return allSilences().stream()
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

package dev.tasuki.activities.systems.monitoring;

import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.runbook.trigger.AlertSeverity;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.values.json.Json;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What steps read from an Alertmanager, whether it is a declared system or an integration polls it.
 */
interface AlertmanagerReads {
  /** The alerts that have these labels. An empty value also matches an absent label. */
  List<SystemAnswer> alertsWith(Map<String, String> labels);

  List<SystemAnswer> allSilences();

  /** Those that fire, silenced ones too; oldest first. A critical one is so in any spelling. */
  default List<SystemAnswer> alerts(Map<String, String> matchers) {
    Map<String, String> exact = new TreeMap<>(matchers);
    boolean critical = exact.remove("severity", AlertSeverity.CRITICAL.word());
    return alertsWith(exact).stream()
        .filter(alert ->
            !critical || AlertSeverity.ofLabels(alert.texts("/labels")) == AlertSeverity.CRITICAL)
        .sorted(Comparator.comparing(alert -> alert.instant("/startsAt")))
        .toList();
  }

  /** Empty if this Alertmanager does not list it. */
  default Optional<SystemAnswer> alert(AlertOrigin origin) {
    // Any other name may have been shortened or cleaned on its way into the run.
    boolean exact = origin.name().matches("[-\\w:.]{1,150}");
    return alerts(exact ? Map.of("alertname", origin.name()) : Map.of()).stream()
        .filter(alert ->
            origin.identity().equals(alert.text("/fingerprint"))
                || origin.identity().equals(Json.digest(alert.texts("/labels"))))
        .findFirst();
  }

  static boolean silenced(SystemAnswer alert) {
    return alert.text("/status/state").equals("suppressed");
  }

  /** Whether this run has silenced alerts of that name here. */
  default boolean silencedBy(ActionCall call, AlertOrigin origin) {
    return allSilences().stream()
        .filter(silence -> silence.text("/comment").contains("(" + call.run().workflowId() + ")"))
        .flatMap(silence -> silence.list("/matchers").stream())
        .anyMatch(matcher ->
            matcher.text("/name").equals("alertname")
                && matcher.text("/value").equals(origin.name()));
  }
}

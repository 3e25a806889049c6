package dev.tasuki.activities.shipped;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.runbook.iam.SystemRights;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the requests in each handler's code with the rights that a generated role gets. */
final class SystemRightsTest {
  /** The paths of Amazon Managed Service for Prometheus, and the action that each one needs. */
  private static final Map<String, String> PATHS =
      Map.of(
          "/api/v1/query(_range)?", "QueryMetrics",
          "/api/v1/rules", "ListRules",
          "/api/v1/alerts", "ListAlerts",
          "/api/v1/series", "GetSeries",
          "/api/v1/label.*", "GetLabels",
          "/api/v1/metadata", "GetMetricMetadata",
          "/alerts", "ListAlertManagerAlerts",
          "/alerts/groups", "ListAlertManagerAlertGroups",
          "/silences", "ListAlertManagerSilences",
          "/silence/.*", "GetAlertManagerSilence");

  private static final String OPERATION =
      "(Get|List|Describe|Start|Stop|Retry|Send|Put|Create|Update|Delete)[A-Z]\\w+";

  @Test
  void anActionIsGrantedEveryRequestThatItSendsToASystemInAws() {
    Set<String> found = new HashSet<>();
    for (ActionHandler<?, ?> handler : ShippedHandlers.unconnected().all()) {
      String action = handler.contract().name();
      // These share their class with the handler of CodePipeline.
      if (!action.matches("git(hub|lab)\\..*")) {
        List<String> needed = needed(new ReachedCode(handler.getClass()));
        found.addAll(needed);
        assertThat(needed)
            .as("add them to SystemRights for " + action)
            .isSubsetOf(SystemRights.operationsOf(action));
      }
    }
    assertThat(found)
        .contains(
            "QueryMetrics",
            "ListRules",
            "ListAlertManagerSilences",
            "SendEmail",
            "DescribeContact",
            "GetPipelineState");
  }

  private static List<String> needed(ReachedCode code) {
    Stream<String> byPath =
        PATHS.entrySet().stream()
            .filter(path -> code.strings().stream().anyMatch(text -> text.matches(path.getKey())))
            .map(Map.Entry::getValue);
    Stream<String> byName = code.strings().stream().filter(text -> text.matches(OPERATION));
    return Stream.concat(
            code.calls("MonitoringApis.request") ? byPath : Stream.empty(),
            code.calls("AwsSystem.<init>") ? byName : Stream.empty())
        .toList();
  }
}

package dev.tasuki.runbook.expression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.catalogue.kubernetes.fixes.FixKind;
import dev.tasuki.catalogue.kubernetes.fixes.FixRow;
import dev.tasuki.catalogue.kubernetes.fixes.FixTable;
import dev.tasuki.catalogue.kubernetes.fixes.Reverter;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.values.error.RunbookException;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FixChoiceFunctionTest {
  private static Object choice(Object cause) {
    return Expressions.evaluate(
        new Expression("fixChoice(cause)"), Bindings.of(Map.of("cause", cause)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          crash     | roll-back    | shop        | Deployment/api  | ''         | own
          crash     | roll-back    | shop        | Deployment/api  | helm       | own
          crash     | roll-back    | shop        | Deployment/api  | argocd     | reverted
          oom       | raise-memory | shop        | DaemonSet/api   | flux       | reverted
          oom       | raise-memory | shop        | CronJob/report  | ''         | other
          crash     | restart      | shop        | StatefulSet/db  | controller | own
          crash     | restart      | kube-system | Deployment/dns  | ''         | protected
          denied    | set-field    | shop        | Role/reader     | ''         | protected
          denied    | set-field    | shop        | Role/reader     | flux       | reverted
          denied    | set-field    | shop        | RoleBinding/api | ''         | other
          security  | set-field    | ''          | Namespace/shop  | ''         | protected
          selector  | set-field    | shop        | Service/api     | ''         | own
          finalizer | set-field    | shop        | Service/api     | ''         | other
          cordoned  | uncordon     | ''          | Node/n1         | ''         | own
          quota     | raise-quota  | shop        | ResourceQuota/q | controller | reverted
          policy    | delete       | shop        | NetworkPolicy/p | ''         | other
          later     | new-action   | shop        | Deployment/api  | ''         | other
          """)
  void theChoiceFollowsTheFixItsObjectAndWhatManagesIt(
      String kind, String action, String namespace, String object, String tool, String expected) {
    assertThat(
            choice(
                Map.of(
                    "kind",
                    kind,
                    "fix",
                    Map.of("action", action, "namespace", namespace, "object", object),
                    "managedBy",
                    Map.of("tool", tool))))
        .isEqualTo(expected);
  }

  /** If the table has to change one of these answers, the function needs a copy of its old rows. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          roll-back raise-memory raise-cpu restart | Deployment StatefulSet DaemonSet
          uncordon remove-taint raise-quota        | any
          grow-volume delete rerun manual          | none
          set-field                                | ConfigMap Deployment HorizontalPodAutoscaler Ingress Namespace NetworkPolicy ResourceQuota Role Service StatefulSet
          """)
  void theRowsThatParkedRunsReplayStayAsReleased(String actions, String objects) {
    for (String action : actions.split(" ", -1)) {
      List<FixRow> own =
          FixKind.ofAction(action).stream()
              .flatMap(fix -> FixTable.rows(fix).stream())
              .filter(row -> row.runbook().equals(FixRow.IN_CLUSTER))
              .toList();

      assertThat(own).as(action).hasSize(objects.equals("none") ? 0 : 1);
      for (FixRow row : own) {
        assertThat(row.objects().isEmpty() ? "any" : String.join(" ", row.objects()))
            .isEqualTo(objects);
        assertThat(row.reverters())
            .isEqualTo(
                action.equals("restart")
                    ? EnumSet.allOf(Reverter.class)
                    : EnumSet.of(Reverter.NONE));
      }
    }
  }

  @Test
  void anythingButACauseIsAnError() {
    assertThatThrownBy(() -> choice(Map.of("kind", "crash")))
        .isInstanceOf(RunbookException.class)
        .hasMessageContaining("fixChoice");
  }
}

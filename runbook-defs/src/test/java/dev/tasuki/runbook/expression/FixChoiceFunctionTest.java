package dev.tasuki.runbook.expression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.problem.RunbookException;
import dev.tasuki.runbook.definition.Expression;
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

  @Test
  void anythingButACauseIsAnError() {
    assertThatThrownBy(() -> choice(Map.of("kind", "crash")))
        .isInstanceOf(RunbookException.class)
        .hasMessageContaining("fixChoice");
  }
}

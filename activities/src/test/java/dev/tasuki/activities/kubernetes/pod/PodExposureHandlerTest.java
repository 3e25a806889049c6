package dev.tasuki.activities.kubernetes.pod;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.kubernetes.diagnosis.PodExposure.Output;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class PodExposureHandlerTest {
  private static final KubernetesSerialization YAML = new KubernetesSerialization();

  private static Output of(String spec, NetworkPolicy... policies) {
    return PodExposureHandler.of(YAML.unmarshal(spec, Map.class), List.of(policies));
  }

  private static NetworkPolicy policy(String name, String spec) {
    return YAML.unmarshal("metadata: { name: " + name + " }\nspec: " + spec, NetworkPolicy.class);
  }

  @Test
  void everyKindOfContainerAndVolumeCounts() {
    Output found =
        of(
            """
            hostNetwork: true
            hostPID: false
            containers: [{ env: [{ name: A, value: b }, { valueFrom: { secretKeyRef: { name: db } } }] }]
            initContainers: [{ envFrom: [{ secretRef: { name: setup } }, { secretRef: { name: db } }] }]
            ephemeralContainers: [{ securityContext: { privileged: true } }]
            volumes:
              - { secret: { secretName: tls } }
              - { hostPath: { path: / } }
              - { projected: { sources: [{ configMap: { name: ca } }, { secret: { name: token } }] } }
            """);

    assertThat(found.nodeAccess()).containsExactly("hostNetwork", "hostPath", "privileged");
    assertThat(found.secrets()).containsExactly("db", "setup", "tls", "token");
  }

  @Test
  void aPolicyIsOpenIfItAllowsSomethingOfAPodThatHasOnlyTheMark() {
    String notLabelled =
        "{ podSelector: { matchExpressions: [{ key: %s, operator: DoesNotExist }] }, egress: [{}] }";

    assertThat(
            of(
                "containers: [{ name: api }]",
                policy("deny-all", "{ podSelector: {} }"),
                policy("dns", "{ podSelector: {}, egress: [{}] }"),
                policy("api", "{ podSelector: { matchLabels: { app: api } }, ingress: [{}] }"),
                policy("not-marked", notLabelled.formatted("tasuki.dev/quarantine")),
                policy("no-app", notLabelled.formatted("app"))))
        .isEqualTo(new Output(List.of(), List.of("dns", "no-app"), List.of()));
  }
}

package dev.tasuki.activities.script.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.runner.JobRunner;
import dev.tasuki.configuration.runner.RunnerIdentity;
import dev.tasuki.configuration.runner.RunnerWorkload;
import dev.tasuki.values.json.Json;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IdlePodTest {
  private static final String TEMPLATE =
      """
      metadata:
        labels: { app: db, sidecar.istio.io/inject: "true" }
        annotations:
          vault.hashicorp.com/role: db
          container.apparmor.security.beta.kubernetes.io/consumer: runtime/default
      spec:
        serviceAccountName: db
        restartPolicy: Always
        subdomain: db
        affinity:
          nodeAffinity: {}
          podAntiAffinity: {}
        volumes: [{ name: settings, configMap: { name: db } }, { name: spool, persistentVolumeClaim: { claimName: spool } }]
        initContainers: [{ name: migrate }, { name: mesh, restartPolicy: Always }]
        containers:
          - { name: consumer, volumeMounts: [{ name: spool, mountPath: /spool }] }
          - { name: proxy, ports: [{ containerPort: 1, hostPort: 1 }], readinessProbe: {}, livenessProbe: {} }
          - name: app
            args: [serve]
            env: [{ name: MODE, value: production }]
            resources: { requests: { cpu: "2" }, limits: { memory: 4Gi } }
            startupProbe: {}
            readinessProbe: {}
            livenessProbe: {}
            lifecycle: {}
            volumeMounts: [{ name: settings, mountPath: /settings }, { name: of-replica, mountPath: /data }]
      """;

  private final PodTemplateSpec copy = copy(TEMPLATE);

  private static PodTemplateSpec copy(String yaml) {
    var source =
        new JobRunner.FromTemplate(
            new RunnerWorkload("shop", "StatefulSet", "db", List.of()), List.of("mesh", "proxy"));
    return IdlePod.of(
        new JobRunner(
            "shop",
            source,
            Optional.empty(),
            Optional.of(64L),
            new TreeMap<>(Map.of("role", "console"))),
        new KubernetesSerialization().unmarshal(yaml, PodTemplateSpec.class),
        "app",
        source.keep());
  }

  @Test
  void onlyAnImageWithADigestCoversFilesAndNoneThatAVolumeMayHold() {
    List<String> paths =
        List.of(
            "/app/x.sh",
            "/settings-old/x.sh",
            "/settings/x.sh",
            "/app/../settings/x.sh",
            "/set*/x.sh",
            "/",
            "x.sh");
    Container main = copy.getSpec().getContainers().getFirst();
    main.setImage("shop@sha256:abc");
    assertThat(new ImageFiles(copy.getSpec()).among(paths.subList(0, 5)))
        .containsOnlyKeys("/app/x.sh", "/settings-old/x.sh")
        .containsValue("image sha256:abc");
    assertThat(new ImageFiles(copy.getSpec()).among(paths.subList(5, 7))).isEmpty();
    main.setImage("shop:latest");
    assertThat(new ImageFiles(copy.getSpec()).among(paths)).isEmpty();
  }

  @Test
  void aCopyIsNoReplica() {
    assertThat(copy.getMetadata().getLabels())
        .doesNotContainKey("app")
        .containsKeys("role", "sidecar.istio.io/inject");
    assertThat(copy.getSpec().getRestartPolicy()).isEqualTo("Never");
    assertThat(Json.write(copy))
        .doesNotContain("subdomain", "podAntiAffinity", "hostPort", "of-replica", "livenessProbe")
        .contains("nodeAffinity", "vault.hashicorp.com/role");
  }

  @Test
  void theScriptsContainerHasTheApplicationsSettingsButDoesNotRunIt() {
    assertThat(Json.write(copy.getSpec().getContainers().getFirst()))
        .contains("production", "/settings", "\"cpu\":\"2\"", "64Mi")
        .doesNotContain("serve", "Probe", "lifecycle", "4Gi");
    assertThat(copy.getSpec().getServiceAccountName()).isEqualTo("db");
  }

  @Test
  void onlyTheContainersToKeepRemain() {
    assertThat(Json.write(copy))
        .contains("mesh", "proxy", "readinessProbe")
        .doesNotContain("migrate", "consumer", "spool");
  }

  @Test
  void aRestartOfTheWorkloadDoesNotChangeWhatWasApproved() {
    assertThat(
            copy(
                TEMPLATE.replace(
                    "annotations:", "annotations:\n    kubectl.kubernetes.io/restartedAt: now")))
        .isEqualTo(copy);
    assertThat(copy(TEMPLATE.replace("production", "staging"))).isNotEqualTo(copy);
  }

  @Test
  void theVolumesOfAnImageGetAGroupOnlyIfTheRunnerNamesOne() {
    assertThat(
            Stream.of(Optional.of(2000L), Optional.<Long>empty())
                .map(group -> {
                  var source = new JobRunner.FromImage("tools", List.of(), Optional.empty(), group);
                  JobRunner runner =
                      new JobRunner(
                          "ops", source, Optional.empty(), Optional.empty(), new TreeMap<>());
                  return IdlePod.of(
                          runner,
                          source,
                          new RunnerIdentity(
                              "admin",
                              false,
                              false,
                              List.of(),
                              Optional.empty(),
                              Optional.empty(),
                              Optional.empty()))
                      .getSpec()
                      .getSecurityContext()
                      .getFsGroup();
                }))
        .containsExactly(2000L, null);
  }
}

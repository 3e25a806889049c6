package dev.tasuki.activities.tests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.kubernetes.SetField;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.catalogue.kubernetes.diagnosis.Fix;
import dev.tasuki.catalogue.kubernetes.diagnosis.Unread;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code kubernetes.diagnose}, with its own rights, on a real API server. */
class DiagnoseIT {
  @RegisterExtension private final Shop shop = Shop.withNodes(1);

  @Test
  void theLimitThatIsProposedForAQuotaGetsThePodsAdmitted() {
    HandlersOnCluster reading = shop.onCluster().hirePair(Diagnose.CONTRACT);
    Diagnose.Input api =
        new Diagnose.Input(shop.namespace(), "Deployment/api", Duration.ofHours(2));
    shop.create(
        """
        apiVersion: v1
        kind: ResourceQuota
        metadata: { name: compute }
        spec: { hard: { limits.cpu: 50m, limits.memory: 1Gi } }
        """);
    var quota = shop.client().resourceQuotas().inNamespace(shop.namespace()).withName("compute");
    shop.await(() -> quota.get().getStatus().getUsed().size() == 2);
    shop.create(
        """
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: api }
        spec:
          replicas: 2
          selector: { matchLabels: { app: api } }
          template:
            metadata: { labels: { app: api } }
            spec:
              nodeName: %s
              containers: [{ name: api, image: api, resources: { requests: { cpu: 10m, memory: 64Mi } } }]
        """
            .formatted(shop.node(1)));
    shop.await(
        () -> reading.output(Diagnose.CONTRACT, api).finding().english().contains("must specify"));
    Fix fix = reading.output(Diagnose.CONTRACT, api).causes().getFirst().fix();
    assertThat(fix.object()).isEqualTo("Deployment/api");

    var _ =
        shop.onCluster()
            .handlersOf(
                List.of(new Permission.Rbac("apps", "deployments", List.of("get", "patch"))))
            .act(
                SetField.CONTRACT,
                new SetField.Input(
                    "Deployment", shop.namespace(), "api", fix.field(), fix.before(), fix.after()));

    shop.await(() -> shop.deployed("api").isReady());
    shop.await(() -> reading.output(Diagnose.CONTRACT, api).causes().isEmpty());
  }

  @Test
  void itsOwnRightsAreEnoughToBlameAReleaseEvenIfTheAlertedPodIsGone() {
    HandlersOnCluster handlers = shop.onCluster().hirePair(Diagnose.CONTRACT);
    Function<String, Diagnose.Output> read =
        of ->
            handlers.output(
                Diagnose.CONTRACT, new Diagnose.Input(shop.namespace(), of, Duration.ofHours(2)));
    shop.deployment("api", 2);
    shop.await(() -> read.apply("Deployment/api").available() == 2);
    assertThat(read.apply("Deployment/api").causes()).isEmpty();

    shop.edit(
        shop.deployed("api"),
        it ->
            it.getSpec()
                .getTemplate()
                .getMetadata()
                .setAnnotations(Map.of("tasuki.dev/crashes", "always")));
    shop.await(() ->
        read.apply("Deployment/api").causes().stream()
            .anyMatch(cause -> cause.kind() == CauseKind.RELEASE));
    Diagnose.Output found = read.apply("Pod/api-7c9d8b6f5d-x2x4z");

    assertThat(found.workload()).isEqualTo("Deployment/api");
    assertThat(found.causes().getFirst().fix().toRevision()).isEqualTo(1);
    assertThat(found.unread()).noneMatch(one -> one.why() == Unread.Why.DENIED);
  }
}

package dev.tasuki.activities.tests.kubernetes;

import static dev.tasuki.activities.tests.kubernetes.LostWorker.assertLost;
import static dev.tasuki.activities.tests.kubernetes.Refusals.assertStale;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.catalogue.kubernetes.QuarantinePods;
import dev.tasuki.catalogue.kubernetes.ReleasePods;
import dev.tasuki.protocol.activity.Look;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Pods that are cut off from the network and let out again, with no right beyond their contracts.
 */
class QuarantineHandlersIT {
  private static final String INCIDENT = "INC-7";

  @RegisterExtension private final Shop shop = Shop.withNodes(1);
  private final ClusterHandlers onCluster = shop.onCluster();

  private QuarantinePods.Input cutOff(String... pods) {
    return new QuarantinePods.Input(shop.namespace(), List.of(pods), INCIDENT);
  }

  @Test
  void aPodInQuarantineIsNobodysUntilItIsLetOut() {
    shop.deployment("api", 1);
    shop.awaitRunning(1);
    String suspect = shop.pods().getFirst().getMetadata().getName();
    Map<String, String> labels = shop.pods().getFirst().getMetadata().getLabels();
    HandlersOnCluster handlers =
        onCluster.handlersOf(QuarantinePods.CONTRACT, ReleasePods.CONTRACT);
    Look look = handlers.look(QuarantinePods.CONTRACT, cutOff(suspect));
    assertThat(look.effects()).anyMatch(line -> line.contains("ReplicaSet/api"));
    assertThat(shop.pod(suspect).get().getMetadata().getLabels()).isEqualTo(labels);
    RealAttempt first = RealAttempt.approved(look.facts());

    assertLost(() -> handlers.act(QuarantinePods.CONTRACT, cutOff(suspect), first.lostAfter(1)));
    assertThat(shop.pod(suspect).get().getMetadata().getLabels())
        .as("the policy comes first")
        .isEqualTo(labels);
    QuarantinePods.Output output =
        handlers.output(QuarantinePods.CONTRACT, cutOff(suspect), first.again());

    assertThat(output.changed()).isTrue();
    assertThat(output.pods()).singleElement().matches(held -> held.labels().equals(labels));
    assertThat(shop.pod(suspect).get().getMetadata().getLabels())
        .isEqualTo(Map.of(QuarantinePods.LABEL, INCIDENT));
    var policies = shop.client().network().v1().networkPolicies().inNamespace(shop.namespace());
    assertThat(policies.withName("tasuki-quarantine-inc-7").get().getSpec().getPolicyTypes())
        .containsExactly("Ingress", "Egress");
    shop.await(() -> shop.pods().stream().filter(Shop::runs).count() == 2);
    assertThat(shop.pod(suspect).get().getMetadata().getOwnerReferences())
        .as("its controller has let it go")
        .isNullOrEmpty();
    assertThat(
            handlers
                .output(QuarantinePods.CONTRACT, cutOff(suspect), first.again())
                .pods()
                .getFirst()
                .labels())
        .as("still known when it is repeated")
        .isEqualTo(labels);
    assertThatThrownBy(() ->
            handlers.act(
                QuarantinePods.CONTRACT,
                new QuarantinePods.Input(shop.namespace(), List.of(suspect), "INC-8")))
        .hasMessageContaining("is in the quarantine of \"INC-7\" already");

    ReleasePods.Output released =
        handlers.output(
            ReleasePods.CONTRACT,
            new ReleasePods.Input(shop.namespace(), List.of(suspect), INCIDENT));

    assertThat(released.released()).containsExactly(suspect);
    assertThat(released.policyGone()).isTrue();
    assertThat(policies.list().getItems()).isEmpty();
  }

  @Test
  void aPolicyThatLeavesQuarantinedPodsConnectedIsShownFirst() {
    shop.barePod("suspect", 1, "", "");
    shop.awaitRunning(1);
    HandlersOnCluster handlers = onCluster.handlersOf(QuarantinePods.CONTRACT);
    // Denies: it lets nothing through that the quarantine stops.
    policy("deny-all", "podSelector: {}, policyTypes: [ Ingress, Egress ]");
    policy("of-the-app", "podSelector: { matchLabels: { app: api } }, ingress: [ {} ]");
    assertThat(handlers.look(QuarantinePods.CONTRACT, cutOff("suspect")).effects())
        .noneMatch(line -> line.contains("STAY CONNECTED"));

    policy("allow-dns", "podSelector: {}, egress: [ { ports: [ { port: 53, protocol: UDP } ] } ]");
    policy(
        "same-namespace",
        "podSelector: { matchExpressions: [ { key: app, operator: NotIn, values: [ db ] } ] },"
            + " ingress: [ { from: [ { podSelector: {} } ] } ]");

    assertThat(handlers.look(QuarantinePods.CONTRACT, cutOff("suspect")).effects().getFirst())
        .contains("STAY CONNECTED by 2", "allow-dns, same-namespace");
  }

  private void policy(String name, String spec) {
    shop.create(
        """
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: { name: %s }
        spec: { %s }
        """
            .formatted(name, spec));
  }

  @Test
  void anotherPodOfThatNameVoidsTheApprovalOfAQuarantine() {
    shop.barePod("suspect", 1, "", "");
    shop.awaitRunning(1);
    HandlersOnCluster handlers =
        onCluster.handlersOf(QuarantinePods.CONTRACT, ReleasePods.CONTRACT);
    Look look = handlers.look(QuarantinePods.CONTRACT, cutOff("suspect"));
    Look release =
        handlers.look(
            ReleasePods.CONTRACT,
            new ReleasePods.Input(shop.namespace(), List.of("suspect"), INCIDENT));
    shop.pod("suspect").delete();
    shop.await(() -> shop.pod("suspect").get() == null);
    shop.barePod("suspect", 1, "", "");

    assertStale(() ->
        handlers.act(
            QuarantinePods.CONTRACT, cutOff("suspect"), RealAttempt.approved(look.facts())));
    assertStale(() ->
        handlers.act(
            ReleasePods.CONTRACT,
            new ReleasePods.Input(shop.namespace(), List.of("suspect"), INCIDENT),
            RealAttempt.approved(release.facts())));
    assertThat(shop.pod("suspect").get().getMetadata().getLabels())
        .doesNotContainKey(QuarantinePods.LABEL);
    assertThatThrownBy(() -> handlers.look(QuarantinePods.CONTRACT, cutOff("../nodes/n1")))
        .hasMessageContaining("which is no name of a pod");
  }
}

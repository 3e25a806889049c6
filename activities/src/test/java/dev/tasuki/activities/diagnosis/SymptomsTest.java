package dev.tasuki.activities.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.kubernetes.access.Recordings;
import dev.tasuki.activities.kubernetes.view.FlatObjects;
import dev.tasuki.catalogue.kubernetes.Kind;
import dev.tasuki.catalogue.kubernetes.diagnosis.FindSymptoms;
import dev.tasuki.catalogue.kubernetes.diagnosis.FindSymptoms.Output;
import dev.tasuki.catalogue.kubernetes.diagnosis.FindSymptoms.Symptom;
import dev.tasuki.catalogue.kubernetes.object.FlatClaim;
import dev.tasuki.catalogue.kubernetes.object.FlatNode;
import dev.tasuki.catalogue.kubernetes.object.FlatPod;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class SymptomsTest {
  private static final String READY = "{ conditions: [{ type: Ready, status: 'True' }] }";

  /** It only converts objects, and sends nothing. */
  @AutoClose
  private static final KubernetesClient CLIENT =
      new KubernetesClientBuilder()
          .withConfig(new ConfigBuilder().withAutoConfigure(false).build())
          .build();

  private static Object flat(Kind kind, String yaml) {
    ObjectNode object = CLIENT.getKubernetesSerialization().unmarshal(yaml, ObjectNode.class);
    return FlatObjects.of(CLIENT, kind, object, _ -> false);
  }

  private static FlatPod pod(String name, String node, String status) {
    return (FlatPod)
        flat(
            Kind.POD,
            "metadata: { namespace: shop, name: %s }\nspec: { nodeName: '%s' }\nstatus: %s"
                .formatted(name, node, status));
  }

  private static FlatPod recorded(String name, String status) {
    return pod(name, "n1", Recordings.status("pod/" + status).toString());
  }

  private static FlatPod failed(String kind, String owner, String created) {
    return (FlatPod)
        flat(
            Kind.POD,
            """
            metadata:
              namespace: shop
              name: %2$s-x
              creationTimestamp: '%3$s'
              ownerReferences: [{ kind: %1$s, name: %2$s, controller: true }]
            status: { phase: Failed }
            """
                .formatted(kind, owner, created));
  }

  @Test
  void aNodeThatDoesNotSayThatItIsReadyIsNotReady() {
    List<FlatNode> nodes =
        List.of(
            (FlatNode) flat(Kind.NODE, "metadata: { name: n1 }\nstatus: " + READY),
            (FlatNode)
                flat(
                    Kind.NODE,
                    "metadata: { name: n2 }\nstatus: " + READY.replace("True", "Unknown")),
            (FlatNode) flat(Kind.NODE, "metadata: { name: n3 }"));

    assertThat(Symptoms.ofNodes(nodes))
        .isEqualTo(
            new Output(
                3,
                List.of(
                    new Symptom(
                        FindSymptoms.Kind.NODE_NOT_READY, 2, "", "n2", "Node NotReady 2/3 (n2)"))));
    assertThat(Symptoms.ofNodes(nodes.subList(0, 1))).isEqualTo(new Output(1, List.of()));
  }

  @Test
  void podsAreCountedBySymptomAndOneThatHasANodeIsNotUnscheduled() {
    Output found =
        Symptoms.ofPods(
            List.of(
                pod("fine", "n1", READY),
                recorded("web-1", "crash-loop"),
                recorded("web-2", "crash-loop-exited"),
                recorded("web-3", "init-crash-loop"),
                recorded("api-1", "image-pull-error"),
                recorded("api-2", "image-pull-back-off"),
                pod("mail-1", "", "{ phase: Pending }")));

    assertThat(found.symptoms())
        .containsExactly(
            new Symptom(
                FindSymptoms.Kind.CRASH_LOOP,
                3,
                "shop",
                "web-1",
                "Pod CrashLoopBackOff 3 (shop/web-1)"),
            new Symptom(
                FindSymptoms.Kind.IMAGE_PULL,
                2,
                "shop",
                "api-1",
                "Pod ImagePullBackOff 2 (shop/api-1)"),
            new Symptom(FindSymptoms.Kind.UNSCHEDULED, 1, "shop", "mail-1", "Pod Pending 1"));
  }

  @Test
  void aCrashLoopAfterAKillIsOutOfMemory() {
    assertThat(Symptoms.ofPods(List.of(recorded("web-1", "oom-killed"))).symptoms())
        .extracting(Symptom::kind)
        .containsExactly(FindSymptoms.Kind.OUT_OF_MEMORY);
  }

  @Test
  void dnsComesBeforeTheNetworkPluginAndThatBeforeKubeProxy() {
    FlatPod plugin = pod("aws-node-a", "n1", "{}");
    FlatPod dns = pod("coredns-a", "n1", "{}");
    FlatPod proxy = pod("kube-proxy-a", "n1", "{}");

    assertThat(Symptoms.ofNetwork(List.of(plugin, dns, proxy)).symptoms())
        .containsExactly(
            new Symptom(FindSymptoms.Kind.DNS_DOWN, 3, "shop", "coredns-a", "DNS/CNI NotReady 3"));
    assertThat(Symptoms.ofNetwork(List.of(plugin, pod("coredns-a", "n1", READY), proxy)).symptoms())
        .extracting(Symptom::kind)
        .containsExactly(FindSymptoms.Kind.CNI_DOWN);
    assertThat(Symptoms.ofNetwork(List.of(proxy)).symptoms())
        .extracting(Symptom::kind)
        .containsExactly(FindSymptoms.Kind.KUBE_PROXY_DOWN);
  }

  @Test
  void aBoundClaimIsNoSymptom() {
    String claim = "metadata: { namespace: shop, name: %s }\nstatus: { phase: %s }";
    List<FlatClaim> claims =
        List.of(
            (FlatClaim) flat(Kind.PERSISTENT_VOLUME_CLAIM, claim.formatted("cache", "Bound")),
            (FlatClaim) flat(Kind.PERSISTENT_VOLUME_CLAIM, claim.formatted("data", "Pending")));

    assertThat(Symptoms.ofClaims(claims).symptoms())
        .containsExactly(
            new Symptom(FindSymptoms.Kind.CLAIM_UNBOUND, 1, "shop", "data", "PVC Pending 1"));
  }

  @Test
  void onlyAJobOfTheLastDayCounts() {
    List<FlatPod> pods =
        List.of(
            failed("Job", "archive", "2026-11-21T08:00:00Z"),
            failed("Workflow", "batch", "2026-11-22T08:00:00Z"),
            failed("Job", "bill", "2026-11-22T08:00:00Z"));

    assertThat(Symptoms.ofJobs(pods, Instant.parse("2026-11-22T09:00:00Z")).symptoms())
        .containsExactly(
            new Symptom(
                FindSymptoms.Kind.JOB_FAILED, 1, "shop", "bill", "Pod Failed 1 (shop/Job/bill)"));
  }
}

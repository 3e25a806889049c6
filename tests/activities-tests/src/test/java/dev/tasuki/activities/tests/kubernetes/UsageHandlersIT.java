package dev.tasuki.activities.tests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.kubernetes.traffic.TracePodPath;
import dev.tasuki.catalogue.kubernetes.usage.FindImageUsers;
import dev.tasuki.catalogue.kubernetes.usage.FindOutdatedNodes;
import dev.tasuki.catalogue.kubernetes.usage.FindUsers;
import dev.tasuki.catalogue.kubernetes.usage.FindVariable;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The reads that find the users of something, each with only the rights that its contract names.
 */
class UsageHandlersIT {
  @RegisterExtension private final Shop shop = Shop.withNodes(1);

  private <I extends Record, O> O read(ActionContract<I, O> contract, I input) {
    return shop.onCluster().handlersOf(contract).output(contract, input);
  }

  private void deploy(String name, int replicas, String container, String spec) {
    shop.create(
        """
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: %1$s }
        spec:
          replicas: %2$d
          selector: { matchLabels: { app: %1$s } }
          template:
            metadata: { labels: { app: %1$s } }
            spec: { nodeName: %3$s, containers: [{ name: app, %4$s }], %5$s }
        """
            .formatted(name, replicas, shop.node(1), container, spec));
  }

  private void cronJob(String container) {
    shop.create(
        """
        apiVersion: batch/v1
        kind: CronJob
        metadata: { name: report }
        spec: { schedule: "@yearly", suspend: true, jobTemplate: { spec: { template: { spec: { restartPolicy: Never, containers: [{ name: app, %s }] } } } } }
        """
            .formatted(container));
  }

  private void create(String apiVersion, String kind, String name, String rest) {
    shop.create(
        "apiVersion: %s\nkind: %s\nmetadata: { name: %s }\n%s"
            .formatted(apiVersion, kind, name, rest));
  }

  @Test
  void aSecretIsUsedAsAVariableOrAFileButNotByAPull() {
    deploy(
        "by-key",
        1,
        "image: a, env: [{ name: A, valueFrom: { secretKeyRef: { name: db, key: a } } }]",
        "");
    deploy(
        "by-file",
        1,
        "image: a",
        "volumes: [{ name: v, projected: { sources: [{ secret: { name: db } }] } }]");
    deploy(
        "other",
        1,
        "image: a, envFrom: [{ secretRef: { name: db2 } }, { configMapRef: { name: db } }]",
        "imagePullSecrets: [{ name: db }]");
    create(
        "v1",
        "Pod",
        "alone",
        "spec: { containers: [{ name: a, image: a }], initContainers: [{ name: b, image: a, envFrom: [{ secretRef: { name: db } }] }] }");
    shop.await(() -> shop.pods().size() == 4);

    assertThat(read(FindUsers.CONTRACT, new FindUsers.Input(shop.namespace(), "Secret/db")))
        .isEqualTo(
            new FindUsers.Output(
                List.of("Deployment/by-file", "Deployment/by-key"), List.of("Pod/alone")));
  }

  @Test
  void theLastDefinitionOfAVariableCounts() {
    create("v1", "ConfigMap", "names", "data: { TABLE: orders }");
    String all = "image: a, envFrom: [{ prefix: DB_, configMapRef: { name: names } }]";
    String own =
        "image: a, env: [{ name: SERVICE, value: orders }, { name: DB_TABLE, value: orders }]";
    deploy("api", 1, all, "");
    deploy("idle", 0, own, "");
    deploy("overridden", 1, all + ", env: [{ name: DB_TABLE, value: archive }]", "");
    deploy(
        "hidden",
        1,
        "image: a, env: [{ name: DB_TABLE, valueFrom: { secretKeyRef: { name: db, key: a } } }]",
        "");
    cronJob(own);

    var found =
        read(FindVariable.CONTRACT, new FindVariable.Input(shop.namespace(), "DB_TABLE", "orders"));

    assertThat(found.places())
        .containsExactly(
            new FindVariable.Place("ConfigMap/names", "/data/TABLE"),
            new FindVariable.Place(
                "Deployment/idle", "/spec/template/spec/containers/0/env/1/value"));
    assertThat(found.workloads()).containsExactly("Deployment/api");
    assertThat(found.others()).containsExactly("CronJob/report", "Deployment/hidden");
  }

  @Test
  void anImageIsAlsoFoundWhereItHasNotStarted() {
    deploy(
        "idle",
        0,
        "image: b",
        "initContainers: [{ name: first, image: 'ecr.example/shop/api:1' }]");
    deploy("mirrored", 0, "image: 'mirror.example/hub/shop/api:1'", "");
    deploy("newer", 0, "image: 'ecr.example/shop/api:10'", "");
    cronJob("image: 'ecr.example/shop/api:1'");

    var found =
        read(FindImageUsers.CONTRACT, new FindImageUsers.Input("shop/api:1", shop.namespace(), ""));

    assertThat(found.uses())
        .extracting(use -> use.workload() + " " + use.field())
        .containsExactly(
            "CronJob/report ", "Deployment/idle /spec/template/spec/initContainers/0/image");
    assertThat(found.uncertain()).containsExactly(shop.namespace() + "/Deployment/mirrored");
  }

  @Test
  void onlyAnOldNodeOfFargateOrKarpenterIsOutdated() {
    deploy("api", 1, "image: a", "");
    shop.awaitRunning(1);
    var node = shop.client().nodes().withName(shop.node(1));
    shop.editStatus(
        node, it -> it.getStatus().getNodeInfo().setKubeletVersion("v1.33.4-eks-99d6cc0"));
    var api = new FindOutdatedNodes.OnFargate(shop.namespace(), "Deployment/api");
    var next = new FindOutdatedNodes.Input("1.34");
    assertThat(read(FindOutdatedNodes.CONTRACT, next).fargate()).doesNotContain(api);

    shop.edit(node, it -> it.getMetadata().getLabels().put("karpenter.sh/nodepool", "general"));
    assertThat(read(FindOutdatedNodes.CONTRACT, next).pinned()).contains(shop.node(1));

    shop.edit(
        node, it -> it.getMetadata().getLabels().put("eks.amazonaws.com/compute-type", "fargate"));
    assertThat(read(FindOutdatedNodes.CONTRACT, next).fargate()).contains(api);
    assertThat(read(FindOutdatedNodes.CONTRACT, new FindOutdatedNodes.Input("1.33")).fargate())
        .doesNotContain(api);
  }

  @Test
  void aPolicyIsJudgedByThePortOfThePod() {
    deploy("api", 1, "image: a, ports: [{ name: http, containerPort: 8080 }]", "");
    deploy("web", 1, "image: a", "");
    create(
        "v1",
        "Service",
        "api",
        "spec: { selector: { app: api }, ports: [{ port: 80, targetPort: http }] }");
    create(
        "networking.k8s.io/v1",
        "NetworkPolicy",
        "wrong-port",
        "spec: { podSelector: {}, ingress: [{ ports: [{ port: 80 }] }] }");
    shop.awaitRunning(2);

    var blocked = trace("Deployment/web", "api." + shop.namespace() + ".svc.cluster.local:80");
    assertThat(blocked.cause().english())
        .isEqualTo(
            "NetworkPolicy/wrong-port blocks ingress to Deployment/api on port 8080 from Deployment/web.");
    assertThat(blocked.change().english()).contains("was last written");
    assertThat(blocked.testable()).isFalse();
    assertThat(trace("Deployment/web", "api:81").cause().english()).contains("no TCP port 81");
    assertThat(trace("Deployment/web", "db.example.com:80").cause().english())
        .contains("no NetworkPolicy was checked");
    assertThat(trace("Deployment/wbe", "api:80").cause().english()).contains("no running pod");

    create(
        "networking.k8s.io/v1",
        "NetworkPolicy",
        "right-port",
        "spec: { podSelector: {}, ingress: [{ ports: [{ port: http }] }] }");
    assertThat(trace("Deployment/web", "api:80").policy()).isEmpty();
  }

  private TracePodPath.Output trace(String from, String to) {
    return read(TracePodPath.CONTRACT, new TracePodPath.Input(shop.namespace(), from, to));
  }
}

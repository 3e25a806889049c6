package dev.tasuki.activities.tests.kubernetes;

import static dev.tasuki.activities.tests.kubernetes.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.kubernetes.GetObject;
import dev.tasuki.catalogue.kubernetes.Kind;
import dev.tasuki.catalogue.kubernetes.ListObjects;
import dev.tasuki.catalogue.kubernetes.object.KubernetesObject;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code kubernetes.list}, of whatever a control plane has by itself and a shop brings. */
class ReadHandlersIT {
  @RegisterExtension private final Shop shop = Shop.withNodes(1);
  private final ClusterHandlers onCluster = shop.onCluster();

  @Test
  void everyKindIsListedAndWhatIsThereIsFound() {
    HandlersOnCluster handlers =
        onCluster.handlersOf(List.of(new Permission.Rbac("*", "*", List.of("list"))));
    shop.deployment("web", 3);
    shop.budget("web", 2);
    shop.awaitRunning(3);

    for (Kind kind : Kind.values()) {
      List<KubernetesObject> items =
          handlers
              .output(
                  ListObjects.CONTRACT,
                  new ListObjects.Input(kind.word(), "", in(kind), "", "", List.of()))
              .items();
      assertThat(items).as(kind.word()).allMatch(item -> !item.name().isEmpty());
      if (List.of(Kind.NODE, Kind.POD, Kind.DEPLOYMENT, Kind.REPLICA_SET, Kind.EVENT, Kind.LEASE)
          .contains(kind)) {
        assertThat(items).as(kind.word()).isNotEmpty();
      }
    }
    assertThat(
            handlers
                .output(
                    ListObjects.CONTRACT,
                    new ListObjects.Input(
                        "Pod",
                        "",
                        shop.namespace(),
                        "app=web",
                        "spec.nodeName=" + shop.node(1),
                        List.of("app")))
                .items())
        .hasSize(3);
  }

  @Test
  void aBuiltInKindIsReadByItsNameAndASecretStaysHidden() {
    HandlersOnCluster handlers = onCluster.adminHandlers();
    shop.create(
        "apiVersion: v1\nkind: Secret\nmetadata: { name: plain }\nstringData: { note: planted }");

    assertThat(
            Json.write(
                handlers.output(
                    GetObject.CONTRACT,
                    new GetObject.Input("Secret", "", shop.namespace(), "plain"))))
        .contains("plain")
        .doesNotContain("planted", "cGxhbnRlZA");
    assertThat(
            handlers
                .output(
                    ListObjects.CONTRACT,
                    new ListObjects.Input("PriorityClass", "", "", "", "", List.of()))
                .items())
        .extracting(KubernetesObject::name)
        .contains("system-node-critical");
  }

  @Test
  void aListOfSeveralPagesIsWholeAndOneThatIsLongerThanItMayBeIsNone() {
    HandlersOnCluster handlers = onCluster.adminHandlers();
    for (int i = 0; i < 510; i++) {
      shop.create(
          """
          apiVersion: v1
          kind: ConfigMap
          metadata: { name: map-%03d, labels: { many: "yes" } }
          """
              .formatted(i));
    }

    assertThat(many(handlers, 510)).extracting(KubernetesObject::name).doesNotHaveDuplicates();
    assertThat(many(handlers, 510)).hasSize(510);
    assertRefused(
        RunbookError.TARGET_INVALID, () -> many(handlers, 509), "there are more than 509 objects");
  }

  private List<KubernetesObject> many(HandlersOnCluster handlers, long limit) {
    return handlers
        .output(
            ListObjects.CONTRACT,
            new ListObjects.Input(
                "ConfigMap", "v1", shop.namespace(), "many=yes", "", List.of(), limit))
        .items();
  }

  /** Other tests may have left more than one list takes. */
  private String in(Kind kind) {
    if (!kind.namespaced()) {
      return "";
    }
    return kind == Kind.LEASE ? "kube-node-lease" : shop.namespace();
  }
}

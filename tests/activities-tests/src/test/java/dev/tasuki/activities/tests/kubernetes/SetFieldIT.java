package dev.tasuki.activities.tests.kubernetes;

import static dev.tasuki.activities.tests.kubernetes.Refusals.assertRefused;
import static dev.tasuki.activities.tests.kubernetes.Refusals.assertStale;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.kubernetes.SetField;
import dev.tasuki.catalogue.kubernetes.node.CordonNode;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.ServiceResource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code kubernetes.set-field} on a real API server. */
class SetFieldIT {
  private static final String SERVICE =
      """
      apiVersion: v1
      kind: Service
      metadata: { name: api }
      spec:
        selector: { part-of: shop }
        internalTrafficPolicy: Local
        ports: [ { name: http, port: 80, targetPort: 8088 }, { name: admin, port: 81 } ]
      """;

  @RegisterExtension private final Shop shop = Shop.withNodes(1);
  private HandlersOnCluster handlers;

  @BeforeEach
  void open() {
    handlers =
        shop.onCluster()
            .handlersOf(List.of(new Permission.Rbac("", "services", List.of("get", "patch"))));
    shop.create(SERVICE);
  }

  private SetField.Input input(String field, String from, String to) {
    return new SetField.Input("Service", shop.namespace(), "api", field, from, to);
  }

  private boolean set(String field, String from, String to) {
    return handlers.act(SetField.CONTRACT, input(field, from, to), RealAttempt.ungated()).changed();
  }

  private ServiceResource<Service> service() {
    return shop.client().services().inNamespace(shop.namespace()).withName("api");
  }

  private ServiceSpec spec() {
    return service().get().getSpec();
  }

  @Test
  void aMapIsReplacedWholeAndAFieldOfAListAloneAndTheSwappedValuesUndoIt() {
    ServiceSpec before = spec();

    assertThat(set("/spec/selector", "{\"part-of\":\"shop\"}", "{\"app\":\"api\"}")).isTrue();
    assertThat(set("/spec/ports/0/targetPort", "8088", "8080")).isTrue();
    assertThat(set("/spec/ports/0/targetPort", "8088", "8080")).isFalse();
    assertThat(set("/metadata/labels/a.dev~1b", "", "\"c\"")).isTrue();

    assertThat(spec().getSelector()).isEqualTo(Map.of("app", "api"));
    assertThat(spec().getPorts())
        .extracting(port -> port.getTargetPort().getIntVal())
        .containsExactly(8080, 81);
    assertThat(service().get().getMetadata().getLabels()).isEqualTo(Map.of("a.dev/b", "c"));
    set("/spec/selector", "{\"app\":\"api\"}", "{\"part-of\":\"shop\"}");
    set("/spec/ports/0/targetPort", "8080", "8088");
    set("/metadata/labels/a.dev~1b", "\"c\"", "");
    assertThat(spec()).isEqualTo(before);
    assertThat(service().get().getMetadata().getLabels()).isEmpty();
  }

  @Test
  void aRemovedFieldThatGotItsDefaultCanBePutBack() {
    set("/spec/internalTrafficPolicy", "\"Local\"", "");
    assertThat(spec().getInternalTrafficPolicy()).isEqualTo("Cluster");

    set("/spec/internalTrafficPolicy", "", "\"Local\"");
    assertThat(spec().getInternalTrafficPolicy()).isEqualTo("Local");
  }

  @Test
  void anotherValueAMissingItemAndTextThatIsNoJsonChangeNothing() {
    ServiceSpec before = spec();

    assertRefused(
        RunbookError.TARGET_CONFLICT,
        () -> set("/spec/ports/0/targetPort", "9000", "8080"),
        "no longer has the expected value");
    assertRefused(
        RunbookError.TARGET_CONFLICT, () -> set("/spec/ports/2/port", "", "82"), "no such place");
    assertRefused(
        RunbookError.INPUT_INVALID,
        () -> set("/spec/internalTrafficPolicy", "\"Local\"", "Cluster"),
        "is not JSON");
    assertThat(spec()).isEqualTo(before);
  }

  @Test
  void anotherObjectOfTheSameNameVoidsTheApproval() {
    SetField.Input port = input("/spec/ports/0/targetPort", "8088", "8080");
    RealAttempt approved = RealAttempt.approved(handlers.look(SetField.CONTRACT, port).facts());
    service().delete();
    shop.create(SERVICE);

    assertStale(() -> handlers.act(SetField.CONTRACT, port, approved), "uid: ");
  }

  private static final String OTHER_RUN = "compromised-node-isolate:prod:1 first-run";

  private void setOnNode(String field, String from, String to) {
    var _ =
        shop.onCluster()
            .handlersOf(List.of(new Permission.Rbac("", "nodes", List.of("get", "patch"))))
            .act(SetField.CONTRACT, new SetField.Input("Node", "", shop.node(1), field, from, to));
  }

  @Test
  void theCordonOfAnotherRunIsNotTakenBackButOneOfNoRunIs() {
    Resource<Node> node = shop.client().nodes().withName(shop.node(1));
    shop.edit(
        node,
        it -> {
          it.getSpec().setUnschedulable(true);
          it.getMetadata().getAnnotations().put(CordonNode.OWNER_ANNOTATION, OTHER_RUN);
        });
    String mark = "/metadata/annotations/" + CordonNode.OWNER_ANNOTATION.replace("/", "~1");

    assertRefused(
        RunbookError.TARGET_UNTOUCHABLE,
        () -> setOnNode("/spec/unschedulable", "true", "false"),
        "compromised-node-isolate:prod:1");
    assertRefused(
        RunbookError.TARGET_UNTOUCHABLE,
        () -> setOnNode(mark, Json.write(OTHER_RUN), ""),
        "compromised-node-isolate:prod:1");
    setOnNode("/metadata/labels/team", "", "\"shop\"");
    assertThat(node.get().getSpec().getUnschedulable()).isTrue();

    shop.edit(node, it -> it.getMetadata().getAnnotations().remove(CordonNode.OWNER_ANNOTATION));
    setOnNode("/spec/unschedulable", "true", "false");
    assertThat(node.get().getSpec().getUnschedulable()).isNotEqualTo(true);
  }

  @Test
  void aMaskedValueIsNotWrittenAsIfItWereTheRealOne() {
    assertThatThrownBy(() -> set("/metadata/annotations/dsn", "", "\"redis://:(hidden)@cache\""))
        .hasMessageContaining("would overwrite the real credential");
  }
}

package dev.tasuki.activities.systems.service;

import dev.tasuki.activities.kubernetes.read.ObjectReads;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.util.List;

/** Lists the pods behind a Service. */
final class ServicePods {
  private static final int MOST = 1_000;
  private static final ResourceDefinitionContext POD =
      new ResourceDefinitionContext.Builder()
          .withGroup("")
          .withVersion("v1")
          .withKind("Pod")
          .withPlural("pods")
          .withNamespaced(true)
          .build();

  private ServicePods() {}

  /** A Service without a selector has none. */
  static List<ApiObject> of(KubernetesClient client, ApiObject service) {
    String selector = String.join(",", selector(service));
    return selector.isEmpty()
        ? List.of()
        : new ObjectReads(client)
            .list(
                POD,
                new ObjectReads.Wanted(service.namespace(), "", selector, MOST),
                ApiObject::new);
  }

  /** Each label as {@code NAME=VALUE}. */
  static List<String> selector(ApiObject service) {
    return service
        .at("/spec/selector")
        .propertyStream()
        .map(label -> label.getKey() + "=" + label.getValue().asText())
        .sorted()
        .toList();
  }
}

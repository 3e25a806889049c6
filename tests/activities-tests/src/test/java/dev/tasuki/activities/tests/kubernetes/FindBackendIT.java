package dev.tasuki.activities.tests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.kubernetes.diagnosis.FindBackend;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code kubernetes.backend} on a real API server, with the rights of its contract. */
class FindBackendIT {
  @RegisterExtension private final Shop shop = Shop.withNodes(1);

  @Test
  void aNameAndAPublicHostLeadToTheirServices() {
    HandlersOnCluster handlers = shop.onCluster().hirePair(FindBackend.CONTRACT);
    String namespace = shop.namespace();
    shop.create(
        """
        apiVersion: v1
        kind: Service
        metadata: { name: api }
        spec: { ports: [ { port: 80 } ] }
        """);
    shop.create(
        """
        apiVersion: networking.k8s.io/v1
        kind: Ingress
        metadata: { name: shop }
        spec:
          rules:
            - host: %s.example.com
              http: { paths: [ { path: /api, pathType: Prefix, backend: { service: { name: api, port: { number: 80 } } } } ] }
        """
            .formatted(namespace));

    for (String url :
        List.of("api." + namespace + ":80", "https://" + namespace + ".example.com/api/v1")) {
      assertThat(handlers.output(FindBackend.CONTRACT, new FindBackend.Input(url, "")))
          .isEqualTo(new FindBackend.Output(namespace, "Service/api", List.of()));
    }
  }
}

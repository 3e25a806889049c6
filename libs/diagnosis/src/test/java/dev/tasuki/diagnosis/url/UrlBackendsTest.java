package dev.tasuki.diagnosis.url;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.kubernetes.diagnosis.FindBackend;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.values.json.Json;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

final class UrlBackendsTest {
  private static final String CLUSTER =
      """
      - { kind: Service, metadata: { namespace: shop, name: web }, spec: { clusterIPs: [10.96.0.7, "fd00::7"], ports: [{ port: 80 }] } }
      - { kind: Service, metadata: { namespace: dev, name: web }, spec: { clusterIPs: [10.96.0.8] } }
      - { kind: Service, metadata: { namespace: shop, name: db }, spec: { clusterIP: None, clusterIPs: [None] } }
      - kind: Service
        metadata: { namespace: edge, name: proxy }
        spec: { ports: [{ port: 80 }, { port: 443 }] }
        status: { loadBalancer: { ingress: [{ ip: 203.0.113.5 }] } }
      - kind: Service
        metadata: { namespace: mail, name: smtp, annotations: { external-dns.alpha.kubernetes.io/hostname: "a.example.com, mx.example.com." } }
        spec: { ports: [{ port: 25 }] }
        status: { loadBalancer: { ingress: [{ ip: 203.0.113.5 }] } }
      - kind: Ingress
        metadata: { namespace: shop, name: shop }
        spec:
          rules:
            - host: shop.example.com
              http:
                paths:
                  - { path: /*, pathType: ImplementationSpecific, backend: { service: { name: redirect, port: { name: use-annotation } } } }
                  - { path: /, pathType: Prefix, backend: { service: { name: web } } }
                  - { path: /cart, pathType: Prefix, backend: { service: { name: cart } } }
                  - { path: /cart/pay, pathType: Exact, backend: { service: { name: pay } } }
                  - { path: "/api(/|$)(.*)", pathType: ImplementationSpecific, backend: { service: { name: api } } }
            - { host: "*.example.com", http: { paths: [{ path: /cart/all, pathType: Prefix, backend: { service: { name: tenant } } }] } }
            - { http: { paths: [{ path: /status, pathType: Prefix, backend: { service: { name: status } } }] } }
        status: { loadBalancer: { ingress: [{ ip: 203.0.113.5 }] } }
      - { kind: Gateway, metadata: { namespace: edge, name: public }, spec: { listeners: [{ name: wiki, hostname: wiki.example.org }] } }
      - kind: HTTPRoute
        metadata: { namespace: wiki, name: wiki }
        spec:
          parentRefs: [{ kind: Gateway, namespace: edge, name: public }]
          rules: [{ matches: [{ path: { type: PathPrefix, value: / } }], backendRefs: [{ name: pages, weight: 1 }, { name: old, weight: 0 }] }]
      - kind: HTTPRoute
        metadata: { namespace: blog, name: blog }
        spec:
          hostnames: ["*.example.net"]
          rules:
            - { matches: [{ path: { type: PathPrefix, value: / } }], backendRefs: [{ name: stable, weight: 9 }, { name: canary, weight: 1 }] }
            - { matches: [{ path: { type: PathPrefix, value: /img } }], backendRefs: [{ namespace: media, name: images }] }
            - { matches: [{ path: { type: PathPrefix, value: /img }, headers: [{ name: beta, value: "1" }] }], backendRefs: [{ name: beta }] }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          http://web.shop/cart                    | dev  | shop Service/web
          HTTP://Web.Shop.svc.cluster.local.:8080 | ''   | shop Service/web
          web.shop.svc.corp.internal              | ''   | shop Service/web
          http://deleted.shop.svc                 | ''   | shop Service/deleted
          db-0.db.shop:5432                       | ''   | shop Service/db
          db-0.db:5432                            | shop | shop Service/db
          http://web                              | dev  | dev Service/web
          db:5432                                 | ''   | shop Service/db
          10.96.0.7:81                            | ''   | shop Service/web
          http://[fd00::7]/                       | ''   | shop Service/web
          203.0.113.5:25                          | ''   | mail Service/smtp
          mx.example.com:25                       | ''   | mail Service/smtp
          http://203.0.113.5/                     | ''   | edge Service/proxy
          http://203.0.113.5/status               | ''   | shop Service/status
          shop.example.com:443                    | ''   | shop Service/web
          https://shop.example.com/cartoon        | ''   | shop Service/web
          https://shop.example.com/cart/all       | ''   | shop Service/cart
          https://shop.example.com/cart/pay?a=b   | ''   | shop Service/pay
          https://shop.example.com/api/v1         | ''   | shop Service/api
          https://b.example.com/cart/all          | ''   | shop Service/tenant
          https://wiki.example.org                | ''   | wiki Service/pages
          https://a.b.example.net/img/1.png       | ''   | media Service/images
          https://a.example.net                   | ''   | blog
          http://web                              | ''   | ''
          db:5432                                 | dev  | ''
          https://www.web.dev                     | ''   | ''
          https://elsewhere.example.org/status    | shop | ''
          https://a.b.example.com/cart/all        | ''   | ''
          shop.example.com:22                     | ''   | ''
          """)
  void aUrlLeadsToItsServiceAndToNoOther(String url, String namespace, String expected) {
    List<?> items = (List<?>) new Load(LoadSettings.builder().build()).loadFromString(CLUSTER);
    List<ApiObject> objects =
        items.stream().map(item -> new ApiObject(Json.mapper().valueToTree(item))).toList();

    FindBackend.Output found =
        new UrlBackends(objects, List.of()).of(ProbedUrl.parse(url).orElseThrow(), namespace);

    assertThat((found.namespace() + " " + found.workload()).strip()).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "the shop", "/cart", "http://", "web:http"})
  void otherTextIsNoUrl(String text) {
    assertThat(ProbedUrl.parse(text)).isEmpty();
  }
}

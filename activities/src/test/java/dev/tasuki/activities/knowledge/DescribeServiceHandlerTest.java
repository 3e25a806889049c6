package dev.tasuki.activities.knowledge;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import dev.tasuki.activities.dispatch.HandlersOfYaml;
import dev.tasuki.activities.dispatch.LoopbackServer;
import dev.tasuki.catalogue.knowledge.DescribeService;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DescribeServiceHandlerTest {
  private static final String CHECKOUT =
      """
      { "kind": "Component",
        "metadata": { "name": "Checkout", "labels": { "tier": "tier-1" }, "links": [{ "url": "https://wiki.test/c" }],
          "annotations": { "tasuki/users": "all\\u001b\\ncustomers", "tasuki/partners": "A Bank, B Pay", "tasuki/runbooks": "db-failover" } },
        "spec": { "owner": "group:default/payments", "dependsOn": ["resource:orders-db"] }%s }
      """;
  private static final DescribeService.Output EXPECTED =
      new DescribeService.Output(
          true,
          "@payments",
          "tier-1",
          List.of("orders-db"),
          List.of("web/shop"),
          List.of("A Bank", "B Pay"),
          "all customers",
          "https://wiki.test/c",
          List.of("db-failover"));
  private static final Map<String, String> ASKED = Map.of("name", "checkout");

  private static void assertKnowsCheckout(HandlersOfYaml handlers) {
    assertThat(handlers.act(DescribeService.CONTRACT, ASKED)).isEqualTo(EXPECTED);
    assertThat(handlers.healthy()).isTrue();
    assertThat(List.of("cart", "resource:checkout", "../checkout", "a:/"))
        .noneMatch(name -> handlers.act(DescribeService.CONTRACT, Map.of("name", name)).found());
  }

  @Test
  void filesAreReadWithRelationsFromBothEndsAndABrokenOneIsNamed(@TempDir Path folder)
      throws IOException {
    Files.writeString(
        folder.resolve("a.yaml"),
        CHECKOUT.formatted("")
            + """
            ---
            kind: Component
            metadata: { name: shop, namespace: web }
            spec: { dependsOn: [component:default/checkout] }
            ---
            """);
    Files.copy(
        folder.resolve("a.yaml"),
        Files.createDirectory(folder.resolve("..data")).resolve("a.yaml"));
    HandlersOfYaml handlers =
        HandlersOfYaml.of(
            "systems: { services: { kind: service-files, folder: '%s' } }".formatted(folder));
    assertKnowsCheckout(handlers);
    for (String broken : List.of("a: [", "kind: Component", CHECKOUT.formatted(""))) {
      Files.writeString(folder.resolve("b.yml"), broken);
      assertThat(handlers.healthy()).isFalse();
      assertThat(handlers.fails(RunbookError.FILE_UNREADABLE, DescribeService.CONTRACT, ASKED))
          .contains("\"services\"", "b.yml");
    }
  }

  @Test
  void backstageGivesTheSameAndItsFailureIsNoUnknownService() {
    try (LoopbackServer server = new LoopbackServer(DescribeServiceHandlerTest::backstage)) {
      String yaml =
          HandlersOfYaml.LOOPBACK
              + "systems: { portal: { kind: backstage, url: '%s', token: env:%s } }";
      assertKnowsCheckout(HandlersOfYaml.of(yaml.formatted(server.url(), "SECRET")));
      HandlersOfYaml.of(yaml.formatted(server.url(), "OTHER"))
          .fails(RunbookError.TARGET_DENIED, DescribeService.CONTRACT, ASKED);
      assertThat(
              HandlersOfYaml.of(yaml.formatted(server.url() + "/app", "SECRET"))
                  .fails(RunbookError.TARGET_TRANSIENT, DescribeService.CONTRACT, ASKED))
          .contains("\"portal\"");
    }
  }

  private static void backstage(HttpExchange exchange) throws IOException {
    if (!("Bearer " + HandlersOfYaml.SECRET)
        .equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
      LoopbackServer.answer(exchange, 401, "application/json", "{}");
    } else if (exchange.getRequestURI().getPath().equals("/api/catalog/entities/by-refs")) {
      String entity =
          CHECKOUT.formatted(
              """
              , "relations": [{ "type": "dependsOn", "targetRef": "resource:default/orders-db" },
                { "type": "ownedBy", "targetRef": "group:default/payments" },
                { "type": "dependencyOf", "targetRef": "component:web/shop" }]
              """);
      List<String> items =
          Json.mapper()
              .readTree(exchange.getRequestBody())
              .path("entityRefs")
              .valueStream()
              .map(name -> name.asText().equals("component:default/checkout") ? entity : "null")
              .toList();
      LoopbackServer.answer(exchange, 200, "application/json", "{\"items\": " + items + "}");
    } else {
      LoopbackServer.answer(exchange, 200, "text/html", "<html>");
    }
  }
}

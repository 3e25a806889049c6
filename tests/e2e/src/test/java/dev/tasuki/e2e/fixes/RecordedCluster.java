package dev.tasuki.e2e.fixes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.tasuki.activities.kubernetes.access.Identity;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.values.json.Json;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An API server that answers reads from the objects of a recorded snapshot. */
final class RecordedCluster implements KubernetesClients, AutoCloseable {
  private static final Pattern PATH =
      Pattern.compile("/apis?/(v1|[^/]+/[^/]+)(?:/namespaces/([^/]+))?/([a-z]+)(?:/([^/]+))?");

  private final HttpServer server;
  private final KubernetesClient client;
  private volatile List<ApiObject> objects = List.of();

  RecordedCluster() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::serve);
    server.start();
    String url = "http://127.0.0.1:" + server.getAddress().getPort();
    client =
        new KubernetesClientBuilder()
            .withConfig(new ConfigBuilder(Config.empty()).withMasterUrl(url).build())
            .build();
  }

  void load(Snapshot snapshot) {
    objects = snapshot.objects();
  }

  @Override
  public KubernetesClient of(String cluster, Identity identity) {
    return client;
  }

  private void serve(HttpExchange exchange) throws IOException {
    Optional<ObjectNode> found =
        exchange.getRequestMethod().equals("GET")
            ? find(exchange.getRequestURI())
            : Optional.empty();
    byte[] body =
        found
            .map(Json::write)
            .orElse("{\"kind\":\"Status\",\"code\":404}")
            .getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("Content-Type", "application/json");
    // On a connection that stays open, each answer would wait for a delayed acknowledgement.
    exchange.getResponseHeaders().set("Connection", "close");
    exchange.sendResponseHeaders(found.isPresent() ? 200 : 404, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  private Optional<ObjectNode> find(URI uri) {
    Matcher path = PATH.matcher(uri.getPath());
    if (!path.matches()) {
      return Optional.empty();
    }
    List<ObjectNode> items =
        objects.stream()
            .filter(one -> path.group(3).equalsIgnoreCase(one.kind() + "s"))
            .filter(one -> path.group(2) == null || path.group(2).equals(one.namespace()))
            .filter(one -> path.group(4) == null || path.group(4).equals(one.name()))
            .filter(one -> fits(uri, "labelSelector", key -> one.labels().getOrDefault(key, "")))
            .filter(one -> fits(uri, "fieldSelector", key -> one.text("/" + key.replace('.', '/'))))
            .map(one -> one.json().<ObjectNode>deepCopy().put("apiVersion", path.group(1)))
            .toList();
    if (path.group(4) != null) {
      return items.stream().findFirst();
    }
    ObjectNode list = Json.mapper().createObjectNode();
    list.putObject("metadata");
    list.putArray("items").addAll(items);
    return Optional.of(list);
  }

  private static boolean fits(URI uri, String selector, UnaryOperator<String> values) {
    return ApiFields.group(Pattern.compile(selector + "=([^&]+)"), String.valueOf(uri.getQuery()))
        .stream()
        .flatMap(terms -> Stream.of(terms.split(",")))
        .map(term -> term.split("=", 2))
        .allMatch(term ->
            term.length == 2
                ? values.apply(term[0]).equals(term[1])
                : !values.apply(term[0]).isEmpty());
  }

  @Override
  public void close() {
    client.close();
    server.stop(0);
  }
}

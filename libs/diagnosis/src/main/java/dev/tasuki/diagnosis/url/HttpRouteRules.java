package dev.tasuki.diagnosis.url;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import java.util.ArrayList;
import java.util.List;

/** Compares the rules of an HTTPRoute with a URL. The API server has filled in their defaults. */
final class HttpRouteRules {
  private HttpRouteRules() {}

  static List<RouteMatch> match(ApiObject route, List<ApiObject> gateways, ProbedUrl url) {
    int host = ofHost(route, gateways, url.host());
    List<RouteMatch> matches = new ArrayList<>();
    for (JsonNode rule : route.list("/spec/rules")) {
      for (JsonNode match : ApiFields.list(rule.path("matches"))) {
        if (takesAPlainGet(match)) {
          int path =
              RouteMatch.ofPath(
                  match.at("/path/type").asText(), match.at("/path/value").asText(), url.path());
          matches.add(new RouteMatch(host, path, backends(route, rule)));
        }
      }
    }
    return matches;
  }

  private static boolean takesAPlainGet(JsonNode match) {
    return match.path("headers").isEmpty()
        && match.path("queryParams").isEmpty()
        && match.path("method").asText("GET").equals("GET");
  }

  /** A route without host names has those of the listeners that it is attached to. */
  private static int ofHost(ApiObject route, List<ApiObject> gateways, String host) {
    List<String> names = ApiFields.texts(route.at("/spec/hostnames"));
    if (!names.isEmpty()) {
      return names.stream().mapToInt(name -> RouteMatch.ofHost(name, host)).max().orElseThrow();
    }
    int closest = RouteMatch.NONE;
    for (JsonNode parent : route.list("/spec/parentRefs")) {
      for (ApiObject gateway : gateways) {
        if (gateway.is(parent.path("kind").asText("Gateway"))
            && gateway.name().equals(parent.path("name").asText())
            && gateway.namespace().equals(parent.path("namespace").asText(route.namespace()))) {
          closest =
              Math.max(closest, ofListeners(gateway, parent.path("sectionName").asText(), host));
        }
      }
    }
    return closest;
  }

  private static int ofListeners(ApiObject gateway, String section, String host) {
    boolean addressed = gateway.at("/status/addresses").findValuesAsText("value").contains(host);
    int anyHost = addressed ? RouteMatch.ANY : RouteMatch.NONE;
    return gateway.list("/spec/listeners").stream()
        .filter(listener -> section.isEmpty() || section.equals(listener.path("name").asText()))
        .map(listener -> listener.path("hostname").asText())
        .mapToInt(name -> name.isEmpty() ? anyHost : RouteMatch.ofHost(name, host))
        .max()
        .orElse(RouteMatch.NONE);
  }

  private static List<Backend> backends(ApiObject route, JsonNode rule) {
    return ApiFields.list(rule.path("backendRefs")).stream()
        .filter(one -> one.path("kind").asText("Service").equals("Service"))
        .filter(one -> one.path("weight").asInt(1) > 0)
        .map(one ->
            new Backend(one.path("namespace").asText(route.namespace()), one.path("name").asText()))
        .toList();
  }
}

package dev.tasuki.diagnosis.url;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import java.util.ArrayList;
import java.util.List;

/** Compares the rules of an Ingress with a URL. */
final class IngressRules {
  private IngressRules() {}

  static List<RouteMatch> match(ApiObject ingress, ProbedUrl url) {
    // A rule without a host takes every request that arrives, but not every URL leads here.
    int anyHost = UrlBackends.isPublishedAs(ingress, url.host()) ? RouteMatch.ANY : RouteMatch.NONE;
    List<Backend> byDefault = backend(ingress, ingress.at("/spec/defaultBackend"));
    List<RouteMatch> matches = new ArrayList<>();
    matches.add(new RouteMatch(anyHost, RouteMatch.ANY, byDefault));
    for (JsonNode rule : ingress.list("/spec/rules")) {
      String wanted = rule.path("host").asText();
      int host = wanted.isEmpty() ? anyHost : ofHost(wanted, url.host());
      matches.add(new RouteMatch(host, RouteMatch.ANY, byDefault));
      for (JsonNode path : ApiFields.list(rule.at("/http/paths"))) {
        int fit =
            RouteMatch.ofPath(
                path.path("pathType").asText(), path.path("path").asText(), url.path());
        matches.add(new RouteMatch(host, fit, backend(ingress, path.path("backend"))));
      }
    }
    return matches;
  }

  /** Unlike that of an HTTPRoute, the wildcard of an Ingress stands for one label only. */
  private static int ofHost(String wanted, String host) {
    return wanted.equals(host) || wanted.equals(host.replaceFirst("^[^.]+", "*"))
        ? RouteMatch.ofHost(wanted, host)
        : RouteMatch.NONE;
  }

  /** For the AWS Load Balancer Controller, the name may be that of an action in an annotation. */
  private static List<Backend> backend(ApiObject ingress, JsonNode backend) {
    String name = backend.at("/service/name").asText();
    return name.isEmpty() || backend.at("/service/port/name").asText().equals("use-annotation")
        ? List.of()
        : List.of(new Backend(ingress.namespace(), name));
  }
}

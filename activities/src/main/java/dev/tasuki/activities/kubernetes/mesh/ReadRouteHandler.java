package dev.tasuki.activities.kubernetes.mesh;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.mesh.RouteKind.Backend;
import dev.tasuki.activities.kubernetes.read.ApiPaths;
import dev.tasuki.activities.kubernetes.read.Listing;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.activities.kubernetes.view.ManagingTools;
import dev.tasuki.activities.kubernetes.view.PodFields;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.kubernetes.ManagedBy;
import dev.tasuki.catalogue.mesh.ReadRoute.Destination;
import dev.tasuki.catalogue.mesh.ReadRoute.Input;
import dev.tasuki.catalogue.mesh.ReadRoute.Output;
import dev.tasuki.values.altered.AlterationLog;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the routes of a Service, and counts the pods behind each destination. */
public record ReadRouteHandler(KubernetesClients clients) implements ReadingHandler<Input, Output> {
  private static final int MOST = 2_000;
  private static final Counted UNKNOWN = new Counted(-1, -1);
  private static final Counted NONE = new Counted(0, 0);

  private record Counted(long ready, long pods) {}

  private record Found(RouteKind kind, GenericKubernetesResource route) {}

  @Override
  public Output read(Input input, Attempt attempt) {
    KubernetesClient client = clients.reading(attempt.call());
    List<Found> found =
        Stream.of(RouteKind.values())
            .flatMap(kind ->
                list(client, kind.apiVersion, kind.kind, input.namespace()).stream()
                    .filter(route -> kind.serves(route, input.service()))
                    .map(route -> new Found(kind, route)))
            .limit(100)
            .toList();
    if (found.isEmpty()) {
      return new Output(List.of(), List.of(), new ManagedBy("", "", ""));
    }
    Found first = found.getFirst();
    Map<String, Counted> counts = new TreeMap<>();
    return new Output(
        found.stream()
            .map(one -> one.kind().kind + "/" + one.route().getMetadata().getName())
            .toList(),
        first.kind().backends(first.route()).stream()
            .map(one -> {
              Counted counted =
                  counts.computeIfAbsent(one.name(), _ -> count(client, input.namespace(), one));
              return new Destination(
                  one.rule(),
                  FlatFields.text(one.name(), 320),
                  one.weight(),
                  counted.ready(),
                  counted.pods());
            })
            .collect(AlterationLog.atMost(200)),
        ManagingTools.of(first.route()));
  }

  private static Counted count(KubernetesClient client, String namespace, Backend backend) {
    if (!backend.host().matches(Patterns.DNS_LABEL)) {
      return UNKNOWN;
    }
    var service = client.services().inNamespace(namespace).withName(backend.host()).get();
    if (service == null) {
      return NONE;
    }
    Map<String, String> selector = service.getSpec().getSelector();
    if (selector.isEmpty()) {
      return UNKNOWN;
    }
    List<SortedMap<String, Object>> subsets = List.of(new TreeMap<>());
    if (!backend.subset().isEmpty()) {
      var rules =
          list(client, RouteKind.ISTIO.apiVersion, "DestinationRule", namespace).stream()
              .filter(rule ->
                  RouteKind.local(Tree.text(rule, "spec", "host"), rule).equals(backend.host()))
              .toList();
      if (rules.isEmpty()) {
        // It may stand in the namespace of a client, or of Istio.
        return UNKNOWN;
      }
      subsets =
          rules.stream()
              .flatMap(rule -> Tree.maps(rule, "spec", "subsets").stream())
              .filter(subset -> Tree.text(subset, "name").equals(backend.subset()))
              .map(subset -> Tree.map(subset, "labels"))
              .toList();
    }
    return subsets.isEmpty() ? NONE : countPods(client, namespace, selector, subsets.getFirst());
  }

  private static Counted countPods(
      KubernetesClient client,
      String namespace,
      Map<String, String> service,
      Map<String, Object> subset) {
    List<String> labels =
        Stream.concat(service.entrySet().stream(), subset.entrySet().stream())
            .map(label -> label.getKey() + "=" + label.getValue())
            .toList();
    var pods =
        Listing.all(client.pods().inNamespace(namespace), "", String.join(",", labels), MOST)
            .stream()
            .filter(pod -> !PodFields.finished(pod) && !PodFields.terminating(pod))
            .toList();
    return new Counted(pods.stream().filter(PodFields::ready).count(), pods.size());
  }

  /** None if the cluster does not have the kind. */
  private static List<GenericKubernetesResource> list(
      KubernetesClient client, String apiVersion, String kind, String namespace) {
    try {
      return Listing.all(
          client
              .genericKubernetesResources(ApiPaths.definition(client, apiVersion, kind))
              .inNamespace(namespace),
          "",
          "",
          MOST);
    } catch (RunbookException e) {
      if (e.error() != RunbookError.TARGET_NOT_FOUND) {
        throw e;
      }
      return List.of();
    }
  }
}

package dev.tasuki.activities.diagnosis;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.read.ObjectReads;
import dev.tasuki.catalogue.kubernetes.diagnosis.FindBackend.Input;
import dev.tasuki.catalogue.kubernetes.diagnosis.FindBackend.Output;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.url.ProbedUrl;
import dev.tasuki.diagnosis.url.UrlBackends;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists the Services and routes of a cluster, for {@link UrlBackends} to compare with a URL. */
public record FindBackendHandler(KubernetesClients clients)
    implements ReadingHandler<Input, Output> {
  private static final int MOST = 10_000;
  private static final List<ResourceDefinitionContext> KINDS =
      List.of(
          ObjectReads.SERVICE,
          kind("networking.k8s.io", "Ingress", "ingresses"),
          kind("gateway.networking.k8s.io", "HTTPRoute", "httproutes"),
          kind("gateway.networking.k8s.io", "Gateway", "gateways"));

  @Override
  public Output read(Input input, Attempt attempt) {
    ProbedUrl url =
        ProbedUrl.parse(input.url())
            .orElseThrow(() ->
                new RunbookException(RunbookError.TARGET_INVALID, Text.of("diagnosis.no-url")));
    List<String> likelyNamespaces =
        Stream.concat(Stream.of(input.namespace()), url.namespace().stream())
            .filter(namespace -> !namespace.isEmpty())
            .distinct()
            .toList();
    ObjectReads reads = new ObjectReads(clients.reading(attempt.call()));
    List<ApiObject> objects = new ArrayList<>();
    List<String> unread = new ArrayList<>();
    for (ResourceDefinitionContext kind : KINDS) {
      Optional<List<ApiObject>> everywhere = list(reads, kind, "");
      if (everywhere.isPresent()) {
        objects.addAll(everywhere.get());
      } else {
        unread.add(kind.getKind());
        likelyNamespaces.forEach(one -> list(reads, kind, one).ifPresent(objects::addAll));
      }
    }
    return new UrlBackends(objects, unread).of(url, input.namespace());
  }

  /** Absent if the list is denied or too long. A kind that is not served has no objects. */
  private static Optional<List<ApiObject>> list(
      ObjectReads reads, ResourceDefinitionContext kind, String namespace) {
    try {
      return Optional.of(
          reads.list(
              kind,
              new ObjectReads.Wanted(namespace, "", "", MOST),
              item -> small(kind.getKind(), item)));
    } catch (KubernetesClientException e) {
      return switch (e.getCode()) {
        case HttpURLConnection.HTTP_NOT_FOUND -> Optional.of(List.of());
        case HttpURLConnection.HTTP_FORBIDDEN -> Optional.empty();
        default -> throw e;
      };
    } catch (RunbookException e) {
      if (e.error() != RunbookError.TARGET_INVALID) {
        throw e;
      }
      return Optional.empty();
    }
  }

  private static ApiObject small(String kind, ObjectNode item) {
    item.withObjectProperty("metadata")
        .retain("name", "namespace", "annotations")
        .withObjectProperty("annotations")
        .retain(UrlBackends.PUBLIC_NAMES);
    return new ApiObject(item.put("kind", kind));
  }

  private static ResourceDefinitionContext kind(String group, String kind, String plural) {
    return new ResourceDefinitionContext.Builder()
        .withGroup(group)
        .withVersion("v1")
        .withKind(kind)
        .withPlural(plural)
        .withNamespaced(true)
        .build();
  }
}

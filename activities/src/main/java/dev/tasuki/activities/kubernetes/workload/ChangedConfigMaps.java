package dev.tasuki.activities.kubernetes.workload;

import dev.tasuki.activities.kubernetes.object.Effects;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The ConfigMaps that a fresh pod would read differently from the pods that serve. */
final class ChangedConfigMaps {
  private static final int SHOWN = 5;
  private static final List<String> REFERENCES =
      List.of("configMap", "configMapRef", "configMapKeyRef");

  private ChangedConfigMaps() {}

  /** A line for each that has changed since the oldest of these pods started, or is missing. */
  static List<Text> since(KubernetesClient client, List<Pod> serving) {
    return serving.stream()
        .min(Comparator.comparing(PodHealth::created))
        .map(oldest ->
            references(Json.tree(oldest.getSpec()))
                .flatMap(reference -> change(client, oldest, reference).stream())
                .distinct()
                .toList())
        .map(lines -> Effects.first(SHOWN, lines))
        .orElse(List.of());
  }

  /** In volumes, projected volumes, {@code env} and {@code envFrom}. */
  private static Stream<Object> references(Object tree) {
    return switch (tree) {
      case Map<?, ?> map ->
          map.entrySet().stream()
              .filter(field -> field.getValue() != null)
              .flatMap(field ->
                  REFERENCES.contains(String.valueOf(field.getKey()))
                      ? Stream.<Object>of(field.getValue())
                      : references(field.getValue()));
      case List<?> list -> list.stream().flatMap(ChangedConfigMaps::references);
      default -> Stream.empty();
    };
  }

  private static Optional<Text> change(KubernetesClient client, Pod oldest, Object reference) {
    String name = Tree.text(reference, "name");
    if (name.isEmpty()) {
      return Optional.empty();
    }
    ConfigMap found;
    try {
      found =
          client.configMaps().inNamespace(oldest.getMetadata().getNamespace()).withName(name).get();
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      return Optional.of(Text.of("configmap.unreadable", name));
    }
    if (found == null) {
      return Optional.of(Text.of("configmap.missing", name))
          .filter(_ -> !Tree.yes(reference, "optional"));
    }
    return Optional.of(written(found))
        .filter(PodHealth.created(oldest)::isBefore)
        // The cluster writes this one into each namespace, often just after its first pod.
        .filter(_ -> !name.equals("kube-root-ca.crt"))
        .map(at -> Text.of("configmap.changed", name, at));
  }

  /** The API server notes when each manager last changed one of its fields. */
  private static Instant written(ConfigMap map) {
    return map.getMetadata().getManagedFields().stream()
        .filter(ChangedConfigMaps::ownsData)
        .map(entry -> FlatFields.moment(entry.getTime()))
        .max(Comparator.naturalOrder())
        .orElse(FlatFields.moment(map.getMetadata().getCreationTimestamp()));
  }

  private static boolean ownsData(ManagedFieldsEntry entry) {
    return entry.getFieldsV1() != null
        && Stream.of("f:data", "f:binaryData")
            .anyMatch(entry.getFieldsV1().getAdditionalProperties()::containsKey);
  }
}

package dev.tasuki.activities.script.kubernetes;

import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.kubernetes.object.LabelSelectors;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A runner's workload as it is now. */
record DeclaredWorkload(GenericKubernetesResource object, PodTemplateSpec template) {
  static final String DEFAULT_CONTAINER = "kubectl.kubernetes.io/default-container";

  String shown() {
    return String.join(
        "/", object.getMetadata().getNamespace(), object.getKind(), object.getMetadata().getName());
  }

  /** Returns the named container, or else the one that kubectl would choose. */
  String container(Optional<String> named) {
    List<String> all = template.getSpec().getContainers().stream().map(Container::getName).toList();
    String chosen =
        named
            .or(() ->
                Optional.ofNullable(template.getMetadata().getAnnotations().get(DEFAULT_CONTAINER))
                    .filter(all::contains))
            .orElseGet(all::getFirst);
    requireAmong(chosen, all);
    return chosen;
  }

  /** Refuses names that are neither a container nor an init container. */
  void requireContainers(List<String> names) {
    List<String> all =
        Stream.concat(
                template.getSpec().getInitContainers().stream(),
                template.getSpec().getContainers().stream())
            .map(Container::getName)
            .toList();
    names.forEach(name -> requireAmong(name, all));
  }

  boolean selects(Map<String, String> labels) {
    return LabelSelectors.fits(
        Json.mapper().valueToTree(Tree.map(object, "spec", "selector")), labels);
  }

  private void requireAmong(String name, List<String> all) {
    if (!all.contains(name)) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of("container.unknown", shown(), name, String.join(", ", all)));
    }
  }
}

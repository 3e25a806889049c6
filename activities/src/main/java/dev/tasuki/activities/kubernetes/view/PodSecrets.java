package dev.tasuki.activities.kubernetes.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Finds the Secrets that a pod names. */
public final class PodSecrets {
  private PodSecrets() {}

  /** Returns the regular, init and ephemeral containers. */
  public static List<SortedMap<String, Object>> containers(Map<?, ?> spec) {
    return Stream.of("containers", "initContainers", "ephemeralContainers")
        .flatMap(kind -> Tree.maps(spec, kind).stream())
        .toList();
  }

  /** The Secrets that a pod with this spec has as variables or files. */
  public static List<String> of(Map<?, ?> spec) {
    List<String> secrets = new ArrayList<>();
    for (SortedMap<String, Object> container : containers(spec)) {
      Tree.maps(container, "env")
          .forEach(one -> secrets.add(Tree.text(one, "valueFrom", "secretKeyRef", "name")));
      Tree.maps(container, "envFrom")
          .forEach(one -> secrets.add(Tree.text(one, "secretRef", "name")));
    }
    for (SortedMap<String, Object> volume : Tree.maps(spec, "volumes")) {
      secrets.add(Tree.text(volume, "secret", "secretName"));
      Tree.maps(volume, "projected", "sources")
          .forEach(one -> secrets.add(Tree.text(one, "secret", "name")));
    }
    return secrets.stream().filter(name -> !name.isEmpty()).distinct().sorted().toList();
  }
}

package dev.tasuki.runbook.customise;

import dev.tasuki.runbook.parse.FileKind;
import dev.tasuki.runbook.parse.YamlFile;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** Picks the few files that one runbook needs, so that each variant of it is quick to check. */
final class NeededFiles {
  private final List<List<YamlFile>> layers;
  private final Map<String, List<YamlFile>> byId = new HashMap<>();

  NeededFiles(List<List<YamlFile>> layers) {
    this.layers = layers;
    layers.stream()
        .flatMap(List::stream)
        .forEach(file ->
            file.defines()
                .ifPresent(id -> byId.computeIfAbsent(id, _ -> new ArrayList<>()).add(file)));
  }

  SortedSet<String> ids(FileKind kind) {
    SortedSet<String> ids = new TreeSet<>(byId.keySet());
    ids.removeIf(id -> first(id, kind).isEmpty());
    return ids;
  }

  /** The YAML of the runbook that is found under this id. */
  Mapping runbook(String id) {
    return first(id, FileKind.RUNBOOK).flatMap(YamlFile::mapping).orElseThrow();
  }

  private Optional<YamlFile> first(String id, FileKind kind) {
    return byId.getOrDefault(id, List.of()).stream()
        .filter(file -> file.kind().equals(Optional.of(kind)))
        .findFirst();
  }

  /** The files whose id stands in this YAML or in such a file, with their translations. */
  List<List<YamlFile>> of(Mapping root) {
    Set<String> named = new HashSet<>();
    Deque<YamlNode> open = new ArrayDeque<>(List.of(root));
    while (!open.isEmpty()) {
      switch (open.removeFirst()) {
        case Mapping map ->
            map.entries().forEach(entry -> open.addAll(List.of(entry.key(), entry.value())));
        case YamlNode.Listing list -> open.addAll(list.items());
        case YamlNode.Scalar word when byId.containsKey(word.text()) && named.add(word.text()) ->
            byId.getOrDefault(word.text(), List.of())
                .forEach(file -> file.root().ifPresent(open::add));
        case YamlNode.Scalar _, YamlNode.Nothing _ -> {}
      }
    }
    return layers.stream()
        .map(layer ->
            layer.stream()
                .filter(
                    file -> file.defines().or(file::translates).filter(named::contains).isPresent())
                .toList())
        .toList();
  }
}

package dev.tasuki.activities.gitops.compare;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Sets;
import dev.tasuki.activities.git.MaskedFile;
import dev.tasuki.activities.git.YamlValue;
import dev.tasuki.activities.git.YamlValues;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The objects of one rendering. Not thread-safe. */
public final class RenderedObjects {
  /** Each object by its field with an empty path. */
  private final Map<ObjectField, JsonNode> objects = new LinkedHashMap<>();

  private final Map<ObjectField, Map<List<String>, String>> scalars = new HashMap<>();
  private final Map<ObjectField, Masked> masked = new HashMap<>();

  private record Masked(MaskedFile file, List<YamlValue> values) {}

  public RenderedObjects(List<JsonNode> rendered) {
    for (JsonNode object : rendered) {
      String name =
          object.at("/metadata/name").asText(object.at("/metadata/generateName").asText());
      objects.put(
          new ObjectField(
              object.at("/metadata/namespace").asText(""),
              object.path("kind").asText() + "/" + name,
              List.of()),
          object);
    }
  }

  /** An object as it was rendered, which may have no namespace. */
  public Optional<JsonNode> object(String namespace, String object) {
    return key(new ObjectField(namespace, object, List.of())).map(objects::get);
  }

  public boolean has(ObjectField field) {
    return key(field).isPresent();
  }

  /** Whether it has the field itself, and not only its object. */
  public boolean holds(ObjectField field) {
    return field.path().isEmpty() ? has(field) : !value(field).isEmpty();
  }

  /** Empty if the field or its object is absent. */
  public String value(ObjectField field) {
    return key(field).map(this::scalarsOf).orElse(Map.of()).getOrDefault(field.path(), "");
  }

  /** Whether the object of a field has the name of the other field's object in any of its own. */
  public boolean refers(ObjectField from, ObjectField to) {
    String name = to.object().substring(to.object().indexOf('/') + 1);
    return key(from).map(this::scalarsOf).orElse(Map.of()).values().stream()
        .anyMatch(value -> ObjectField.withoutHash(value).equals(name));
  }

  /** The value as a difference may quote it, which hides variables. */
  public Text shown(ObjectField field) {
    String value = value(field);
    if (value.isEmpty()) {
      return Text.of("template.nothing");
    }
    return Text.literal(
        quoted(field)
            .map(one -> maskedObject(field).file().shown(one))
            .orElse(value.equals(Scalars.EMPTY_MAP) ? value : Masks.MARK));
  }

  /** Whether a finding would show the value whole, so that it may be the input of a step. */
  public boolean isPlain(ObjectField field) {
    return quoted(field).filter(one -> maskedObject(field).file().isPlain(one)).isPresent();
  }

  /** The fields that differ. An object that only one side has is one field with an empty path. */
  public List<ObjectField> differing(RenderedObjects other) {
    List<ObjectField> fields = new ArrayList<>();
    for (ObjectField key : Sets.union(objects.keySet(), other.objects.keySet())) {
      if (!objects.containsKey(key) || !other.objects.containsKey(key)) {
        fields.add(key);
      } else if (!Objects.equals(objects.get(key), other.objects.get(key))) {
        for (List<String> path : differingPaths(scalarsOf(key), other.scalarsOf(key))) {
          fields.add(new ObjectField(key.namespace(), key.object(), path));
        }
      }
    }
    return fields;
  }

  /** The kinds and names of the objects that differ, with the hashes of generated ones. */
  public List<String> differingObjects(RenderedObjects other) {
    return differing(other).stream()
        .flatMap(field ->
            Stream.of(this, other)
                .flatMap(side -> side.object(field.namespace(), field.object()).stream()))
        .map(object -> object.path("kind").asText() + "/" + object.at("/metadata/name").asText())
        .distinct()
        .toList();
  }

  /** A map that has lost its last entry, or got its first, is no change of its own. */
  private static List<List<String>> differingPaths(
      Map<List<String>, String> one, Map<List<String>, String> other) {
    List<List<String>> paths =
        Sets.union(one.keySet(), other.keySet()).stream()
            .filter(path -> !Objects.equals(one.get(path), other.get(path)))
            .toList();
    Set<List<String>> parents = new HashSet<>();
    paths.forEach(
        path -> IntStream.range(0, path.size()).forEach(end -> parents.add(path.subList(0, end))));
    return paths.stream()
        .filter(path ->
            !parents.contains(path)
                || !Scalars.EMPTY_MAP.equals(one.getOrDefault(path, other.get(path))))
        .toList();
  }

  private Optional<ObjectField> key(ObjectField field) {
    ObjectField exact = new ObjectField(field.namespace(), field.object(), List.of());
    return objects.containsKey(exact)
        ? Optional.of(exact)
        : objects.keySet().stream().filter(exact::isSame).findFirst();
  }

  private Map<List<String>, String> scalarsOf(ObjectField key) {
    return scalars.computeIfAbsent(
        key, _ -> Scalars.of(Objects.requireNonNull(objects.get(key)), List.of()));
  }

  private Optional<YamlValue> quoted(ObjectField field) {
    return has(field)
        ? maskedObject(field).values().stream()
            .filter(one -> one.path().equals(field.path()) && one.value().equals(value(field)))
            .findFirst()
        : Optional.empty();
  }

  private Masked maskedObject(ObjectField field) {
    return masked.computeIfAbsent(
        key(field).orElseThrow(),
        key -> {
          String text = Objects.requireNonNull(objects.get(key)).toPrettyString();
          return new Masked(MaskedFile.of(text), YamlValues.of(text));
        });
  }
}

package dev.tasuki.cli.importer.ssm;

import dev.tasuki.runbook.draft.NotUnderstoodException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An ordered mapping of an SSM document. Reading a key removes it from {@link #rest}. */
final class SsmFields {
  private final Map<String, Object> all = new LinkedHashMap<>();
  private final Map<String, Object> rest = new LinkedHashMap<>();

  /** Of anything but a mapping it is empty. */
  SsmFields(Object tree) {
    if (tree instanceof Map<?, ?> map) {
      map.forEach((name, value) -> all.put(name.toString(), value));
    }
    rest.putAll(all);
  }

  Optional<Object> find(String name) {
    rest.remove(name);
    return Optional.ofNullable(all.get(name));
  }

  Object required(String name) {
    return find(name).orElseThrow(() -> new NotUnderstoodException("draft.why.missing", name));
  }

  /** Empty if it is absent. */
  String text(String name) {
    return find(name).map(String::valueOf).orElse("");
  }

  SsmFields fields(String name) {
    return new SsmFields(find(name).orElse(""));
  }

  List<Object> list(String name) {
    return find(name).map(SsmFields::asList).orElse(List.of());
  }

  /** A single value is a list of one. */
  static List<Object> asList(Object value) {
    return value instanceof List<?> list ? new ArrayList<>(list) : List.of(value);
  }

  Map<String, Object> all() {
    return all;
  }

  Map<String, Object> rest() {
    return rest;
  }

  void requireAllTaken() {
    if (!rest.isEmpty()) {
      throw new NotUnderstoodException("draft.why.option", rest.keySet().iterator().next());
    }
  }
}

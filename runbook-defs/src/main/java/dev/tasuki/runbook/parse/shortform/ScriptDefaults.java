package dev.tasuki.runbook.parse.shortform;

import dev.tasuki.catalogue.script.ListHosts;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Nothing;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The inputs that a script inherits from the file, the groups and the step around it. */
public final class ScriptDefaults {

  private static final String RUNNER = "runner";

  /** These mean something only to the runner that they were written for. */
  private static final List<String> OF_RUNNER =
      List.of("identity", "host", "namespace", "workload", "pod", "container", "secrets");

  /** The inputs that can be inherited. */
  public static final List<String> KEYS =
      Stream.concat(
              Stream.of(RUNNER, "env", "files", "interpreter", RunScript.UNBOUND),
              OF_RUNNER.stream())
          .toList();

  static final ScriptDefaults NONE = new ScriptDefaults(Map.of());

  private final Map<String, Entry> inputs;

  private ScriptDefaults(Map<String, Entry> inputs) {
    this.inputs = inputs;
  }

  /** The defaults that this action takes. */
  static List<String> takenBy(String action) {
    if (action.equals(ListHosts.NAME)) {
      return List.of(RUNNER);
    }
    return ScriptRules.applyTo(action) ? KEYS : List.of();
  }

  boolean isEmpty() {
    return inputs.isEmpty();
  }

  List<Entry> of(String action) {
    return inputs.values().stream().filter(it -> takenBy(action).contains(it.name())).toList();
  }

  /** These defaults, overridden by those among the entries. */
  ScriptDefaults overriddenBy(List<Entry> nearer) {
    Map<String, Entry> all = new LinkedHashMap<>(inputs);
    if (nearer.stream().anyMatch(this::isAnotherRunner)) {
      OF_RUNNER.forEach(all::remove);
    }
    nearer.stream().filter(it -> KEYS.contains(it.name())).forEach(it -> override(all, it));
    return new ScriptDefaults(all);
  }

  private boolean isAnotherRunner(Entry entry) {
    Entry inherited = inputs.get(RUNNER);
    return entry.name().equals(RUNNER)
        && inherited != null
        && inherited.value() instanceof Scalar before
        && !(entry.value() instanceof Scalar now && now.text().equals(before.text()));
  }

  /** Mappings are merged by name, and null removes what was inherited. */
  private static void override(Map<String, Entry> all, Entry nearer) {
    Entry inherited = all.get(nearer.name());
    YamlNode value = nearer.value();
    if (inherited != null
        && inherited.value() instanceof Mapping outer
        && value instanceof Mapping inner) {
      Map<String, Entry> merged = new LinkedHashMap<>();
      outer.entries().forEach(it -> merged.put(it.name(), it));
      inner.entries().forEach(it -> override(merged, it));
      value =
          merged.isEmpty()
              ? new Nothing(inner.place())
              : new Mapping(inner.place(), List.copyOf(merged.values()));
    }
    if (value instanceof Nothing) {
      all.remove(nearer.name());
    } else {
      all.put(nearer.name(), new Entry(nearer.key(), value));
    }
  }
}

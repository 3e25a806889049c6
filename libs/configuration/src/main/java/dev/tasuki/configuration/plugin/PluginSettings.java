package dev.tasuki.configuration.plugin;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.CrossReferences;
import dev.tasuki.configuration.binding.SortedMaps;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.YamlNode;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * What tasuki.yml gives to the actions of one plug-in.
 *
 * @param secrets references, which only the worker resolves
 * @param targets the clusters and accounts on which it may be used; empty for all
 */
public record PluginSettings(
    SortedMap<String, String> settings,
    SortedMap<String, SecretReference> secrets,
    List<String> targets) {
  public static final PluginSettings NONE =
      new PluginSettings(new TreeMap<>(), new TreeMap<>(), List.of());

  public PluginSettings {
    settings = SortedMaps.copyOf(settings);
    secrets = SortedMaps.copyOf(secrets);
    targets = List.copyOf(targets);
  }

  /** The digest of the settings, if there are any. It covers neither secrets nor targets. */
  public Optional<String> digest() {
    return settings.isEmpty() ? Optional.empty() : Optional.of(Json.digest(settings));
  }

  /** An account stands for its clusters too. */
  public boolean serves(Target target) {
    return targets.isEmpty()
        || targets.contains(target.name())
        || targets.contains(target.account());
  }

  static PluginSettings read(Binder in) {
    // A list that a template left blank must not open the plug-in to all targets.
    List<String> targets = in.values("targets", ValueForms.declared(CrossReferences.Kind.TARGET));
    if (targets.isEmpty() && in.yaml().key("targets").isPresent()) {
      in.refuse("targets", Text.of("value.empty", "targets"), Text.of("plugins.no-targets.hint"));
    }
    return new PluginSettings(
        in.section("settings", section -> all(section, key -> section.yaml().text(key))),
        in.section(
            "secrets", section -> all(section, key -> section.value(key, ValueForms.secret(key)))),
        targets);
  }

  private static <T> SortedMap<String, T> all(Binder in, Function<String, Optional<T>> reader) {
    SortedMap<String, T> values = new TreeMap<>();
    for (YamlNode.Entry entry : in.yaml().unread()) {
      reader.apply(entry.name()).ifPresent(value -> values.put(entry.name(), value));
    }
    return values;
  }
}

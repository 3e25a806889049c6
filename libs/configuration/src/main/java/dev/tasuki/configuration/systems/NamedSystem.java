package dev.tasuki.configuration.systems;

import dev.tasuki.catalogue.http.DeclaredRequest;
import dev.tasuki.configuration.binding.SortedMaps;
import dev.tasuki.configuration.secret.SecretReference;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * One entry of {@code systems}. An entry of a mapping has both names as its key, such as {@code
 * projects.ops}.
 *
 * @param targets clusters and accounts that it serves; empty for all
 * @param settings by key, with defaults filled in
 * @param secrets by key
 * @param requests that runbooks may send to a system of kind {@code http}
 */
public record NamedSystem(
    String name,
    SystemKind kind,
    List<String> targets,
    SortedMap<String, String> settings,
    SortedMap<String, SecretReference> secrets,
    List<DeclaredRequest> requests) {
  public NamedSystem {
    targets = List.copyOf(targets);
    settings = SortedMaps.copyOf(settings);
    secrets = SortedMaps.copyOf(secrets);
    requests = List.copyOf(requests);
  }

  public Optional<String> setting(String key) {
    return Optional.ofNullable(settings.get(key));
  }

  /** A setting that every system of its kind has. */
  public String required(String key) {
    return setting(key).orElseThrow();
  }

  /** Whether a setting or a secret has this key. */
  public boolean has(String key) {
    return settings.containsKey(key) || secrets.containsKey(key);
  }

  /** The names in a mapping such as {@code projects}. */
  public List<String> namesIn(String mapping) {
    return Stream.concat(settings.keySet().stream(), secrets.keySet().stream())
        .filter(key -> key.startsWith(mapping + "."))
        .map(key -> key.substring(mapping.length() + 1))
        .toList();
  }
}

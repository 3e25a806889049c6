package dev.tasuki.configuration;

import dev.tasuki.configuration.binding.SortedMaps;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.yaml.YamlNode;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * One text of tasuki.yml.
 *
 * @param sections a digest of each top-level key that has a value, which ignores comments, layout
 *     and key order
 */
public record FileVersion(
    String text, String digest, boolean endsLine, SortedMap<String, String> sections) {
  /** Of settings that come from no file. */
  static final FileVersion NONE =
      new FileVersion("", Json.digestOfText(""), false, new TreeMap<>());

  public FileVersion {
    sections = SortedMaps.copyOf(sections);
  }

  public static FileVersion of(String text, YamlNode root) {
    SortedMap<String, String> sections = new TreeMap<>();
    if (root instanceof YamlNode.Mapping mapping) {
      mapping.entries().stream()
          .filter(one -> !(one.value() instanceof YamlNode.Nothing))
          .forEach(one -> sections.put(one.name(), Json.digest(plain(one.value()))));
    }
    return new FileVersion(text, Json.digestOfText(text), text.endsWith("\n"), sections);
  }

  /** The sections that were added, removed or changed; sorted. */
  List<String> differences(FileVersion other) {
    return Stream.concat(sections.keySet().stream(), other.sections.keySet().stream())
        .distinct()
        .sorted()
        .filter(key -> !Objects.equals(sections.get(key), other.sections.get(key)))
        .toList();
  }

  private static Object plain(YamlNode node) {
    return switch (node) {
      case YamlNode.Scalar scalar -> scalar.text();
      case YamlNode.Nothing _ -> List.of();
      case YamlNode.Listing list -> list.items().stream().map(FileVersion::plain).toList();
      case YamlNode.Mapping mapping -> {
        SortedMap<String, Object> entries = new TreeMap<>();
        mapping.entries().forEach(one -> entries.put(one.name(), plain(one.value())));
        yield entries;
      }
    };
  }
}

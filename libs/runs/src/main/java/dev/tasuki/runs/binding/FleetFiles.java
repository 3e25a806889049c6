package dev.tasuki.runs.binding;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Keeps the files of a standing approval short, since every call carries them. The most frequent
 * digest of a file stands for all hosts that are not listed with another.
 */
public final class FleetFiles {
  private static final String OTHER_HOSTS = "*";

  private FleetFiles() {}

  public static List<BoundPart> packed(List<BoundPart> parts) {
    List<BoundPart> packed = new ArrayList<>();
    Map<BoundPart, List<BoundPart>> byName =
        parts.stream()
            .collect(
                Collectors.groupingBy(
                    it -> it.onHost(OTHER_HOSTS).withValue(""),
                    LinkedHashMap::new,
                    Collectors.toList()));
    byName.forEach((name, same) -> {
      Optional<String> usual =
          same.stream()
              .collect(Collectors.groupingBy(BoundPart::value, TreeMap::new, Collectors.counting()))
              .entrySet()
              .stream()
              .filter(it -> it.getValue() > 1)
              .max(Map.Entry.comparingByValue())
              .map(Map.Entry::getKey);
      usual.map(name::withValue).ifPresent(packed::add);
      same.stream().filter(it -> !usual.equals(Optional.of(it.value()))).forEach(packed::add);
    });
    return packed;
  }

  /** The packed parts as they apply to one that a gate has found, with its host and target. */
  public static Binding forComparisonWith(BoundPart found, List<BoundPart> packed) {
    List<BoundPart> parts =
        packed.stream()
            .map(it -> new BoundPart(it.kind(), it.name(), found.target(), it.host(), it.value()))
            .toList();
    boolean listed = parts.stream().anyMatch(found::namesTheSame);
    return new Binding(
        parts.stream()
            .map(it -> !listed && it.host().equals(OTHER_HOSTS) ? it.onHost(found.host()) : it)
            .toList(),
        true,
        List.of());
  }
}

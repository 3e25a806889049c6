package dev.tasuki.activities.gitops.edit;

import dev.tasuki.activities.git.SourceTree;
import dev.tasuki.activities.git.YamlValue;
import dev.tasuki.activities.git.YamlValues;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The values that files have kept since the application was good, however they were reformatted or
 * moved. A fix leaves them alone. A rendering cannot tell that: an overlay may hide the loss of a
 * value that another environment needs.
 */
public final class UnchangedValues {
  private final SourceTree head;
  private final SourceTree good;
  private final List<String> gone;
  private final Map<String, Set<String>> byFile = new HashMap<>();

  /** The files that are gone may have become any of the new ones. */
  UnchangedValues(SourceTree head, SourceTree good, List<String> gone) {
    this.head = head;
    this.good = good;
    this.gone = List.copyOf(gone);
  }

  /** Whether the edited files still have them all. */
  boolean areIn(SourceTree edited, Collection<String> files) {
    return files.stream()
        .filter(file -> edited.kind(file) == SourceTree.Kind.FILE)
        .allMatch(file -> entries(edited, file).containsAll(of(file)));
  }

  /** Whether a piece would overwrite one. */
  boolean isAt(Piece place) {
    return values(head, place.file())
        .filter(one -> one.start() <= place.splice().start() && place.splice().start() < one.end())
        .anyMatch(one -> of(place.file()).contains(entry(one)));
  }

  private Set<String> of(String file) {
    return byFile.computeIfAbsent(
        file,
        _ -> {
          Set<String> earlier = new HashSet<>();
          List<String> sources = good.kind(file) == SourceTree.Kind.FILE ? List.of(file) : gone;
          sources.forEach(source -> earlier.addAll(entries(good, source)));
          earlier.retainAll(entries(head, file));
          return earlier;
        });
  }

  private static Set<String> entries(SourceTree tree, String file) {
    return values(tree, file).map(UnchangedValues::entry).collect(Collectors.toSet());
  }

  /** An item without a name has no address that survives a change of its list. */
  private static Stream<YamlValue> values(SourceTree tree, String file) {
    return YamlValues.of(tree.text(file).orElse("")).stream()
        .filter(one -> !one.path().isEmpty())
        .filter(one -> one.path().stream().noneMatch(key -> key.matches("[0-9]+")));
  }

  private static String entry(YamlValue value) {
    return value.address() + "=" + value.value();
  }
}

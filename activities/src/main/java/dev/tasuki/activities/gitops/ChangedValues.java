package dev.tasuki.activities.gitops;

import dev.tasuki.activities.git.RepositoryCopy;
import dev.tasuki.activities.git.YamlValue;
import dev.tasuki.activities.git.YamlValues;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.jgit.revwalk.RevCommit;

/**
 * What one commit changed in the files of a source.
 *
 * @param values of documents that were there before and after it, in whichever file
 * @param opaque whether it also changed a file whose effect cannot be read, such as a template
 */
record ChangedValues(
    RevCommit commit,
    List<Changed> values,
    List<String> objectsAddedOrRemoved,
    List<String> files,
    boolean opaque) {
  private static final int MOST_FILES = 200;

  ChangedValues {
    values = List.copyOf(values);
    objectsAddedOrRemoved = List.copyOf(objectsAddedOrRemoved);
    files = List.copyOf(files);
  }

  /** At least one of the two values is present. The files differ if the object has moved. */
  record Changed(
      String file, String fileBefore, Optional<YamlValue> before, Optional<YamlValue> after) {
    YamlValue place() {
      return after.or(() -> before).orElseThrow();
    }

    String valueBefore() {
      return before.map(YamlValue::value).orElse("");
    }

    String valueAfter() {
      return after.map(YamlValue::value).orElse("");
    }
  }

  private record InFile(String file, YamlValue value) {
    /** An object is the same after it has moved to another file. */
    String document() {
      return value.object().isEmpty() ? file : value.namespace() + "/" + value.object();
    }
  }

  static ChangedValues of(
      RepositoryCopy copy, RevCommit parent, RevCommit commit, SourceFiles source)
      throws IOException {
    List<String> files =
        copy.changes(parent.getTree(), commit.getTree()).stream()
            .map(RepositoryCopy::path)
            .filter(source::has)
            .limit(MOST_FILES)
            .toList();
    Map<String, InFile> before = values(copy, parent, files);
    Map<String, InFile> after = values(copy, commit, files);
    Set<String> inBoth = documents(before);
    inBoth.retainAll(documents(after));
    List<Changed> changed = new ArrayList<>();
    for (String key :
        Stream.concat(after.keySet().stream(), before.keySet().stream()).distinct().toList()) {
      Optional<InFile> old = Optional.ofNullable(before.get(key));
      Optional<InFile> now = Optional.ofNullable(after.get(key));
      InFile place = now.or(() -> old).orElseThrow();
      Changed one =
          new Changed(
              place.file(),
              old.orElse(place).file(),
              old.map(InFile::value),
              now.map(InFile::value));
      if (inBoth.contains(place.document()) && !one.valueBefore().equals(one.valueAfter())) {
        changed.add(one);
      }
    }
    Set<String> manifests =
        Stream.concat(before.values().stream(), after.values().stream())
            .filter(
                one ->
                    !one.value().object().isEmpty()
                        && !one.value().object().startsWith("HelmRelease/")
                        && !one.value().object().startsWith("Application/"))
            .map(InFile::file)
            .collect(Collectors.toSet());
    List<String> addedOrRemoved =
        Stream.concat(before.values().stream(), after.values().stream())
            .filter(one -> !one.value().object().isEmpty() && !inBoth.contains(one.document()))
            .map(one -> one.value().object())
            .distinct()
            .toList();
    return new ChangedValues(
        commit,
        changed,
        addedOrRemoved,
        files,
        files.stream()
            .anyMatch(file -> !manifests.contains(file) && !file.matches("(?i).*\\.(md|txt)")));
  }

  private static Set<String> documents(Map<String, InFile> values) {
    return values.values().stream()
        .map(InFile::document)
        .collect(Collectors.toCollection(HashSet::new));
  }

  private static Map<String, InFile> values(
      RepositoryCopy copy, RevCommit commit, List<String> files) throws IOException {
    Map<String, InFile> values = new LinkedHashMap<>();
    for (String file : files.stream().filter(SourceFiles::isYaml).toList()) {
      for (YamlValue value : YamlValues.of(copy.text(commit.getTree(), file).orElse(""))) {
        InFile one = new InFile(file, value);
        values.put(one.document() + " " + value.dotted(), one);
      }
    }
    return values;
  }
}

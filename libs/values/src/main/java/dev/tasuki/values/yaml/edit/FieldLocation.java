package dev.tasuki.values.yaml.edit;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.edit.SourceNode.Child;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * How far a field, such as {@code Deployment/api spec.replicas}, leads into a document.
 *
 * @param steps the entries and items on the way
 * @param missing the keys that remain; empty if the field exists
 */
public record FieldLocation(SourceNode document, List<Child> steps, List<String> missing) {
  private static final Pattern OBJECT =
      Pattern.compile("(?:([-a-z0-9]+)/)?([A-Z]\\w*)/(\\S+) (.+)");
  private static final Pattern KEY =
      Pattern.compile("\\G(?:\"([^\"]+)\"|([^.\"\\[\\]]+))(?:\\.(?!\\z)|\\z)");

  public FieldLocation {
    steps = List.copyOf(steps);
    missing = List.copyOf(missing);
  }

  /** The value of a field. Throws {@code TARGET_INVALID} if the file or the field is unclear. */
  public static Optional<SourceNode> valueOf(FileContent source, String field) {
    return find(source, documentsOf(source), field)
        .filter(FieldLocation::exists)
        .map(FieldLocation::node);
  }

  static List<SourceNode> documentsOf(FileContent source) {
    return SourceParser.documents(source.text())
        .orElseThrow(() -> source.invalid(Text.of("git.not-yaml", SourceParser.MOST_VALUES)));
  }

  /** Absent if the field is missing, and it is not clear which document should have it. */
  static Optional<FieldLocation> find(
      FileContent source, List<SourceNode> documents, String field) {
    Matcher object = OBJECT.matcher(field);
    boolean named = object.matches();
    List<String> keys = keys(source, named ? object.group(4) : field);
    List<SourceNode> searched =
        documents.stream().filter(one -> !named || isObject(one.data(), object)).toList();
    List<FieldLocation> reached = new ArrayList<>();
    searched.forEach(one -> new FieldLocation(one, List.of(), keys).descend(reached));
    int fewest = reached.stream().mapToInt(one -> one.missing.size()).min().orElse(0);
    reached.removeIf(one -> one.missing.size() > fewest);
    if (fewest > 0 && searched.size() > 1) {
      return Optional.empty();
    }
    if (reached.size() > 1) {
      throw source.invalid(Text.of("git.field-ambiguous", field, reached.size()));
    }
    return reached.stream().findFirst();
  }

  /** Follows keys as they are: none is joined with the next, or names the item of a list. */
  static FieldLocation along(SourceNode document, List<String> keys) {
    List<Child> steps = new ArrayList<>();
    SourceNode node = document;
    for (String key : keys) {
      Optional<Child> entry = node.entry(key);
      if (entry.isEmpty()) {
        break;
      }
      steps.add(entry.get());
      node = entry.get().node();
    }
    return new FieldLocation(document, steps, keys.subList(steps.size(), keys.size()));
  }

  boolean exists() {
    return missing.isEmpty();
  }

  /** The last value that exists. */
  SourceNode node() {
    return steps.isEmpty() ? document : steps.getLast().node();
  }

  FieldLocation parent() {
    return new FieldLocation(document, steps.subList(0, steps.size() - 1), List.of());
  }

  /** A key or a name may contain dots, so it may take several of the remaining keys. */
  private void descend(List<FieldLocation> reached) {
    reached.add(this);
    List<Child> children = node().mergedChildren();
    for (int taken = 1; taken <= missing.size(); taken++) {
      String key = String.join(".", missing.subList(0, taken));
      for (int i = 0; i < children.size(); i++) {
        Child child = children.get(i);
        if (node().data().isArray() ? namesItem(key, i) : child.key().equals(key)) {
          List<Child> further = Stream.concat(steps.stream(), Stream.of(child)).toList();
          new FieldLocation(document, further, missing.subList(taken, missing.size()))
              .descend(reached);
        }
      }
    }
  }

  private boolean namesItem(String key, int position) {
    JsonNode item = node().data().get(position);
    int equals = key.indexOf('=');
    if (equals > 0) {
      JsonNode value = item.path(key.substring(0, equals));
      return value.isValueNode() && value.asText().equals(key.substring(equals + 1));
    }
    return item.path("name").asText().equals(key) || String.valueOf(position).equals(key);
  }

  private static boolean isObject(JsonNode document, Matcher object) {
    return document.path("kind").asText().equals(object.group(2))
        && document.at("/metadata/name").asText().equals(object.group(3))
        && (object.group(1) == null
            || document.at("/metadata/namespace").asText().equals(object.group(1)));
  }

  private static List<String> keys(FileContent source, String path) {
    List<String> keys = new ArrayList<>();
    Matcher key = KEY.matcher(path);
    int end = 0;
    while (key.find()) {
      keys.add(key.group(key.group(1) == null ? 2 : 1));
      end = key.end();
    }
    if (end < path.length() && !path.equals(".")) {
      throw source.invalid(Text.of("git.field-malformed", path));
    }
    return keys;
  }
}

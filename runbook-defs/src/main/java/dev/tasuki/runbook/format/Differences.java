package dev.tasuki.runbook.format;

import com.google.common.base.Strings;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** What differs in meaning between two runbooks, by the paths of what differs, not by lines. */
public final class Differences {
  private static final int LONGEST = 200;
  private static final int LEAD = 60;

  private final List<Difference> found = new ArrayList<>();

  private Differences() {}

  /**
   * One difference.
   *
   * @param path such as {@code replace/drain.timeout}
   * @param before as JSON; empty if it is new
   * @param after as JSON; empty if it is gone
   */
  public record Difference(String path, Optional<String> before, Optional<String> after) {
    /** One line: a sign, the path, and the values. */
    public String text() {
      if (before.isEmpty()) {
        return "+ %s: %s".formatted(path, after.orElse(""));
      }
      if (after.isEmpty()) {
        return "- %s: %s".formatted(path, before.get());
      }
      return "~ %s: %s → %s".formatted(path, before.get(), after.get());
    }
  }

  /**
   * The differences from one runbook to another, in the order of paths; none if their digests are
   * equal.
   */
  public static List<Difference> between(PinnedRunbook before, PinnedRunbook after) {
    Differences differences = new Differences();
    SortedMap<String, Object> a = Json.tree(before);
    SortedMap<String, Object> b = Json.tree(after);
    differences.part("", a.get("definition"), b.get("definition"));
    for (String part : List.of("guards", "runbooks", "actions")) {
      differences.part(part, a.get(part), b.get(part));
    }
    return List.copyOf(differences.found);
  }

  /** The differences between any two trees of maps, lists and values. */
  public static List<Difference> betweenTrees(Object before, Object after) {
    Differences differences = new Differences();
    differences.values("", before, after);
    return List.copyOf(differences.found);
  }

  /** Each value of a tree that is new as a whole. */
  public static List<Difference> ofNew(Map<String, Object> tree) {
    return betweenTrees(withoutValues(tree), tree);
  }

  private static Map<String, Object> withoutValues(Map<?, ?> tree) {
    Map<String, Object> maps = new LinkedHashMap<>();
    strings(tree)
        .forEach((key, value) -> {
          if (value instanceof Map<?, ?> inner) {
            maps.put(key, withoutValues(inner));
          } else if (value.equals(List.of())) {
            maps.put(key, value);
          }
        });
    return maps;
  }

  private void values(String path, Object before, Object after) {
    if (before.equals(after)) {
      return;
    }
    if (before instanceof Map<?, ?> a && after instanceof Map<?, ?> b) {
      maps(path, strings(a), strings(b));
    } else if (before instanceof List<?> a && after instanceof List<?> b) {
      lists(path, a, b);
    } else {
      found.add(changed(path, written(before), written(after)));
    }
  }

  /** Long values are shown from near their first difference, which a cut would otherwise hide. */
  private static Difference changed(String path, String before, String after) {
    int same = Strings.commonPrefix(before, after).length();
    int from = same < LONGEST - LEAD ? 0 : before.offsetByCodePoints(same, -LEAD / 2);
    String cut = from == 0 ? "" : "…";
    return new Difference(
        path,
        Optional.of(ShortText.of(cut + before.substring(from), LONGEST)),
        Optional.of(ShortText.of(cut + after.substring(from), LONGEST)));
  }

  private void maps(String path, Map<String, Object> a, Map<String, Object> b) {
    TreeSet<String> keys = new TreeSet<>(a.keySet());
    keys.addAll(b.keySet());
    for (String key : keys) {
      part(key.equals("head") ? path : join(path, key), a.get(key), b.get(key));
    }
  }

  private void part(String path, @Nullable Object before, @Nullable Object after) {
    if (before != null && after != null) {
      values(path, before, after);
    } else if (before != null) {
      found.add(new Difference(path, Optional.of(shown(before)), Optional.empty()));
    } else if (after != null) {
      found.add(new Difference(path, Optional.empty(), Optional.of(shown(after))));
    }
  }

  /** Compares named items by name, and all other items by position. */
  private void lists(String path, List<?> a, List<?> b) {
    Map<String, Object> before = byName(a);
    Map<String, Object> after = byName(b);
    if (before.size() != a.size() || after.size() != b.size()) {
      found.add(new Difference(path, Optional.of(shown(a)), Optional.of(shown(b))));
      return;
    }
    String around = path.isEmpty() ? "" : path.replaceFirst("(^|[./])(steps|branches|body)$", "$1");
    before.forEach((name, value) -> part(under(around, name), value, after.get(name)));
    after.forEach((name, value) -> {
      if (!before.containsKey(name)) {
        part(under(around, name), null, value);
      }
    });
    List<String> kept = before.keySet().stream().filter(after::containsKey).toList();
    List<String> now = after.keySet().stream().filter(before::containsKey).toList();
    if (!kept.equals(now)) {
      found.add(
          new Difference(
              join(around.replaceFirst("[./]$", ""), "order"),
              Optional.of(String.join(", ", kept)),
              Optional.of(String.join(", ", now))));
    }
  }

  private static Map<String, Object> byName(List<?> items) {
    Map<String, Object> named = new LinkedHashMap<>();
    for (Object item : items) {
      named.put(name(item).orElse(Integer.toString(named.size())), item);
    }
    return named;
  }

  private static Optional<String> name(Object item) {
    if (!(item instanceof Map<?, ?> map)) {
      return Optional.empty();
    }
    Object head = map.get("head");
    if (head instanceof Map<?, ?> inner) {
      return name(inner);
    }
    Object parameter = map.get("parameter");
    if (parameter instanceof Map<?, ?> inner) {
      return name(inner);
    }
    return Optional.ofNullable(map.get("name")).map(Object::toString);
  }

  private static Map<String, Object> strings(Map<?, ?> map) {
    Map<String, Object> strings = new LinkedHashMap<>();
    map.forEach((key, value) -> strings.put(String.valueOf(key), value));
    return strings;
  }

  private static String under(String path, String name) {
    String around = path.endsWith(".") ? path.substring(0, path.length() - 1) : path;
    return around.isEmpty() ? name : around.endsWith("/") ? around + name : around + "/" + name;
  }

  private static String join(String path, String key) {
    return path.isEmpty() ? key : path + "." + key;
  }

  private static String shown(Object value) {
    return ShortText.of(written(value), LONGEST);
  }

  private static String written(Object value) {
    return value instanceof String word ? "\"" + word + "\"" : Json.write(value);
  }
}

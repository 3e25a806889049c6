package dev.tasuki.values.altered;

import dev.tasuki.values.altered.Alteration.Kind;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Notes what one call of an action masks, shortens or re-encodes, and finds that in its result. The
 * shared functions that alter text report here themselves, so a handler cannot forget to. Outside
 * {@link #during}, reports are ignored.
 */
public final class AlterationLog {
  private static final ScopedValue<AlterationLog> CURRENT = ScopedValue.newInstance();

  /** Changes have always refused these marks, so they never count as real data. */
  private static final Pattern HIDDEN = Pattern.compile("\\(hidden(?: #?[0-9a-f]+)?\\)");

  private static final int BEFORE_ELLIPSIS = 16;

  private final Set<String> marks = new HashSet<>();
  private final Set<String> cutEnds = new HashSet<>();
  private final Map<String, Kind> texts = new HashMap<>();
  private final Set<Object> incomplete = new HashSet<>();
  private Alterations fields = Alterations.NONE;

  /** Takes the reports that this thread makes while it does the work. */
  public <T> T during(Supplier<T> work) {
    return ScopedValue.where(CURRENT, this)
        .where(ShortText.CUTS, AlterationLog::shortened)
        .call(work::get);
  }

  /** Lets work on another thread report to the log of this one. */
  public static <T> Supplier<T> sharedWith(Supplier<T> work) {
    AlterationLog log = CURRENT.orElse(new AlterationLog());
    return () -> log.during(work);
  }

  /** Reports that a secret was replaced by this mark, and returns the mark. */
  public static String masked(String mark) {
    if (!mark.isEmpty() && !HIDDEN.matcher(mark).matches()) {
      report(log -> log.marks.add(mark));
    }
    return mark;
  }

  /** Reports a text that was cut at an ellipsis, and returns it. */
  public static String shortened(String text) {
    int ellipsis = text.lastIndexOf('…');
    report(log -> log.cutEnds.add(text.substring(Math.max(0, ellipsis - BEFORE_ELLIPSIS))));
    return text;
  }

  /** Reports a text that takes the place of another, unless both are equal, and returns it. */
  public static String replaced(String real, String text, Kind kind) {
    return text.equals(real) ? text : altered(text, kind);
  }

  /**
   * Reports a text and returns it. Use {@link #field} if it can be empty, as many real ones are.
   */
  public static String altered(String text, Kind kind) {
    if (!text.isEmpty()) {
      report(log -> log.texts.put(text, kind));
    }
    return text;
  }

  /** Reports a list or map if items were left out of it, and returns it. */
  public static <T> T incompleteIf(boolean cut, T items) {
    if (cut) {
      report(log -> log.incomplete.add(Json.convert(items, Object.class)));
    }
    return items;
  }

  /** Collects the first items for a result, and reports the list if there were more. */
  public static <T> Collector<T, ?, List<T>> atMost(int most) {
    return Collectors.collectingAndThen(
        Collectors.<T>toList(),
        all -> incompleteIf(all.size() > most, all.stream().limit(most).toList()));
  }

  /** Reports a field of the result by its path. */
  public static void field(Kind kind, String... path) {
    fields(Alterations.at(List.of(path), kind));
  }

  public static void fields(Alterations altered) {
    report(log -> log.fields = log.fields.and(altered));
  }

  private static void report(Consumer<AlterationLog> entry) {
    if (CURRENT.isBound()) {
      AlterationLog log = CURRENT.get();
      synchronized (log) {
        entry.accept(log);
      }
    }
  }

  /** Finds what was reported in the call's result, which is given as JSON. */
  public synchronized Alterations in(Map<String, Object> result) {
    return fields.and(find("", result));
  }

  private Alterations find(String field, @Nullable Object value) {
    if (value instanceof String text) {
      return kindOf(text).map(kind -> Alterations.ofField(field, kind)).orElse(Alterations.NONE);
    }
    String prefix = field.isEmpty() ? "" : field + ".";
    Map<String, Alterations> parts = new TreeMap<>();
    Alterations found =
        !incomplete.isEmpty() && incomplete.contains(value)
            ? Alterations.ofField(field, Kind.INCOMPLETE)
            : Alterations.NONE;
    if (value instanceof List<?> items) {
      for (int i = 0; i < items.size(); i++) {
        // Expressions do not count nulls.
        if (items.get(i) != null) {
          parts.put(Integer.toString(parts.size()), find(prefix + i, items.get(i)));
        }
      }
    } else if (value instanceof Map<?, ?> entries) {
      for (Map.Entry<?, ?> entry : entries.entrySet()) {
        String key = String.valueOf(entry.getKey());
        found = found.and(find(field, key));
        parts.put(key, find(prefix + key, entry.getValue()));
      }
    }
    return found.and(Alterations.ofParts(parts));
  }

  private Optional<Kind> kindOf(String text) {
    if (HIDDEN.matcher(text).find() || marks.stream().anyMatch(text::contains)) {
      return Optional.of(Kind.MASKED);
    }
    if (text.contains("…") && cutEnds.stream().anyMatch(text::contains)) {
      return Optional.of(Kind.SHORTENED);
    }
    // The clients of targets replace invalid UTF-8 before any code of Tasuki sees it.
    return text.contains("\uFFFD")
        ? Optional.of(Kind.RE_ENCODED)
        : Optional.ofNullable(texts.get(text));
  }
}

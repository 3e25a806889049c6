package dev.tasuki.testing;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Results of {@code script.preview}, as a run holds them. */
public final class SamplePreview {
  private SamplePreview() {}

  /** One that adds a bucket and destroys nothing, with these fields replaced. */
  public static SortedMap<String, Object> with(Map<String, ?> more) {
    SortedMap<String, Object> fields = new TreeMap<>();
    fields.putAll(Map.of("summary", "", "added", 1L, "changed", 0L, "destroyed", 0L));
    fields.putAll(Map.of("losses", List.of(), "moreLosses", 0L, "nothing", false));
    fields.putAll(Map.of("forecast", false, "text", "+ bucket\n", "truncated", false));
    fields.put("whole", "file:preview.txt/9/sha256:" + "cd".repeat(32));
    fields.putAll(more);
    return fields;
  }

  /** The same without this count. */
  public static SortedMap<String, Object> without(String count) {
    SortedMap<String, Object> fields = with(Map.of());
    fields.remove(count);
    return fields;
  }

  /** One that destroys these. */
  public static SortedMap<String, Object> destroying(String... names) {
    return with(Map.of("destroyed", (long) names.length, "losses", List.of(names)));
  }
}

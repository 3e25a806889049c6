package dev.tasuki.runbook.search;

import dev.tasuki.runbook.library.ShippedFiles;
import dev.tasuki.values.message.ResourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Example symptom descriptions for searching the shipped runbooks. {@code examples/} has one file
 * per library folder: an id in brackets, then one sentence per line. They are kept out of the
 * runbooks, which every run stores in its history.
 */
final class Examples {
  private static final SortedMap<String, List<String>> ALL = read();
  private static final Map<String, List<Map<String, String>>> TERMS = new ConcurrentHashMap<>();

  private Examples() {}

  private static SortedMap<String, List<String>> read() {
    SortedMap<String, List<String>> all = new TreeMap<>();
    for (String folder : new TreeSet<>(ShippedFiles.folders().values())) {
      String id = "";
      for (String line :
          ResourceText.of(Examples.class, "examples/" + folder + ".txt").lines().toList()) {
        if (line.startsWith("[")) {
          id = line.substring(1, line.length() - 1);
        } else if (!line.isBlank()) {
          all.computeIfAbsent(id, _ -> new ArrayList<>()).add(line);
        }
      }
    }
    return all;
  }

  /** Also for a team's runbook that stands in the place of a shipped one; none for other ids. */
  static List<String> of(String id) {
    return List.copyOf(ALL.getOrDefault(id, List.of()));
  }

  /** The terms of each example. They are kept, since Slack builds an index for every search. */
  static List<Map<String, String>> termsOf(String id) {
    return TERMS.computeIfAbsent(
        id, _ -> of(id).stream().map(one -> Map.copyOf(SearchText.quotable(one))).toList());
  }
}

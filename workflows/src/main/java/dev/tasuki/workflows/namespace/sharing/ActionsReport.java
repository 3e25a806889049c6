package dev.tasuki.workflows.namespace.sharing;

import dev.tasuki.catalogue.declared.ActionOrigin;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.values.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The plug-ins and workflows of a process, such as {@code tasuki-actions/1 worker@host:9091
 * flags=3fa9c1d2!}. It is posted beside the {@link ProcessReport}, which has no room left.
 *
 * @param digests by the first part of the actions' names. That of a single jar is the beginning of
 *     its SHA-256. Those that do not fit into the text are combined under {@link #OTHERS}
 * @param failing those whose code or secrets a worker cannot load
 */
record ActionsReport(String process, SortedMap<String, String> digests, Set<String> failing) {
  static final String OTHERS = "*";

  private static final String FORMAT = "tasuki-actions/1 ";
  private static final int DIGITS = 8;

  /** What the format, the longest process name and {@link #OTHERS} leave of 255 characters. */
  private static final int ROOM = 160;

  private static final Pattern PROCESS =
      Pattern.compile(FORMAT + "(" + ProcessReport.NAME + ")( .*)?");
  private static final Pattern ENTRY =
      Pattern.compile(" ([-a-z0-9*]{1,100})=([0-9a-f]{1,16})(!?)(?= |$)");

  static ActionsReport of(
      String process, List<DeclaredAction> actions, Set<String> failingPlugins) {
    SortedMap<String, List<DeclaredAction>> byPlugin =
        actions.stream()
            .collect(
                Collectors.groupingBy(DeclaredAction::plugin, TreeMap::new, Collectors.toList()));
    SortedMap<String, List<DeclaredAction>> entries = new TreeMap<>();
    Set<String> failing = new TreeSet<>();
    int length = 0;
    for (Map.Entry<String, List<DeclaredAction>> plugin : byPlugin.entrySet()) {
      length += plugin.getKey().length() + " =!".length() + DIGITS;
      String name = length <= ROOM ? plugin.getKey() : OTHERS;
      entries.computeIfAbsent(name, _ -> new ArrayList<>()).addAll(plugin.getValue());
      if (failingPlugins.contains(plugin.getKey())) {
        failing.add(name);
      }
    }
    SortedMap<String, String> digests = new TreeMap<>();
    entries.forEach((name, members) -> digests.put(name, digest(members)));
    return new ActionsReport(process, digests, failing);
  }

  private static String digest(List<DeclaredAction> actions) {
    boolean oneSource =
        actions.stream().map(DeclaredAction::implementation).distinct().count() == 1;
    String digest =
        oneSource && actions.getFirst().origin() instanceof ActionOrigin.PluginJar jar
            ? jar.digest()
            : Json.digest(
                actions.stream()
                    .map(action ->
                        List.of(
                            action.name(),
                            action.implementation(),
                            action.contract().facts(new TreeMap<>())))
                    .toList());
    return digest.substring("sha256:".length()).substring(0, DIGITS);
  }

  /** Returns nothing for a text that is not such a report. */
  static Optional<ActionsReport> read(String text) {
    Matcher process = PROCESS.matcher(text);
    if (!process.matches()) {
      return Optional.empty();
    }
    SortedMap<String, String> digests = new TreeMap<>();
    Set<String> failing = new TreeSet<>();
    for (Matcher entry = ENTRY.matcher(text); entry.find(); ) {
      digests.put(entry.group(1), entry.group(2));
      if (!entry.group(3).isEmpty()) {
        failing.add(entry.group(1));
      }
    }
    return Optional.of(new ActionsReport(process.group(1), digests, failing));
  }

  /** Whether the report proves that the process has this entry or lacks it. */
  boolean covers(String name) {
    return digests.containsKey(name) || !digests.containsKey(OTHERS);
  }

  String text() {
    StringBuilder text = new StringBuilder(FORMAT + process);
    digests.forEach((name, digest) ->
        text.append(" " + name + "=" + digest + (failing.contains(name) ? "!" : "")));
    return text.toString();
  }
}

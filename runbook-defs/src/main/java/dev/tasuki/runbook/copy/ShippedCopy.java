package dev.tasuki.runbook.copy;

import dev.tasuki.runbook.library.ShippedFiles;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The folder of a shipped runbook, as a copy under some id has it. */
public final class ShippedCopy {
  private static final int LONGEST_ID = 63;

  private ShippedCopy() {}

  /**
   * File name → content; empty if no such runbook is shipped. Under its own id the copy replaces
   * the shipped files. Under another id its blocks and guards are renamed too, so that editing them
   * leaves the shipped runbook as it is.
   */
  public static SortedMap<String, String> files(String shipped, String id) {
    SortedMap<String, String> folder = ShippedFiles.folder(shipped);
    SortedMap<String, String> parts = new TreeMap<>();
    folder.keySet().stream()
        .map(ShippedCopy::idOf)
        .filter(part -> !part.equals(shipped))
        .forEach(part -> parts.put(part, shipped.equals(id) ? part : partId(id, part)));
    SortedMap<String, String> files = new TreeMap<>();
    folder.forEach((name, content) -> {
      String text =
          content.replaceAll("\\b(runbook|test|from): " + shipped + "(?![\\w-])", "$1: " + id);
      for (Map.Entry<String, String> part : parts.entrySet()) {
        text = word(part.getKey()).matcher(text).replaceAll(part.getValue());
      }
      if (shipped.equals(id)) {
        text = text.replaceFirst("(?m)^(?:block|guard): .*\\R", "$0replaces: shipped\n");
      }
      files.put(parts.getOrDefault(idOf(name), id) + name.substring(name.indexOf('.')), text);
    });
    return files;
  }

  /** The shared blocks and guards that these files name; a copy keeps using the shipped ones. */
  public static List<String> shared(SortedMap<String, String> files) {
    String all = String.join("\n", files.values());
    return ShippedFiles.sharedIds().stream()
        .filter(id ->
            Pattern.compile("(?:run: |extends: |- |\\[|, )" + id + "(?![\\w/.-]| \\w)")
                .matcher(all)
                .find())
        .toList();
  }

  private static String idOf(String file) {
    return file.substring(0, file.indexOf('.'));
  }

  private static String partId(String id, String part) {
    int room = Math.min(id.length(), LONGEST_ID - part.length() - 1);
    return id.substring(0, room).replaceFirst("-$", "") + "-" + part;
  }

  private static Pattern word(String id) {
    return Pattern.compile("(?<![\\w.:-])" + id + "(?![\\w-])");
  }
}

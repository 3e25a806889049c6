package dev.tasuki.journal.chain;

import java.io.IOException;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The names of a journal's objects, the same in every store. */
public final class JournalNames {
  /** So many segments share a folder and an index. */
  public static final int VOLUME = 500;

  public static final String SEGMENTS = "segments/";
  public static final Pattern SEGMENT = Pattern.compile("segments/[0-9]{9}/([0-9]{12})[.]jsonl");

  private JournalNames() {}

  /** Lists a folder. */
  public interface Children {
    /** Whole names of what is directly in it; those of folders end in a slash. */
    List<String> of(String folder) throws IOException;
  }

  /** Of the segment of this number, from 1. */
  public static String segment(long number) {
    return SEGMENTS + padded((number - 1) / VOLUME, 9) + "/" + padded(number, 12) + ".jsonl";
  }

  /** Of the index of this volume, from 0. */
  public static String index(long volume) {
    return "index/" + padded(volume, 9) + ".tsv";
  }

  /** Of an attached text. */
  public static String file(String digest) {
    return "files/" + digest.replace("sha256:", "").replaceAll("[^0-9a-f]", "_") + ".json";
  }

  /** The number of a segment; 0 for any other name. */
  public static long numberOf(String name) {
    Matcher matcher = SEGMENT.matcher(name);
    return matcher.matches() ? Long.parseLong(matcher.group(1)) : 0;
  }

  /** {@link JournalStore#lastSegment} of a store that has folders. */
  public static long lastSegment(Children children) throws IOException {
    for (String volume : new TreeSet<>(children.of(SEGMENTS)).reversed()) {
      long last = children.of(volume).stream().mapToLong(JournalNames::numberOf).max().orElse(0);
      if (last > 0) {
        return last;
      }
    }
    return 0;
  }

  private static String padded(long number, int digits) {
    String text = Long.toString(number);
    return "0".repeat(Math.max(0, digits - text.length())) + text;
  }
}

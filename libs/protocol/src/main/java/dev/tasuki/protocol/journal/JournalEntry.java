package dev.tasuki.protocol.journal;

import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * One thing that happened. Texts are empty where they do not apply; each is cut to one bounded
 * line.
 *
 * @param id the same for every report of the same thing
 * @param kind a lower-case word; docs/operate/journal.md lists them
 * @param person who did it, as authenticated
 * @param text what lists show of it
 * @param details by name, anything that can be written as JSON; never a secret
 */
public record JournalEntry(
    String id,
    String kind,
    Instant at,
    String person,
    String run,
    String runbook,
    String target,
    String step,
    String text,
    SortedMap<String, Object> details) {
  private static final int LONGEST = 1_000;
  private static final Pattern UNPRINTABLE =
      Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}]+");

  public JournalEntry {
    kind = line(kind);
    at = at.truncatedTo(ChronoUnit.MILLIS);
    person = line(person);
    run = line(run);
    runbook = line(runbook);
    target = line(target);
    step = line(step);
    text = line(text);
    details = Collections.unmodifiableSortedMap(new TreeMap<>(details));
  }

  /** An entry with a random id, about no run. */
  public static JournalEntry of(
      String kind, Instant at, String person, String text, Map<String, ?> details) {
    return new JournalEntry(
        UUID.randomUUID().toString(),
        kind,
        at,
        person,
        "",
        "",
        "",
        "",
        text,
        new TreeMap<>(details));
  }

  /** The same about a run, whose id names its runbook and target. */
  public JournalEntry about(String runId, String path) {
    String[] parts = runId.split(":", -1);
    return parts.length < 3 ? about(runId, "", "", path) : about(runId, parts[0], parts[1], path);
  }

  /** The same about these. */
  public JournalEntry about(String runId, String runbookId, String targetName, String path) {
    return new JournalEntry(
        id, kind, at, person, runId, runbookId, targetName, path, text, details);
  }

  /**
   * The same with an id made of its kind, its run and this key, so that a repeat is stored once.
   */
  public JournalEntry once(String key) {
    return new JournalEntry(
        shortDigest(kind + "\n" + run + "\n" + key),
        kind,
        at,
        person,
        run,
        runbook,
        target,
        step,
        text,
        details);
  }

  /** The first 32 hexadecimal digits of a text's SHA-256. */
  public static String shortDigest(String text) {
    return Json.digestOfText(text).substring("sha256:".length()).substring(0, 32);
  }

  /** A text as one bounded line that a terminal can show. */
  public static String line(String text) {
    String cut = text.length() > LONGEST ? ShortText.of(text, LONGEST) : text;
    for (int i = 0; i < cut.length(); i++) {
      if (cut.charAt(i) < ' ' || cut.charAt(i) > '~') {
        return UNPRINTABLE.matcher(cut).replaceAll(" ");
      }
    }
    return cut;
  }
}

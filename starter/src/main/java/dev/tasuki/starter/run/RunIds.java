package dev.tasuki.starter.run;

import dev.tasuki.incidents.model.RestrictedIds;
import dev.tasuki.runs.signed.WorkflowIds;
import dev.tasuki.values.json.Json;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Readable run ids: {@code RUNBOOK:TARGET:HASH}, the hash being that of the start's cause. */
public final class RunIds {
  static final int HASH_LENGTH = 10;
  private static final String BASE32 = "abcdefghijklmnopqrstuvwxyz234567";

  /**
   * The maximum length of each name when an id must be shortened. It leaves room for the ids of
   * child runs.
   */
  private static final int PART = 80;

  private RunIds() {}

  /** The id of a run; the same cause gives the same id. */
  public static String of(String runbook, String target, List<String> cause) {
    return joined(runbook, target, hash(cause));
  }

  /** The same for a run that only one group may know of. */
  static String restricted(String runbook, String target, List<String> cause) {
    return joined(runbook, target, RestrictedIds.RUN_MARK + hash(cause).substring(1));
  }

  /** The cause of the run that takes the place of one that Temporal has lost. */
  static List<String> causeAfter(String lost) {
    return List.of("after", lost);
  }

  /** The id of that run; it is restricted if the lost one was. */
  static String after(String lost) {
    int last = lost.lastIndexOf(':') + 1;
    String hash = hash(causeAfter(lost));
    return lost.substring(0, last)
        + (lost.charAt(last) == RestrictedIds.RUN_MARK
            ? RestrictedIds.RUN_MARK + hash.substring(1)
            : hash);
  }

  private static String joined(String runbook, String target, String hash) {
    String whole = String.join(":", runbook, target, hash);
    return WorkflowIds.fits(whole)
        ? whole
        : String.join(":", WorkflowIds.fit(runbook, PART), WorkflowIds.fit(target, PART), hash);
  }

  /** The last part of an id; empty if the text is no run's id. */
  public static Optional<String> hashOf(String id) {
    int colon = id.lastIndexOf(':');
    String hash = id.substring(colon + 1);
    return colon > 0 && hash.length() == HASH_LENGTH ? Optional.of(hash) : Optional.empty();
  }

  /**
   * Whether this is a whole id; that of a child run is its parent's with the step's path behind.
   */
  public static boolean isWhole(String text) {
    return Stream.of(text.split(":", -1)).skip(1).anyMatch(part -> part.length() == HASH_LENGTH);
  }

  private static String hash(List<String> cause) {
    String hex = Json.digest(cause).substring("sha256:".length());
    // 13 hexadecimal digits hold 52 bits, of which 10 characters of base 32 take 50.
    BigInteger bits = new BigInteger(hex.substring(0, 13), 16);
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < HASH_LENGTH; i++) {
      text.append(BASE32.charAt(bits.shiftRight(5 * i).intValue() & 31));
    }
    return text.toString();
  }
}

package dev.tasuki.activities.aws;

import dev.tasuki.activities.handler.Proven;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.values.json.Json;
import java.net.IDN;

/**
 * The session name and source identity that CloudTrail shows. STS allows 64 characters of {@code
 * [\w+=,.@-]} for each.
 *
 * @param session identifies the run
 * @param source the approvers, or the requester if there are none
 */
record SessionNames(String session, String source) {
  /** For what belongs to no run. */
  static final SessionNames WORKER = new SessionNames("tasuki", "tasuki");

  private static final int LONGEST = 64;
  private static final int DIGITS = 8;

  static SessionNames of(RunReference run, Proven proven) {
    String first = run.firstRunId().substring(Math.max(0, run.firstRunId().length() - DIGITS));
    String source =
        proven.approvers().isEmpty()
            ? "requested-by=" + person(proven.requester())
            : "approved-by="
                + String.join("+", proven.approvers().stream().map(SessionNames::person).toList());
    return new SessionNames(
        fitted(run.workflowId(), LONGEST - DIGITS - 1) + "@" + fitted(first, DIGITS),
        fitted(source, LONGEST));
  }

  /** Punycode keeps a name in another script short, and any IDN tool reads it back. */
  private static String person(String name) {
    try {
      return IDN.toASCII(name, IDN.ALLOW_UNASSIGNED);
    } catch (IllegalArgumentException tooLongOrNoLetters) {
      return name + "=" + digest(name);
    }
  }

  /**
   * A truncated name ends with a digest of the full name, so that different names stay distinct.
   */
  private static String fitted(String text, int length) {
    String plain = text.replaceAll("[^\\w+=,.@-]", ".");
    return plain.length() <= length
        ? plain
        : plain.substring(0, length - DIGITS - 1) + "=" + digest(text);
  }

  private static String digest(String text) {
    String digest = Json.digestOfText(text);
    return digest.substring(digest.length() - DIGITS);
  }
}

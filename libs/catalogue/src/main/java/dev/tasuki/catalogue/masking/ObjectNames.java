package dev.tasuki.catalogue.masking;

import java.util.regex.Pattern;

/**
 * Recognizes the name of an object in an error, as in {@code volume "api-credentials" : secret "db"
 * not found}. What follows its colon is the cause, which a diagnosis reads, and not a credential.
 */
final class ObjectNames {
  private static final int CONTEXT = 80;

  private static final String KINDS =
      "volume|container|pod|deployment|statefulset|daemonset|replicaset|cronjob|namespace|configmap"
          + "|persistentvolume(?:claim)?|pvc|storageclass|(?:resource)?quota:?|sandbox";

  private static final Pattern AFTER_KIND =
      Pattern.compile("(?i)\\b(?:" + KINDS + "|lookup)s? (?:\\\\{0,3}[\"'])?\\z");
  private static final Pattern SENTENCE =
      Pattern.compile("\\[?[A-Za-z][a-z/']{0,14}(?:Path|Map)? [a-z\"\\\\]");

  /** How the causes of a failed request, pull or mount begin, whatever is named before them. */
  private static final Pattern CAUSE =
      Pattern.compile(
          "(?:net/http|https?2?|tls|remote error|kubernetes\\.io/\\w{1,20}): |(?:write|proxyconnect) tcp"
              + "|pull access |manifest unknown|executable file |i/o timeout|(?i:secret|configmap) \\\\{0,3}\"");

  private static final Pattern AFTER_IMAGE =
      Pattern.compile("(?i)\\bimage[\"']?:? \\\\{0,3}[\"']?\\z");
  private static final Pattern AFTER_DIAL =
      Pattern.compile("(?:dial (?:tcp|udp)[46]?|connect(?:ing)? to) \\z");
  private static final Pattern PORT = Pattern.compile("[0-9]{2,5}(?![\\w@])");

  private ObjectNames() {}

  /**
   * Whether the name before a colon is that of an object, host or image.
   *
   * @param name the position of the name
   * @param value the position of the unquoted text after the colon
   */
  static boolean isAt(String text, int name, int value, boolean quoted) {
    String before = text.substring(Math.max(0, name - CONTEXT), name);
    String after = text.substring(value, Math.min(text.length(), value + CONTEXT));
    if (text.charAt(value - 1) == ':') {
      return AFTER_IMAGE.matcher(before).find()
          || (AFTER_DIAL.matcher(before).find() && PORT.matcher(after).lookingAt());
    }
    // In "volume password: …", the second word is no name.
    boolean isName = quoted || text.substring(name, value).contains("-");
    return CAUSE.matcher(after).lookingAt()
        || (isName && AFTER_KIND.matcher(before).find() && SENTENCE.matcher(after).lookingAt());
  }
}

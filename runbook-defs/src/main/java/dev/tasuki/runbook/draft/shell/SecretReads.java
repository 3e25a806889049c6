package dev.tasuki.runbook.draft.shell;

import java.util.regex.Pattern;

/** Recognises commands that read a stored secret, whose value must stay out of a script's log. */
public final class SecretReads {
  private static final Pattern READS =
      Pattern.compile(
          "(?s)\\bget\\h[^|;]*?(?<![\\w-])secrets?\\b(?!-)[^|;]*?\\h(?:-o|--output|--template)(?![=\\h]*(?:name|wide))"
              + "|get-secret-value|--with-decryption|get-login-password|create-access-key|\\bvault\\h+(?:kv\\h+get|read)\\b"
              + "|\\b(?:create|get)[-\\h]token\\b|sops\\h+(?:-d|--decrypt)");
  private static final Pattern KEPT =
      Pattern.compile(
          "\\$\\(|`|(?<!2)>|\\|\\h*+(?!base64|jq|yq|e?grep|less|head|tail|cut|awk|sed|tr\\b)");

  private SecretReads() {}

  public static boolean in(String command) {
    return READS.matcher(command).find();
  }

  /** Whether the value goes to the screen, and not to a variable, a file or another program. */
  public static boolean prints(String command) {
    return in(command) && !KEPT.matcher(ShellCode.code(command)).find();
  }
}

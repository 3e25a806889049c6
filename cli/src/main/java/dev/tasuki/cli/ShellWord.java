package dev.tasuki.cli;

import dev.tasuki.values.type.VisibleText;

/** Quotes a word of a command that is shown for the user to copy. */
public final class ShellWord {
  private ShellWord() {}

  public static String of(String word) {
    String shown = VisibleText.of(word);
    return shown.matches("[-\\w./:=@,+]+") ? shown : "'" + shown.replace("'", "'\\''") + "'";
  }
}

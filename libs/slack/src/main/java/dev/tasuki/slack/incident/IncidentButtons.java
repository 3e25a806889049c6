package dev.tasuki.slack.incident;

/**
 * The names of buttons on the messages of an incident. Old messages keep them: never rename one.
 */
public final class IncidentButtons {
  private IncidentButtons() {}

  /** The button of a word, such as {@code news}. Its value is the id of the incident. */
  public static String of(String word) {
    return "tasuki.incident." + word;
  }
}

package dev.tasuki.runs.finding;

import java.util.Locale;

/** A sentence of a finding in both languages. */
public record FindingText(String en, String ja) {
  public String in(Locale language) {
    return language.getLanguage().equals("ja") && !ja.isEmpty() ? ja : en;
  }
}

package dev.tasuki.runbook.definition;

import java.util.Optional;

/** A number of a loop's items, such as {@code 10}, or a share of them, such as {@code 5%}. */
public record ItemCount(int number, boolean percent) {
  private static final int WHOLE = 100;

  /** Empty unless the text is a whole number or a percentage, from 1 on. */
  public static Optional<ItemCount> parse(String text) {
    if (!text.matches("[1-9][0-9]{0,4}|([1-9][0-9]?|100)%")) {
      return Optional.empty();
    }
    return Optional.of(new ItemCount(Integer.parseInt(text.replace("%", "")), text.endsWith("%")));
  }

  /** How many that is among so many items. A share is rounded down. */
  public int of(int items) {
    return percent ? items * number / WHOLE : number;
  }

  /** As it is written in a runbook. */
  public String text() {
    return number + (percent ? "%" : "");
  }
}

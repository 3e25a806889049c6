package dev.tasuki.record;

import java.util.Optional;

/**
 * What a run belongs to. The runs that it starts belong to the same.
 *
 * @param incident its id, such as {@code INC-2026-0142}; empty for none
 * @param drill whether it is practice
 */
public record Occasion(String incident, boolean drill) {
  private static final int LONGEST = 100;

  public Occasion {
    if (incident.length() > LONGEST) {
      throw new IllegalArgumentException("the id of an incident has at most 100 characters");
    }
  }

  /** Empty where a run belongs to nothing. */
  public static Optional<Occasion> of(String incident, boolean drill) {
    return incident.isEmpty() && !drill
        ? Optional.empty()
        : Optional.of(new Occasion(incident, drill));
  }
}

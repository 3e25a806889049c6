package dev.tasuki.runs.signed;

import java.util.Optional;

/**
 * What a run belongs to. The runs that it starts belong to the same.
 *
 * @param incident its id, such as {@code INC-2026-0142}; empty for none
 * @param drill whether it is practice
 * @param restrictedTo the only group, with {@code @}, that may know of the run
 * @param severity of the incident when the run was started; absent where the id is only a label.
 *     Where it is present, the run tells the incident how it goes
 * @param triage present for a diagnosis that the triage has started
 * @param agent the AI agent that started it, such as {@code api:holmes}
 * @param fix present for the fix of a diagnosis
 */
public record Occasion(
    String incident,
    boolean drill,
    Optional<String> restrictedTo,
    Optional<String> severity,
    Optional<Triage> triage,
    Optional<String> agent,
    Optional<FixOrigin> fix) {
  private static final int LONGEST = 100;

  public Occasion {
    if (incident.length() > LONGEST) {
      throw new IllegalArgumentException("the id of an incident has at most 100 characters");
    }
  }

  public Occasion(
      String incident, boolean drill, Optional<String> restrictedTo, Optional<String> severity) {
    this(
        incident,
        drill,
        restrictedTo,
        severity,
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /** One that is only a label. */
  public Occasion(String incident, boolean drill) {
    this(incident, drill, Optional.empty(), Optional.empty());
  }

  public Occasion startedBy(Triage by) {
    return new Occasion(incident, drill, restrictedTo, severity, Optional.of(by), agent, fix);
  }

  public Occasion proposedBy(String name) {
    return new Occasion(incident, drill, restrictedTo, severity, triage, Optional.of(name), fix);
  }

  public Occasion fixing(FixOrigin origin) {
    return new Occasion(
        incident, drill, restrictedTo, severity, triage, agent, Optional.of(origin));
  }

  /** Empty where a run belongs to nothing. */
  public static Optional<Occasion> of(String incident, boolean drill) {
    return incident.isEmpty() && !drill
        ? Optional.empty()
        : Optional.of(new Occasion(incident, drill));
  }
}

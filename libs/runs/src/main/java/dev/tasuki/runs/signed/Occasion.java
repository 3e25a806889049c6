package dev.tasuki.runs.signed;

import java.util.Optional;

/**
 * The context of a run, such as its incident or drill. Child runs inherit it.
 *
 * @param incident the incident's id, such as {@code INC-2026-0142}; empty for none
 * @param drill whether it is a drill
 * @param restrictedTo the only group, with {@code @}, that may see the run
 * @param severity the incident's severity when the run started; absent if the id is only a label.
 *     If present, the run reports its progress to the incident
 * @param triage present for a diagnosis that the triage started
 * @param agent the AI agent that started the run, such as {@code api:holmes}
 * @param fix present for the fix of a diagnosis
 * @param rerun present for a run that takes only the unfinished items of another
 */
public record Occasion(
    String incident,
    boolean drill,
    Optional<String> restrictedTo,
    Optional<String> severity,
    Optional<Triage> triage,
    Optional<String> agent,
    Optional<FixOrigin> fix,
    Optional<Rerun> rerun) {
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

  public Occasion(
      String incident,
      boolean drill,
      Optional<String> restrictedTo,
      Optional<String> severity,
      Optional<Triage> triage,
      Optional<String> agent,
      Optional<FixOrigin> fix) {
    this(incident, drill, restrictedTo, severity, triage, agent, fix, Optional.empty());
  }

  /** One that is only a label. */
  public Occasion(String incident, boolean drill) {
    this(incident, drill, Optional.empty(), Optional.empty());
  }

  public Occasion startedBy(Triage by) {
    return new Occasion(
        incident, drill, restrictedTo, severity, Optional.of(by), agent, fix, rerun);
  }

  public Occasion proposedBy(String name) {
    return new Occasion(
        incident, drill, restrictedTo, severity, triage, Optional.of(name), fix, rerun);
  }

  public Occasion fixing(FixOrigin origin) {
    return new Occasion(
        incident, drill, restrictedTo, severity, triage, agent, Optional.of(origin), rerun);
  }

  public Occasion limitedTo(Rerun items) {
    return new Occasion(
        incident, drill, restrictedTo, severity, triage, agent, fix, Optional.of(items));
  }

  /** Empty where a run belongs to nothing. */
  public static Optional<Occasion> of(String incident, boolean drill) {
    return incident.isEmpty() && !drill
        ? Optional.empty()
        : Optional.of(new Occasion(incident, drill));
  }
}

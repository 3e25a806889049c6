package dev.tasuki.starter.run;

import dev.tasuki.runs.signed.Person;

/** Who is away in a drill, and so may say nothing in its incident and its runs. */
public interface Absences {
  /**
   * Refuses a person who is away in the drill of this incident.
   *
   * @param target of the run, or of the incident
   * @throws dev.tasuki.values.error.RunbookException {@code NOT_ALLOWED}
   */
  void check(Person person, String incident, String target);
}

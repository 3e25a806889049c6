package dev.tasuki.runs.signed;

import java.util.List;

/**
 * Who did something, as the starter authenticated it.
 *
 * @param name of the person, or {@code alert:INTEGRATION} for an alert; in lower case
 * @param groups with their {@code @}, sorted, as configured at that time
 */
public record Person(String name, List<String> groups) {
  /**
   * Begins the name of the user of {@code tasuki run}. No member of a server can have such a name.
   */
  public static final String LOCAL = "local:";

  public Person {
    groups = groups.stream().sorted().toList();
  }

  /** Whether this is the user of {@code tasuki run}, who both requests and approves. */
  public boolean confirmsAlone() {
    return name.startsWith(LOCAL);
  }
}

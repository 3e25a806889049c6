package dev.tasuki.protocol.oneoff;

import dev.tasuki.runs.signed.Person;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Who proposes a one-off run.
 *
 * @param requester who answers for the run, and so cannot approve it
 * @param agent the AI agent that sends the proposal, for the requester or as the requester
 */
public record Proposer(Person requester, Optional<String> agent) {
  /** A member or an API client that proposes by itself. */
  public static Proposer of(Person person) {
    return new Proposer(person, Optional.empty());
  }

  /** The requester and the agent, of whom each needs the right. */
  public List<Person> all() {
    return Stream.concat(
            agent.map(name -> new Person(name, List.of())).stream(), Stream.of(requester))
        .distinct()
        .toList();
  }
}

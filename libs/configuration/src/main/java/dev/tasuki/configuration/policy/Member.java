package dev.tasuki.configuration.policy;

import java.util.List;
import java.util.Optional;

/**
 * A person.
 *
 * @param slackUser Slack's user id, such as {@code U012AB3CD}
 * @param substitute who decides in this person's place for a time
 */
public record Member(
    String name,
    Optional<String> slackUser,
    List<Token> tokens,
    Optional<Substitute> substitute,
    Contact contact) {
  public Member {
    tokens = List.copyOf(tokens);
  }

  /** One who is there. */
  public Member(String name, Optional<String> slackUser, List<Token> tokens) {
    this(name, slackUser, tokens, Optional.empty(), Contact.NONE);
  }
}

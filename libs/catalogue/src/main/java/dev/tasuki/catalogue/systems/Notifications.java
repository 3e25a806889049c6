package dev.tasuki.catalogue.systems;

import java.util.Set;

/**
 * The actions that only tell users something, so that no later change depends on their outcome. The
 * list is closed: a team's own action cannot be one. Runs replay by it, so changing it is a change
 * of the interpreter's rules.
 */
public final class Notifications {
  private static final Set<String> ACTIONS =
      Set.of("mail.send", "pager.event", "people.notify", "phone.call", "slack.post");

  private Notifications() {}

  public static boolean include(String action) {
    return ACTIONS.contains(action);
  }
}

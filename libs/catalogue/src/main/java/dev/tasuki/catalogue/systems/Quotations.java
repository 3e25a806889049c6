package dev.tasuki.catalogue.systems;

import java.util.Map;
import java.util.Set;

/**
 * The inputs of changes that only users read, and that may therefore quote an altered value. Runs
 * replay by these lists, so changing them is a change of the interpreter's rules.
 */
public final class Quotations {
  private static final Set<String> RECORDS =
      Set.of(
          "aws.support.case",
          "incident.diagnose",
          "incident.found",
          "incident.open",
          "incident.todo",
          "incident.update",
          "people.task",
          "slack.open-channel",
          "ticket.create",
          "ticket.update");

  private static final Map<String, Set<String>> DESCRIPTIONS =
      Map.of(
          "git.commit",
          Set.of("subject"),
          "git.open-pull-request",
          Set.of("title", "body"),
          "script.run",
          Set.of("preview"));

  private Quotations() {}

  /** Whether the whole action is a message, a ticket or an entry of an incident. */
  public static boolean onlyQuotes(String action) {
    return Notifications.include(action) || RECORDS.contains(action);
  }

  public static boolean mayQuote(String action, String input) {
    return onlyQuotes(action) || DESCRIPTIONS.getOrDefault(action, Set.of()).contains(input);
  }
}

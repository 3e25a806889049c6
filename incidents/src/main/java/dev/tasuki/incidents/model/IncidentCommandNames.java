package dev.tasuki.incidents.model;

import java.util.Map;

/** The names of incident commands, as they are typed in Slack and on the command line. */
public final class IncidentCommandNames {
  /** Former name to present name. Buttons and the API keep the former ones. */
  private static final Map<String, String> RENAMED =
      Map.of(
          "news", "status-update",
          "outside-news", "customer-update",
          "call", "page",
          "todo", "action-item",
          "todo-ticket", "action-item-ticket",
          "todo-done", "action-item-done",
          "figures", "metrics");

  private IncidentCommandNames() {}

  /** The present name of a command; any other word is returned as it is. */
  public static String current(String name) {
    return RENAMED.getOrDefault(name, name);
  }
}

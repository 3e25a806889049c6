package dev.tasuki.incidents.model;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The names of incident commands, as they are typed in Slack and on the command line. */
public final class IncidentCommandNames {
  /** The commands that are typed under another name than the API and the buttons have. */
  private static final Map<String, String> TYPED =
      Map.of(
          "news", "status-update",
          "outside-news", "customer-update",
          "call", "page",
          "todo", "action-item",
          "todo-ticket", "action-item-ticket",
          "todo-done", "action-item-done");

  /**
   * A run sends it with the result of its search for cleanup items, which no user can stand in for.
   */
  private static final String ONLY_OF_RUNS = "found";

  private IncidentCommandNames() {}

  /** Every command by its name in the API, as {@link IncidentCommand} declares it. */
  public static SortedMap<String, Class<? extends Record>> declared() {
    SortedMap<String, Class<? extends Record>> commands = new TreeMap<>();
    for (JsonSubTypes.Type type : IncidentCommand.class.getAnnotation(JsonSubTypes.class).value()) {
      commands.put(type.name(), type.value().asSubclass(Record.class));
    }
    return commands;
  }

  /** Those that the command line, Slack and the console must offer; a test of each checks that. */
  public static List<String> ofUsers() {
    return declared().keySet().stream().filter(name -> !name.equals(ONLY_OF_RUNS)).toList();
  }

  /** What users type for the command that has this name in the API or on a button. */
  public static String typed(String name) {
    return TYPED.getOrDefault(name, name);
  }
}

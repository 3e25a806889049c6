package dev.tasuki.configuration.local;

import java.util.Map;
import java.util.TreeMap;

/**
 * The variables that the launcher has changed, such as the locale. {@code java.sh} keeps copies.
 */
public final class LauncherVariables {
  private static final String COPY = "_TASUKI_WAS_";

  private LauncherVariables() {}

  /** Makes the environment that of the shell in which the command was typed. */
  public static void restore(Map<String, String> environment) {
    for (Map.Entry<String, String> copy : new TreeMap<>(environment).entrySet()) {
      if (!copy.getKey().startsWith(COPY)) {
        continue;
      }
      environment.remove(copy.getKey());
      String name = copy.getKey().substring(COPY.length());
      if (copy.getValue().isEmpty()) {
        environment.remove(name);
      } else {
        environment.put(name, copy.getValue().substring("=".length()));
      }
    }
  }
}

package dev.tasuki.configuration.installation;

import java.nio.file.Path;
import java.util.Map;

/** A folder of the user's own, where the XDG Base Directory Specification has it. */
public enum UserFolder {
  /** What may be deleted at any time: {@code ${XDG_CACHE_HOME:-~/.cache}/tasuki}. */
  CACHE("XDG_CACHE_HOME", ".cache"),
  /** What outlives a process: {@code ${XDG_STATE_HOME:-~/.local/state}/tasuki}. */
  STATE("XDG_STATE_HOME", ".local/state");

  private final String variable;
  private final String usual;

  UserFolder(String variable, String usual) {
    this.variable = variable;
    this.usual = usual;
  }

  /** Where it is for a process with this environment. */
  public Path in(Map<String, String> environment) {
    String named = environment.getOrDefault(variable, "");
    Path folder =
        named.isEmpty()
            ? Path.of(environment.getOrDefault("HOME", System.getProperty("user.home")), usual)
            : Path.of(named);
    return folder.resolve("tasuki");
  }
}

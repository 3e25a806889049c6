package dev.tasuki.activities.script.shell;

/**
 * What a {@link RemoteShell} printed, decoded as UTF-8. It may contain secrets.
 *
 * @param exitStatus -1 if the shell ended without one
 */
public record ShellResult(int exitStatus, String stdout, String stderr) {
  @Override
  public String toString() {
    return "ShellResult[exitStatus=" + exitStatus + "]";
  }
}

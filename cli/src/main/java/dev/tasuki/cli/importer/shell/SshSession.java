package dev.tasuki.cli.importer.shell;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A login with ssh. Each script for the commands after it logs in again and runs them there. */
public final class SshSession {
  /** The login, without the request for a terminal. */
  public final String login;

  /** The {@code cd} commands so far, which each script repeats. */
  public final List<String> moves = new ArrayList<>();

  /** The variables that were set on the host, and ended with their script. */
  public final Set<String> variables = new HashSet<>();

  private SshSession(String login) {
    this.login = login;
  }

  /** Whether the command does nothing but change the directory. */
  public static boolean moves(String command) {
    return command.matches("cd\\h[^\\n;&|]*");
  }

  /** Empty unless the command does nothing but log in with ssh. */
  public static Optional<SshSession> openedBy(String command) {
    String code = CommandWrappers.code(command).stripTrailing();
    boolean opens =
        code.matches("ssh\\h[^;&|\\n]*")
            && !code.matches(".*\\h-\\w*[NLRDfW].*")
            && TerminalCommands.in(command).isPresent();
    String login = command.substring(0, code.length()).replaceAll("\\h-tt?(?=\\h|$)", "");
    return opens ? Optional.of(new SshSession(login)) : Optional.empty();
  }
}

package dev.tasuki.activities.script.ssh;

import dev.tasuki.activities.script.shell.RemoteShell;
import dev.tasuki.activities.script.shell.ShellResult;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Optional;

/** Runs {@code sh} at the end of a route, optionally through sudo. */
final class SshShell implements RemoteShell {
  private final SshConnector connector;
  private final IdleSessions idle;
  private final MachineAccount worker;
  private final SshRoute route;
  private final Optional<String> sudo;

  private record Ready(StrictSession session, ShellChannel shell) {}

  SshShell(
      SshConnector connector,
      IdleSessions idle,
      MachineAccount worker,
      SshRoute route,
      Optional<String> sudo) {
    this.connector = connector;
    this.idle = idle;
    this.worker = worker;
    this.route = route;
    this.sudo = sudo;
  }

  @Override
  public ShellResult run(byte[] program, Duration timeout, Runnable beforeSending) {
    Ready ready = ready();
    boolean reusable = false;
    try {
      beforeSending.run();
      ShellResult result = ready.shell().run(program, timeout);
      reusable = true;
      return result;
    } catch (IOException e) {
      throw unknown(e);
    } catch (InterruptedException e) {
      throw unknown(interrupted());
    } finally {
      if (reusable) {
        idle.keep(route, ready.session());
      } else {
        ready.session().close(true);
      }
    }
  }

  private Ready ready() {
    try {
      Optional<StrictSession> kept = idle.take(route);
      if (kept.isPresent()) {
        try {
          return greet(kept.get());
        } catch (IOException diedWhileIdle) {
          // Nothing of the program was sent, so a new connection repeats nothing.
        }
      }
      return greet(connector.open(route));
    } catch (IOException e) {
      throw route.unreachable(e);
    } catch (InterruptedException e) {
      throw route.unreachable(interrupted());
    }
  }

  private Ready greet(StrictSession session) throws IOException, InterruptedException {
    // The reader of tasuki.yml admits no user name that needs quoting.
    String command = sudo.map(user -> "sudo -n -H -u " + user + " -- sh").orElse("sh");
    try {
      ShellChannel shell = ShellChannel.open(session, command);
      if (isWorkersAccount(shell)) {
        throw new RunbookException(
            RunbookError.TARGET_DENIED,
            Text.of("ssh.own-account", route.host().name(), sudo.orElse(route.user())));
      }
      return new Ready(session, shell);
    } catch (IOException | InterruptedException | RuntimeException e) {
      session.close(true);
      throw e;
    }
  }

  /** The boot id is cheap to ask for, and rules out every other machine. */
  private boolean isWorkersAccount(ShellChannel shell) throws IOException, InterruptedException {
    return worker.mayBeOn(ask(shell, MachineAccount.BOOT_COMMAND))
        && worker.equals(new MachineAccount(ask(shell, MachineAccount.COMMAND)));
  }

  private String ask(ShellChannel shell, String command) throws IOException, InterruptedException {
    return shell.ask(command).orElseThrow(() -> noShell(shell.complaint()));
  }

  private RunbookException noShell(String complaint) {
    String host = route.host().name();
    if (complaint.isEmpty()) {
      // A host that is shutting down kills the shell without a word.
      return new RunbookException(
          RunbookError.TARGET_UNSENT, Text.of("ssh.shell-ended", host, route.user()));
    }
    return new RunbookException(
        RunbookError.TARGET_DENIED,
        sudo.map(user -> Text.of("ssh.no-sudo", host, route.user(), user, complaint))
            .orElseGet(() -> Text.of("ssh.no-shell", host, route.user(), complaint)));
  }

  private RunbookException unknown(IOException cause) {
    return new RunbookException(
        RunbookError.OUTCOME_UNKNOWN,
        Text.of("ssh.interrupted", route.host().name(), SshRoute.reason(cause)),
        cause);
  }

  private static IOException interrupted() {
    Thread.currentThread().interrupt();
    return new InterruptedIOException();
  }
}

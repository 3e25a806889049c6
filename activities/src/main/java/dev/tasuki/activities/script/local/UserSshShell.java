package dev.tasuki.activities.script.local;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.activities.script.shell.RemoteShell;
import dev.tasuki.activities.script.shell.ShellProgram;
import dev.tasuki.activities.script.shell.ShellResult;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.configuration.ssh.SshHop;
import dev.tasuki.configuration.ssh.UserSsh;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.time.LoadAwareDeadline;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Runs {@code sh} on a host through the user's own {@code ssh}, which brings the agent, the keys
 * and the known hosts. The command line fixes every hop, whatever the configuration says by now.
 *
 * @param sockets a private folder, through which requests share a login
 */
record UserSshShell(UserSsh ssh, SshHop host, Path sockets) implements RemoteShell {
  private static final String GREETING = "tasuki-shell-ready";
  private static final Duration LOGGING_IN = Duration.ofMinutes(1);
  private static final int SSH_FAILED = 255;

  /** ssh has one exit code for all its failures. Trying again does not help with these. */
  private static final Pattern DENIED =
      Pattern.compile(
          "Host key verification failed|Permission denied|Too many authentication|Unable to negotiate|Bad (owner|configuration)");

  private static final List<String> STRICT =
      List.of(
          "BatchMode=yes",
          "StrictHostKeyChecking=yes",
          "NoHostAuthenticationForLocalhost=no",
          "VerifyHostKeyDNS=no",
          "UpdateHostKeys=no",
          "ForwardAgent=no",
          "ForwardX11=no",
          "GSSAPIDelegateCredentials=no",
          "ClearAllForwardings=yes",
          "Tunnel=no",
          "PermitLocalCommand=no",
          "RemoteCommand=none",
          "RequestTTY=no",
          "ConnectTimeout=20",
          "ServerAliveInterval=10",
          "ServerAliveCountMax=3",
          "LogLevel=ERROR");

  @Override
  public ShellResult run(byte[] program, Duration timeout, Runnable beforeSending) {
    Path log = sockets.resolve(UUID.randomUUID() + ".log");
    Process process = start(log);
    boolean sent = false;
    try {
      Future<String> stderr = MachineShell.read(process.getErrorStream());
      LoadAwareDeadline login = LoadAwareDeadline.after(LOGGING_IN);
      if (!login.await(greet(process))) {
        int status = login.await(process.onExit()).exitValue();
        String ofJumps = Files.exists(log) ? new String(Files.readAllBytes(log), UTF_8) : "";
        throw notLoggedIn(status, ofJumps + login.await(stderr));
      }
      Future<String> stdout = MachineShell.read(process.getInputStream());
      beforeSending.run();
      sent = true;
      LoadAwareDeadline deadline = LoadAwareDeadline.after(timeout);
      try (OutputStream input = process.getOutputStream()) {
        input.write(program);
      }
      int status = deadline.await(process.onExit()).exitValue();
      if (status == SSH_FAILED) {
        throw failed(true, Text.of("ssh.closed"));
      }
      return new ShellResult(status, deadline.await(stdout), deadline.await(stderr));
    } catch (IOException | ExecutionException | TimeoutException e) {
      throw failed(sent, CauseText.of(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw failed(sent, CauseText.of(e));
    } finally {
      process.destroyForcibly();
      var _ = log.toFile().delete();
    }
  }

  private Process start(Path log) {
    // The user's own shared connection is never taken, since it may lead to an earlier address.
    Path socket = sockets.resolve(Json.digest(host).substring("sha256:".length()).substring(0, 24));
    socket.toFile().deleteOnExit();
    List<String> command = command(host, log);
    command.addAll(
        List.of(
            "-oControlMaster=auto",
            "-oControlPersist=30",
            "-oControlPath=" + socket,
            "--",
            host.alias(),
            "sh"));
    ProcessBuilder builder = ssh.process(command);
    // It runs the command for a jump host, which is quoted for this shell.
    builder.environment().put("SHELL", "/bin/sh");
    return UserSsh.start(builder);
  }

  private List<String> command(SshHop hop, Path log) {
    List<String> command = new ArrayList<>(ssh.program());
    STRICT.forEach(option -> command.add("-o" + option));
    command.addAll(
        List.of(
            "-oHostName=" + hop.address().replace("%", "%%"),
            "-l" + hop.user(),
            "-p" + hop.port(),
            "-oProxyCommand=" + hop.jump().map(jump -> tunnel(jump, hop, log)).orElse("none")));
    hop.keyAlias().ifPresent(name -> command.add("-oHostKeyAlias=" + name));
    // With the address fixed, the "Match host" that names a key may no longer apply.
    hop.identityFiles().forEach(file -> command.add("-oIdentityFile=\"" + file + "\""));
    hop.settings().forEach(setting -> command.add("-o" + setting));
    return command;
  }

  /**
   * ProxyJump would not pass the options on. ssh discards a proxy's errors, so they go to a file.
   */
  private String tunnel(SshHop jump, SshHop to, Path log) {
    List<String> command = command(jump, log);
    command.addAll(
        List.of(
            "-oControlPath=none",
            "-E" + log,
            "-W[" + to.address() + "]:" + to.port(),
            "--",
            jump.alias()));
    return command.stream()
        .map(ShellProgram::quote)
        .collect(Collectors.joining(" "))
        .replace("%", "%%");
  }

  /** Whether the shell answers. Until then, it is certain that nothing was sent. */
  private static Future<Boolean> greet(Process process) {
    FutureTask<Boolean> greeting =
        new FutureTask<>(() -> {
          try {
            process.getOutputStream().write(("echo " + GREETING + "\n").getBytes(UTF_8));
            process.getOutputStream().flush();
          } catch (IOException endedAlready) {
            return false;
          }
          // Nothing follows the greeting yet, so the reader takes nothing of the answer.
          return process.inputReader(UTF_8).lines().anyMatch(line -> line.endsWith(GREETING));
        });
    Thread.ofPlatform().name("tasuki-shell").daemon().start(greeting);
    return greeting;
  }

  private RunbookException notLoggedIn(int status, String printed) {
    // A changed host key comes with a long warning, whose last lines name the cause.
    List<String> lines = Masks.over(printed).strip().lines().toList();
    String last = String.join(" ", lines.subList(Math.max(0, lines.size() - 4), lines.size()));
    boolean denied = status != SSH_FAILED || DENIED.matcher(printed).find();
    return new RunbookException(
        denied ? RunbookError.TARGET_DENIED : RunbookError.TARGET_UNSENT,
        Text.of(
            "ssh.user.no-login",
            host.alias(),
            host.way(),
            ShortText.of(last.replaceAll("[\\p{C}\\s]+", " "), 400)));
  }

  private RunbookException failed(boolean sent, Text why) {
    return sent
        ? new RunbookException(
            RunbookError.OUTCOME_UNKNOWN, Text.of("ssh.interrupted", host.alias(), why))
        : new RunbookException(
            RunbookError.TARGET_UNSENT, Text.of("ssh.unreachable", host.alias(), why));
  }
}

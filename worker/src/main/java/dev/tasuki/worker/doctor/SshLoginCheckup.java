package dev.tasuki.worker.doctor;

import dev.tasuki.activities.script.shell.RemoteShell;
import dev.tasuki.activities.script.ssh.SshEndpoint;
import dev.tasuki.activities.script.ssh.SshShells;
import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.configuration.runner.RunnerIdentity;
import dev.tasuki.configuration.runner.SshRunner;
import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.ErrorText;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Checks an identity's key files, and opens a shell on each listed host as a script would. */
record SshLoginCheckup(
    String runner, SshRunner ssh, RunnerIdentity identity, SshShells shells, Locale language)
    implements Checkup {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Longer than one connection and login may take, and shorter than the doctor waits. */
  private static final Duration FOR_ALL_HOSTS = Duration.ofSeconds(45);

  private static final int AT_ONCE = 16;
  private static final int MOST_NAMED = 10;

  @Override
  public String part() {
    return Runner.KEY + "." + runner + ".identities." + identity.name();
  }

  @Override
  public List<Diagnosis> look() {
    shells.checkFiles(ssh, identity);
    if (ssh.hosts().isEmpty()) {
      return List.of(Diagnosis.leftOut(part(), Text.of("runner.doctor.keys-only").in(language)));
    }
    List<String> reached = new ArrayList<>();
    List<String> late = new ArrayList<>();
    SequencedMap<String, RunbookException> failed = new LinkedHashMap<>();
    Iterator<SshRunner.Host> hosts = ssh.hosts().iterator();
    for (Future<Optional<RunbookException>> login : logInEverywhere()) {
      String host = hosts.next().name();
      switch (login.state()) {
        case SUCCESS ->
            login
                .resultNow()
                .ifPresentOrElse(why -> failed.put(host, why), () -> reached.add(host));
        case FAILED -> throw new IllegalStateException(login.exceptionNow());
        case CANCELLED, RUNNING -> late.add(host);
      }
    }
    if (reached.isEmpty() && !failed.isEmpty()) {
      throw failed.firstEntry().getValue();
    }
    return report(reached, failed, late);
  }

  private List<Future<Optional<RunbookException>>> logInEverywhere() {
    ExecutorService threads =
        Executors.newFixedThreadPool(AT_ONCE, Thread.ofPlatform().daemon().factory());
    try {
      return threads.invokeAll(
          ssh.hosts().stream()
              .<Callable<Optional<RunbookException>>>map(host -> () -> failureAt(host))
              .toList(),
          FOR_ALL_HOSTS.toSeconds(),
          TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the logins were interrupted", e);
    } finally {
      threads.shutdownNow();
    }
  }

  private Optional<RunbookException> failureAt(SshRunner.Host host) {
    try (RemoteShell shell = shells.open(ssh, identity, () -> SshEndpoint.of(host))) {
      var _ = shell.run("exit\n".getBytes(StandardCharsets.UTF_8), TIMEOUT, () -> {});
      return Optional.empty();
    } catch (RunbookException e) {
      return Optional.of(e);
    }
  }

  /** A host that fails among others that work is only a warning, since a run can go without it. */
  private List<Diagnosis> report(
      List<String> reached, SequencedMap<String, RunbookException> failed, List<String> late) {
    List<Diagnosis> found = new ArrayList<>();
    int all = ssh.hosts().size();
    if (!reached.isEmpty()) {
      found.add(
          Diagnosis.good(
              part(), text("runner.doctor.login", identity.principal(), reached.size(), all)));
    }
    if (!failed.isEmpty()) {
      found.add(
          Diagnosis.warning(
              part(),
              text("runner.doctor.login.failed", named(List.copyOf(failed.keySet()))),
              ErrorText.of(failed.firstEntry().getValue(), language)));
    }
    if (!late.isEmpty()) {
      found.add(
          Diagnosis.unknown(
              part(),
              text("runner.doctor.login.late", FOR_ALL_HOSTS.toSeconds(), named(late)),
              text("checkup.again")));
    }
    return found;
  }

  private static Text named(List<String> hosts) {
    return ShortList.inWords(hosts, MOST_NAMED);
  }

  private String text(String key, Object... arguments) {
    return Text.of(key, arguments).in(language);
  }
}

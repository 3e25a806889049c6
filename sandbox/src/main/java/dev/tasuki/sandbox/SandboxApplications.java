package dev.tasuki.sandbox;

import dev.tasuki.configuration.installation.Installation;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.Supervisor;
import dev.tasuki.sandbox.process.Application;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A sandbox's worker and starter, as processes or embedded in this JVM. */
final class SandboxApplications {
  /** Writing an archive of classes takes over a minute on two very busy cores. */
  private static final Duration FIRST_END = Duration.ofMinutes(3);

  private final SandboxOptions options;
  private final StateFolder folder;
  private boolean reloads;
  private final Supervisor supervisor;
  private final SandboxHost host;
  private final Map<Application, Runnable> stopsOfEmbedded = new EnumMap<>(Application.class);

  SandboxApplications(
      SandboxOptions options, StateFolder folder, Supervisor supervisor, SandboxHost host) {
    this.host = host;
    this.supervisor = supervisor;
    this.options = options;
    this.folder = folder;
  }

  void reloadRunbooks() {
    reloads = true;
  }

  void launch(Application... these) {
    for (Application one : these) {
      if (!isEmbedded(one) && !hasProcess(one)) {
        host.embed(one, place(one), reloads).ifPresent(stop -> stopsOfEmbedded.put(one, stop));
      }
    }
    launchProcesses(Stream.of(these).filter(one -> !isEmbedded(one)).toList());
  }

  void launchProcesses(List<Application> these) {
    for (Application one : these) {
      stopEmbedded(one);
      if (!hasProcess(one)) {
        supervisor.start(one.module(), () -> one.launch(place(one), reloads));
      }
    }
    these.forEach(one -> one.awaitReady(running(one), place(one), supervisor::check));
  }

  private boolean isEmbedded(Application application) {
    return stopsOfEmbedded.containsKey(application);
  }

  private boolean hasProcess(Application application) {
    return supervisor.process(application.module()).filter(ChildProcess::alive).isPresent();
  }

  private void stopEmbedded(Application application) {
    Optional.ofNullable(stopsOfEmbedded.remove(application)).ifPresent(Runnable::run);
  }

  void kill(Application application) {
    if (isEmbedded(application)) {
      throw new IllegalStateException(
          "the %s runs in this JVM and cannot be killed; call startAsProcess first"
              .formatted(application.module()));
    }
    running(application).kill();
  }

  Stream<ChildProcess> processes() {
    return Stream.of(Application.values())
        .flatMap(one -> supervisor.process(one.module()).stream());
  }

  void endAll() {
    stopEmbedded(Application.STARTER);
    stopEmbedded(Application.WORKER);
    Stream.of(Application.values())
        .filter(one -> supervisor.process(one.module()).isPresent())
        .map(one -> Await.beside(() -> end(one)))
        .toList()
        .forEach(Await::result);
  }

  private ChildProcess end(Application application) {
    ChildProcess running = running(application);
    if (running.alive() && !application.archived(place(application))) {
      options
          .progress()
          .accept(Text.of("demo.progress.classes", application.module()).in(options.language()));
      running.stop(FIRST_END);
    }
    running.kill();
    return running;
  }

  private Application.Place place(Application application) {
    int port =
        switch (application) {
          case WORKER -> options.ports().workerManagement();
          case STARTER -> options.ports().starterManagement();
        };
    return new Application.Place(
        Installation.at(options.home()),
        folder.configuration(),
        port,
        options.environment(),
        folder.log(application.module()));
  }

  private ChildProcess running(Application application) {
    return supervisor
        .process(application.module())
        .orElseThrow(() ->
            new IllegalStateException("the " + application.module() + " has not been started"));
  }
}

package dev.tasuki.sandbox;

import dev.tasuki.configuration.installation.Installation;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.Supervisor;
import dev.tasuki.sandbox.process.Application;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The processes of a sandbox's worker and starter. */
final class SandboxApplications {
  /** Writing an archive of classes takes over a minute on two very busy cores. */
  private static final Duration FIRST_END = Duration.ofMinutes(3);

  private final SandboxOptions options;
  private final StateFolder folder;
  private boolean reloads;
  private final Supervisor supervisor;

  SandboxApplications(SandboxOptions options, StateFolder folder, Supervisor supervisor) {
    this.supervisor = supervisor;
    this.options = options;
    this.folder = folder;
  }

  void reloadRunbooks() {
    reloads = true;
  }

  void launch(Application... these) {
    List.of(these)
        .forEach(one -> supervisor.start(one.module(), () -> one.launch(place(one), reloads)));
    List.of(these).forEach(one -> one.awaitReady(running(one), place(one), supervisor::check));
  }

  void kill(Application application) {
    running(application).kill();
  }

  Stream<ChildProcess> processes() {
    return Stream.of(Application.values())
        .flatMap(one -> supervisor.process(one.module()).stream());
  }

  void endAll() {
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
        .orElseThrow(
            () ->
                new IllegalStateException("the " + application.module() + " has not been started"));
  }
}

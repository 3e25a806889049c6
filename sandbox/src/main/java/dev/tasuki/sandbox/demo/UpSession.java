package dev.tasuki.sandbox.demo;

import dev.tasuki.processes.Await;
import dev.tasuki.runs.view.StartCommandLine;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.SandboxOptions.Cluster;
import dev.tasuki.sandbox.aws.scenario.AwsScenario;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.sandbox.scenario.OpenSandbox;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** {@code tasuki up} without a configuration, from its start until it is interrupted. */
final class UpSession {
  private static final Duration GLANCE = Duration.ofSeconds(1);

  private final Screen screen;
  private final Locale language;
  private final SandboxOptions options;

  UpSession(Screen screen, SandboxOptions options) {
    this.screen = screen;
    this.language = screen.language();
    this.options = options;
  }

  /**
   * Runs it.
   *
   * @param links tells the addresses of its parts
   */
  void run(
      List<Path> folders,
      Optional<Path> settings,
      Optional<AwsScenario> aws,
      Consumer<Sandbox> links)
      throws IOException {
    try (OpenSandbox open = new OpenSandbox(options, folders)) {
      OwnRunbooks own = new OwnRunbooks(open, folders, settings.map(OwnSettings::new), screen);
      own.load();
      options.progress().accept(Text.of("demo.progress.applications").in(screen.language()));
      open.startApplications();
      aws.ifPresent(open.sandbox().aws()::play);
      try (LoopbackHttp _ = UpControl.serve(open.sandbox(), name -> bringAbout(open, name))) {
        links.accept(open.sandbox());
        howToUse(open.sandbox());
        keepGoing(open, own);
      }
    }
  }

  private void howToUse(Sandbox sandbox) {
    screen.line(Text.of("demo.up.exports", DemoPerson.TARO).in(language));
    // Never broken, so that they can be pasted.
    screen.out().println("  export TASUKI_SERVER=" + sandbox.starterUrl());
    screen
        .out()
        .println(
            "  export TASUKI_TOKEN=$(cat "
                + StartCommandLine.quoted(sandbox.tokenFile(DemoPerson.TARO).toString())
                + ")");
    screen
        .out()
        .println(
            "  export KUBECONFIG=" + StartCommandLine.quoted(sandbox.usersKubeconfig().toString()));
    screen.line("");
    String nodes =
        sandbox.kubernetes().nodes().stream()
            .map(node -> node.at("/metadata/name").asText())
            .collect(Collectors.joining(", "));
    screen.line(
        Text.of("demo.up.next", sandbox.clusterName(), nodes, DemoPerson.HANAKO).in(language));
    screen.out().println("  ./tasuki diagnose shop");
    screen.line(Text.of("demo.up.kubectl").in(language));
    screen.out().println("  kubectl -n shop get deployments,pods");
    screen.line(Text.of("demo.up.one-off").in(language));
    String deployment = options.cluster() == Cluster.FAKE ? "api" : "web";
    screen.out().println("  echo 'kubectl -n shop scale deploy/" + deployment + " --replicas=9' |");
    screen.out().println("    ./tasuki do --target prod-a --reason 'More load' --yes --watch");
    screen.line("");
    screen.line(Text.of("demo.keep").in(language));
  }

  /**
   * Keeps the sandbox running. A server that crashes ends the user's session. Any other error is
   * printed once.
   */
  private void keepGoing(OpenSandbox open, OwnRunbooks own) {
    String told = "";
    while (!Thread.currentThread().isInterrupted()) {
      Await.pause(GLANCE);
      open.sandbox().supervise();
      try {
        own.loadIfChanged();
        open.keepGoing();
      } catch (IOException | RuntimeException e) {
        if (!told.equals(failed(e))) {
          told = failed(e);
          screen.line(told);
        }
      }
    }
  }

  private UpControl.ScenarioReply bringAbout(OpenSandbox open, String name) {
    Optional<Cluster> needed = OpenSandbox.needed(name, options.cluster());
    if (needed.isPresent()) {
      String kind = needed.get().name().toLowerCase(Locale.ROOT);
      return new UpControl.ScenarioReply(
          false, Text.of("demo.up.cluster", name, kind).in(language));
    }
    try {
      return new UpControl.ScenarioReply(true, whatNext(open.bringAbout(name)));
    } catch (IOException | RuntimeException e) {
      return new UpControl.ScenarioReply(false, failed(e));
    }
  }

  private String whatNext(OpenSandbox.Failure failure) {
    List<String> lines = new ArrayList<>();
    lines.add(
        Text.of(failure.runs().isEmpty() ? "demo.up.no-alert" : "demo.up.alert").in(language));
    failure.runs().forEach(run -> lines.add("  ./tasuki show " + run + " --watch"));
    List<String> parameters = new ArrayList<>();
    failure
        .parameters()
        .forEach((name, value) ->
            parameters.add(
                "-p " + StartCommandLine.quoted(name + "=" + StartCommandLine.typed(value))));
    if (failure.runs().isEmpty()) {
      parameters.add("--mode diagnose --watch");
      lines.add(
          "  ./tasuki start %s --target %s %s"
              .formatted(failure.runbook(), failure.target(), String.join(" ", parameters)));
    } else if (!parameters.isEmpty()) {
      lines.add(Text.of("demo.up.parameters", failure.runbook()).in(language));
      parameters.forEach(parameter -> lines.add("  " + parameter));
    }
    return String.join("\n", lines);
  }

  private String failed(Exception e) {
    return Text.of("demo.scenario.failed", String.valueOf(e.getMessage()), options.folder())
        .in(language);
  }
}

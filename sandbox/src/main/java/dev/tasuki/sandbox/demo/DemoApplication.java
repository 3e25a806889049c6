package dev.tasuki.sandbox.demo;

import dev.tasuki.configuration.installation.Installation;
import dev.tasuki.configuration.installation.InternalErrors;
import dev.tasuki.configuration.installation.RenderTool;
import dev.tasuki.runs.terminal.LiveArea;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.ShownLinks;
import dev.tasuki.sandbox.aws.scenario.AwsScenario;
import dev.tasuki.sandbox.aws.wire.WireModels;
import dev.tasuki.sandbox.scenario.FailureScenario;
import dev.tasuki.sandbox.scenario.NodeOutage;
import dev.tasuki.sandbox.scenario.ScenarioFiles;
import dev.tasuki.sandbox.scenario.ScenarioSandbox;
import dev.tasuki.sandbox.tools.RenderToolFetch;
import dev.tasuki.sandbox.tools.ToolsCache;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.ErrorText;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * {@code demo [--scenario NAME] [--unattended] [--keep] [--state FOLDER] [--real]}, {@code up
 * [--state FOLDER] [--real] [--aws FILE] [--runbooks FOLDER] [--settings FILE]}, {@code up
 * --scenario NAME} and {@code tools [--kubernetes]}; {@code --real} is for a real Kubernetes
 * control plane, and {@code --containers} in its place for real nodes too. It needs the system
 * property {@code tasuki.home} or the variable {@code TASUKI_HOME}: the checkout, built, or what
 * the archive unpacks to.
 *
 * <p>Ends with 0 when everything held, 1 when something did not, 2 on wrong usage, 3 when something
 * that is needed is missing.
 */
public final class DemoApplication {
  private static final Set<String> FLAGS =
      Set.of("--unattended", "--keep", "--kubernetes", "--real", "--containers");

  private final Map<String, String> environment;
  private final Screen screen;
  private final Locale language;
  private final Path home;
  private volatile boolean finished;

  private DemoApplication(Map<String, String> environment, PrintStream out, Path home) {
    this.environment = environment;
    this.screen = Screen.of(environment, out);
    this.language = screen.language();
    this.home = home;
  }

  /** Runs it and ends this JVM, also if the command line that has started it is killed. */
  public static void main(String[] arguments) {
    InternalErrors.exitOnUncaught(System.err);
    ProcessHandle.current()
        .parent()
        .ifPresent(parent -> {
          var _ = parent.onExit().thenRun(() -> System.exit(1));
        });
    System.exit(run(List.of(arguments), System.getenv(), System.out));
  }

  /** Runs it and gives the exit code. */
  public static int run(List<String> arguments, Map<String, String> environment, PrintStream out) {
    String home = System.getProperty("tasuki.home", environment.getOrDefault("TASUKI_HOME", "."));
    DemoApplication application =
        new DemoApplication(environment, out, Path.of(home).toAbsolutePath().normalize());
    try {
      return application.command(arguments);
    } catch (RunbookException e) {
      String message = ErrorText.of(e, application.screen.language());
      application.screen.line(e.error().id() + ": " + message);
      return switch (e.error().category()) {
        case USAGE -> 2;
        case UNREACHABLE -> 3;
        case AUTHOR,
            REFUSED,
            TRANSIENT,
            THROTTLED,
            CONFLICT,
            DENIED,
            NOT_FOUND,
            INVALID,
            UNKNOWN_OUTCOME,
            INTERNAL ->
            1;
      };
    } finally {
      application.finished = true;
    }
  }

  private int command(List<String> arguments) {
    List<String> rest = new ArrayList<>(arguments);
    String command = rest.isEmpty() ? "" : rest.removeFirst();
    Path state =
        takePath(rest, "--state")
            .orElse(Installation.at(home).sandboxes(environment).resolve(command));
    Optional<Path> aws = command.equals("up") ? takePath(rest, "--aws") : Optional.empty();
    Optional<Path> settings =
        command.equals("up") ? takePath(rest, "--settings") : Optional.empty();
    List<Path> folders = new ArrayList<>();
    while (command.equals("up")
        && rest.contains("--runbooks")
        && !rest.getLast().equals("--runbooks")) {
      folders.add(takePath(rest, "--runbooks").orElseThrow().toAbsolutePath().normalize());
    }
    Optional<String> scenario = take(rest, "--scenario");
    Optional<Path> into = command.equals("tools") ? takePath(rest, "--into") : Optional.empty();
    List<RenderTool> only = new ArrayList<>();
    if (command.equals("tools") && rest.remove("--render")) {
      only.addAll(RenderTool.ALL);
    }
    if (command.equals("tools") && rest.remove("--temporal")) {
      only.add(RenderTool.TEMPORAL);
    }
    if (!FLAGS.containsAll(rest)) {
      return usage();
    }
    SandboxOptions.Cluster cluster = cluster(rest);
    return switch (command) {
      case "demo" -> {
        Optional<Keyboard> keyboard =
            rest.contains("--unattended")
                ? Optional.empty()
                : Optional.of(Keyboard.reading(System.in));
        boolean keep = rest.contains("--keep");
        yield scenario.isPresent()
            ? play(scenario.get(), state, cluster, keyboard, keep)
            : demo(state, cluster, keyboard, keep);
      }
      case "up" ->
          scenario.isPresent()
              ? bringAbout(scenario.get(), state)
              : up(state, cluster, aws.map(this::scenario), folders, settings);
      case "tools" -> tools(into, only, rest.contains("--kubernetes"));
      default -> usage();
    };
  }

  private static SandboxOptions.Cluster cluster(List<String> flags) {
    if (flags.contains("--containers")) {
      return SandboxOptions.Cluster.CONTAINERS;
    }
    return flags.contains("--real") ? SandboxOptions.Cluster.REAL : SandboxOptions.Cluster.FAKE;
  }

  private static Optional<Path> takePath(List<String> arguments, String option) {
    return take(arguments, option).map(Path::of);
  }

  private static Optional<String> take(List<String> arguments, String option) {
    int at = arguments.indexOf(option);
    if (at < 0 || at + 1 == arguments.size()) {
      return Optional.empty();
    }
    arguments.remove(at);
    return Optional.of(arguments.remove(at));
  }

  private AwsScenario scenario(Path file) {
    return AwsScenario.read(file, WireModels.of(cache().fetch()), screen.language());
  }

  private ToolsCache cache() {
    return new ToolsCache(home, environment, screen::line, screen.language());
  }

  private int usage() {
    screen.line(Text.of("demo.usage").in(language));
    return 2;
  }

  /** The demo's tools are fetched even if Helm or Kustomize cannot be. */
  private int tools(Optional<Path> into, List<RenderTool> only, boolean kubernetes) {
    try {
      new RenderToolFetch(home, environment, line -> screen.line(line.in(language)))
          .into(only.isEmpty() ? RenderTool.ALL : only, into);
    } finally {
      if (only.isEmpty()) {
        cache().fetch();
      }
      if (kubernetes) {
        cache().fetchKubernetes();
      }
    }
    screen.line(Text.of("demo.tools.there").in(language));
    return 0;
  }

  private int demo(
      Path state, SandboxOptions.Cluster cluster, Optional<Keyboard> keyboard, boolean keep) {
    screen.line(Text.of("demo.banner").in(language));
    screen.line("");
    Timings timings = new Timings();
    long begin = System.nanoTime();
    tellWhenStopped();
    try (Sandbox sandbox = Sandbox.prepare(options(state).on(cluster))) {
      NodeOutage.configure(sandbox);
      screen.line(
          Text.of("demo.progress", Text.of("demo.progress.applications").in(screen.language()))
              .in(language));
      sandbox.startApplications();
      timings.add(Text.of("demo.timing.start").in(language), begin);
      links(sandbox);
      return end(sandbox, new Demo(sandbox, screen, timings, keyboard).play(), keep);
    } catch (IOException | IllegalStateException e) {
      screen.line(
          Text.of("demo.scenario.failed", String.valueOf(e.getMessage()), state).in(language));
      return 1;
    }
  }

  private int play(
      String name,
      Path state,
      SandboxOptions.Cluster cluster,
      Optional<Keyboard> keyboard,
      boolean keep) {
    if (!ScenarioFiles.names().contains(name)) {
      return listFor(name);
    }
    FailureScenario written = ScenarioFiles.read(name);
    SandboxOptions.Cluster needed = cluster;
    if (written.containers()) {
      needed = SandboxOptions.Cluster.CONTAINERS;
    } else if (written.usesCluster()) {
      if (cluster == SandboxOptions.Cluster.CONTAINERS) {
        screen.line(Text.of("demo.scenario.simulated", name).in(language));
        list(FailureScenario::containers);
        return 2;
      }
      needed = SandboxOptions.Cluster.REAL;
    }
    screen.line(Text.of("demo.scenario.banner", story(written), written.runbook()).in(language));
    tellWhenStopped();
    SandboxOptions options = options(state).on(needed);
    try (ScenarioSandbox scenarios = new ScenarioSandbox(options, !written.metrics().isEmpty())) {
      FailureScenario scenario = scenarios.prepare(name);
      links(scenarios.sandbox());
      return end(
          scenarios.sandbox(), new ScenarioDemo(scenarios, screen, keyboard).play(scenario), keep);
    } catch (IOException | IllegalStateException e) {
      screen.line(
          Text.of("demo.scenario.failed", String.valueOf(e.getMessage()), state).in(language));
      return 1;
    }
  }

  private void list(Predicate<FailureScenario> wanted) {
    for (String name : ScenarioFiles.names()) {
      FailureScenario scenario = ScenarioFiles.read(name);
      if (wanted.test(scenario)) {
        screen.line("  " + name + ": " + story(scenario));
      }
    }
  }

  private String story(FailureScenario scenario) {
    return scenario.story().getOrDefault(language.getLanguage(), "");
  }

  private int end(Sandbox sandbox, boolean held, boolean keep) {
    screen.line(Text.of(held ? "demo.held" : "demo.not.held", sandbox.folder()).in(language));
    if (keep) {
      untilInterrupted(sandbox);
    }
    return held ? 0 : 1;
  }

  private int up(
      Path state,
      SandboxOptions.Cluster cluster,
      Optional<AwsScenario> aws,
      List<Path> folders,
      Optional<Path> settings) {
    try {
      tellWhenStopped();
      new UpSession(screen, options(state).on(cluster)).run(folders, settings, aws, this::links);
      return 0;
    } catch (IOException | IllegalStateException e) {
      screen.line(Text.of("demo.up.failed", String.valueOf(e.getMessage())).in(language));
      return 1;
    }
  }

  /** Starts the scenario in the sandbox of a running {@code up} command. */
  private int bringAbout(String name, Path state) {
    if (!ScenarioFiles.names().contains(name)) {
      return listFor(name);
    }
    try {
      Optional<UpControl> control =
          UpControl.find(state, environment.getOrDefault("TASUKI_SERVER", ""));
      if (control.isEmpty()) {
        screen.line(Text.of("demo.up.none").in(language));
        return 3;
      }
      UpControl.ScenarioReply reply = control.get().ask(name);
      if (reply.done()) {
        screen.line(story(ScenarioFiles.read(name)));
      }
      screen.line(reply.text());
      return reply.done() ? 0 : 1;
    } catch (IOException e) {
      screen.line(Text.of("demo.up.none").in(language));
      return 3;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return 1;
    }
  }

  private int listFor(String unknown) {
    boolean asked = unknown.equals("list");
    if (!asked) {
      screen.line(Text.of("demo.scenario.unknown", unknown).in(language));
    }
    list(_ -> true);
    return asked ? 0 : 2;
  }

  /** A signal leaves the cursor behind what the terminal echoed of it. */
  private void tellWhenStopped() {
    Runtime.getRuntime()
        .addShutdownHook(
            Thread.ofPlatform()
                .name("stopped")
                .unstarted(() -> {
                  if (!finished) {
                    screen.area().ifPresent(LiveArea::freeze);
                    screen.line("");
                    screen.line(Text.of("demo.stopped").in(language));
                  }
                }));
  }

  private SandboxOptions options(Path state) {
    return SandboxOptions.shown(
        home,
        state,
        line -> screen.line(Text.of("demo.progress", line).in(language)),
        screen.language());
  }

  private void links(Sandbox sandbox) {
    screen.line("");
    new ShownLinks(sandbox)
        .console()
        .ifPresent(
            link -> screen.line(Text.of("demo.console", link, DemoPerson.HANAKO).in(language)));
    screen.line(
        Text.of(
                "demo.links",
                sandbox.temporalUiUrl(),
                sandbox.slack().url(),
                sandbox.starterUrl(),
                sandbox.configuration(),
                sandbox.tokenFile(DemoPerson.HANAKO))
            .in(language));
    sandbox
        .kubectl()
        .ifPresent(kubectl ->
            screen.line(
                Text.of(
                        "demo.kubectl",
                        kubectl.kubeconfig(),
                        kubectl.command(environment.getOrDefault("PATH", "")))
                    .in(language)));
    screen.line("");
  }

  private void untilInterrupted(Sandbox sandbox) {
    screen.line(Text.of("demo.keep").in(language));
    try {
      while (true) {
        Thread.sleep(Duration.ofSeconds(1));
        sandbox.supervise();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}

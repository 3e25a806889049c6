package dev.tasuki.e2e.extension;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.configuration.installation.Release;
import dev.tasuki.e2e.console.Visitor;
import dev.tasuki.e2e.documents.OtherPrograms;
import dev.tasuki.e2e.install.ClassArchives;
import dev.tasuki.e2e.install.SharedRelease;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.Http;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.processes.TemporalServer;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.protocol.api.login.SignInLink;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.tools.ToolsCache;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The release archive, unpacked outside the checkout, with a real Temporal server. Aiko types the
 * commands, and Ben approves in the console. The logs are in {@code target/extensions}.
 */
final class TeamInstallation implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofMinutes(4);

  private final Path folder;
  private final Path logs;
  private final int port = Ports.free();
  private final int starterHealth = Ports.free();
  private final int workerHealth = Ports.free();
  private final TemporalServer.Options temporal;
  private final StringBuilder settings = new StringBuilder();
  private final SortedMap<String, String> environment = new TreeMap<>();
  private final Map<String, ChildProcess> processes = new TreeMap<>();
  private final Visitor ben = new Visitor(starterUrl());

  TeamInstallation(Path folder) throws IOException {
    this.folder = folder;
    this.logs =
        Files.createTempDirectory(
            Files.createDirectories(Path.of("target/extensions").toAbsolutePath()), "logs");
    environment.putAll(SharedRelease.VARIABLES);
    variable("XDG_CONFIG_HOME", file("config").toString());
    environment.putAll(ClassArchives.shared().variables());
    variable("TASUKI_SERVER", starterUrl());
    variable(
        "MAVEN_OPTS",
        "%s %s -Dmaven.repo.local=%s"
            .formatted(
                System.getenv().getOrDefault("MAVEN_OPTS", ""),
                SharedRelease.QUICK_JVM,
                file("repository")));
    PrivateRepository.create(file("repository"));
    SharedRelease.copyTo(released(""));
    Files.createDirectory(file("runbooks"));

    temporal =
        new TemporalServer.Options(
            OtherPrograms.fetch(ToolsCache::fetch).temporal(),
            file("temporal.db"),
            logs.resolve("temporal.log"),
            Ports.free(),
            Ports.free(),
            0);
    configure(commonSettings());
    processes.put("temporal", TemporalServer.start(temporal));
  }

  private String commonSettings() {
    return """
    temporal: { address: "%s" }
    starter: { port: %d, management-port: %d }
    worker: { management-port: %d }
    console: { enabled: true }
    shipped: []
    runbooks: [runbooks]
    people:
      members:
        aiko: {}
        ben: {}
      groups: { "@sre": [aiko, ben] }
    policy:
      gates: [{ approvers: ["@sre"] }]
      may: [{ verbs: [execute], who: ["@sre"] }]
    evidence: { folder: data/evidence }
    journal:
      folder: data/journal
    """
        .formatted(temporalAddress(), port, starterHealth, workerHealth);
  }

  /** Returns a path relative to {@code tasuki.yml}. */
  Path file(String name) {
    return folder.resolve(name);
  }

  /** Returns a path in the unpacked archive. */
  Path released(String name) {
    return file("tasuki-" + Release.VERSION).resolve(name);
  }

  String temporalAddress() {
    return temporal.address();
  }

  String temporalUrl() {
    return "http://127.0.0.1:" + temporal.httpPort();
  }

  String starterUrl() {
    return "http://localhost:" + port;
  }

  /** Sets a variable for all processes that start later. */
  void variable(String name, String value) {
    environment.put(name, value);
  }

  /** Adds sections to {@code tasuki.yml}. */
  void configure(String yaml) {
    settings.append(yaml);
  }

  void addRunbooks(Path from) {
    var _ = run(folder, "cp", "-R", from + "/.", "runbooks").ofSuccess();
  }

  /** Returns the output of a command that must succeed. */
  String tasuki(String... arguments) {
    return attempt(arguments).ofSuccess();
  }

  ProgramOutput attempt(String... arguments) {
    return run(folder, released("bin/tasuki").toString(), arguments);
  }

  String maven(Path project, String... arguments) {
    return run(
            project,
            "mvn",
            Stream.concat(
                    Stream.of("-B", "-ntp", "-DargLine=" + SharedRelease.QUICK_JVM),
                    Stream.of(arguments))
                .toArray(String[]::new))
        .ofSuccess();
  }

  ProgramOutput run(Path directory, String program, String... arguments) {
    ProcessBuilder builder = new ProcessBuilder(program).directory(directory.toFile());
    builder.command().addAll(List.of(arguments));
    builder.environment().putAll(environment);
    return ProgramOutput.of(builder);
  }

  /** Starts a process that ends with this installation. */
  ChildProcess launch(String name, String... command) {
    ChildProcess process =
        ChildProcess.start(
            new ChildProcess.Launch(
                name, List.of(command), environment, logs.resolve(name + ".log")));
    processes.put(name, process);
    return process;
  }

  /** Writes {@code tasuki.yml} with its keys and tokens. */
  void initialise() throws IOException {
    Files.writeString(file("settings.yml"), settings);
    tasuki("token", "new", "ben", "--config", "settings.yml", "--write", "--out", "ben.token");
    tasuki("init", "--config", "tasuki.yml", "--from", "settings.yml", "--user", "aiko", "--yes");
  }

  void startServices() {
    ChildProcess starter = service("starter");
    startWorker();
    awaitReady(starter, starterHealth);
    String link = tasuki("open", "--credentials", "ben.token", "--output", "json");
    assertThat(ben.post(Json.read(link, SignInLink.class).url(), "").status()).isEqualTo(303);
  }

  void startWorker() {
    awaitReady(service("worker"), workerHealth);
  }

  void killWorker() {
    Objects.requireNonNull(processes.get("worker")).kill();
  }

  /** Starts a run with parameters of the form {@code NAME=VALUE}, and returns its id. */
  String start(String runbook, String... parameters) {
    List<String> command =
        new ArrayList<>(
            List.of("start", runbook, "--mode", "execute", "--reason", "test", "--yes"));
    Stream.of(parameters).forEach(parameter -> command.addAll(List.of("-p", parameter)));
    String printed = tasuki(command.toArray(String[]::new));
    Matcher id = Pattern.compile("(?<=Started )" + runbook + ":[^: ]+:\\w{10}").matcher(printed);
    assertThat(id.find()).as(printed).isTrue();
    return id.group();
  }

  /** Waits for the run's approval request and approves it. Returns the text that Ben has read. */
  String approveInConsole(String run) {
    await(run, view -> !view.open().approvals().isEmpty());
    return ben.approve(run).text();
  }

  /** Returns the HTML of the run's page in the console. */
  String consolePage(String run) {
    return ben.get(ConsoleLinks.runPath(run)).html();
  }

  RunView await(String run, Predicate<RunView> condition) {
    AtomicReference<Optional<RunView>> last = new AtomicReference<>(Optional.empty());
    assertThat(
            Await.until(
                PATIENCE, () -> last.updateAndGet(_ -> view(run)).filter(condition).isPresent()))
        .as(() -> attempt("show", run, "--details").text() + "\nThe logs are in " + logs)
        .isTrue();
    return last.get().orElseThrow();
  }

  /** Returns nothing while no worker answers. */
  private Optional<RunView> view(String run) {
    try {
      String bearer = "Bearer " + Files.readString(file("ben.token")).strip();
      Visitor.Seen answer =
          new Visitor(starterUrl()).get("/api/v1/runs/" + run, "Authorization", bearer);
      assertThat(answer.status()).as(answer.html()).isIn(200, 503);
      return answer.status() == 200
          ? Optional.of(Json.read(answer.html(), RunPage.class).view())
          : Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private ChildProcess service(String name) {
    return launch(
        name,
        "env",
        "JAVA_OPTS=" + ClassArchives.shared().optionsWith(name),
        released("bin/tasuki").toString(),
        name,
        "--config",
        file("tasuki.yml").toString());
  }

  private static void awaitReady(ChildProcess service, int healthPort) {
    service.awaitReady(PATIENCE, () -> Http.ok("http://127.0.0.1:" + healthPort + "/health/ready"));
  }

  @Override
  public void close() {
    processes.values().forEach(ChildProcess::kill);
  }
}

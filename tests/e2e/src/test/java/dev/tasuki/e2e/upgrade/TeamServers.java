package dev.tasuki.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.installation.Installation;
import dev.tasuki.configuration.installation.JavaOptions;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.configuration.installation.Program;
import dev.tasuki.e2e.Cli;
import dev.tasuki.e2e.install.ClassArchives;
import dev.tasuki.e2e.install.SharedRelease;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.Http;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ResourceText;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a team runs: one {@code tasuki.yml}, written for the released version, and workers and
 * starters of either version that read it, each on ports of its own as if on a machine of its own.
 */
final class TeamServers implements AutoCloseable {
  private static final Duration READY = Duration.ofMinutes(5);
  private static final Duration STOP = Duration.ofSeconds(30);

  private final Path folder;
  private final Sandbox sandbox;
  private final Map<String, String> environment;
  private String keys = "";
  private String policy = "";
  private final Deque<ChildProcess> started = new ArrayDeque<>();

  /** Every process gets the variables of {@code environment}. */
  TeamServers(Path folder, Sandbox sandbox, Map<String, String> environment) throws IOException {
    this.folder = Files.createDirectories(folder);
    this.sandbox = sandbox;
    this.environment = environment;
  }

  void makeKeys(ReleasedBuild release) {
    String said =
        tasuki(release, "keys", "new", "--id", "team", "--file", folder.resolve("key").toString());
    keys = said.substring(said.indexOf("keys:"));
  }

  /**
   * The settings of keys and journal, as {@link #addToKeys} takes them for a copy of the folder.
   */
  String keys() {
    return keys.replace(folder.toString(), "${team}");
  }

  /** What this version's {@code tasuki} prints. It runs in this JVM, on the machine's clock. */
  String tasuki(String... arguments) {
    Cli.Said said = Cli.run(List.of(arguments));
    assertThat(said.code()).as(said.text()).isZero();
    return said.text();
  }

  /** What a release's {@code tasuki} prints. */
  String tasuki(ReleasedBuild release, String... arguments) {
    ProcessBuilder command = release.tasuki(arguments);
    command.environment().putAll(environment);
    return ProgramOutput.of(command).ofSuccess();
  }

  /** A folder of runbooks, which {@code tasuki.yml} names. */
  Path runbooks() throws IOException {
    return Files.createDirectories(folder.resolve("runbooks"));
  }

  Path plugins() throws IOException {
    return Files.createDirectories(folder.resolve("plugins"));
  }

  /** For the processes that start from now on. */
  void addToKeys(String lines) {
    keys += lines;
  }

  /** Runs this version's {@code tasuki setup}, and gives the team less time than that does. */
  void setUp(Instant requiredFrom) throws IOException {
    String file = configuration();
    var _ = tasuki("setup", "--write", "--config", file);
    String written = Files.readString(Path.of(file));
    keys =
        written
            .substring(written.indexOf("\nkeys:"))
            .replaceFirst("required-from: .*", "required-from: " + requiredFrom);
  }

  /** One more line under {@code policy}, for the processes that start from now on. */
  void addToPolicy(String line) {
    policy = line;
  }

  /** Makes the processes that start from now on keep a journal. Comes after {@link #addToKeys}. */
  void keepJournal() throws IOException {
    SigningKeys signing = SigningKeys.make("journal");
    Path key = Files.writeString(folder.resolve("journal-key"), signing.privateText());
    Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
    keys +=
        """
        journal:
          folder: "%s"
          signing: { id: journal, key: "file:%s" }
          verifying: [{ id: journal, public: "%s" }]
        """
            .formatted(Files.createDirectory(folder.resolve("journal")), key, signing.publicText());
  }

  /** The team's {@code tasuki.yml}, for the command line. */
  String configuration() throws IOException {
    return own("command-line").configuration().toString();
  }

  /** Where large values are. */
  Path payloads() {
    return folder.resolve("evidence");
  }

  ChildProcess worker(ReleasedBuild release, String name) throws IOException {
    Own own = own(name);
    return ready(release.worker(own.configuration(), own.log()), own.workerManagement());
  }

  ChildProcess worker(String name) throws IOException {
    Own own = own(name);
    return ready(launch(Program.WORKER, own), own.workerManagement());
  }

  /** Callers reach this one once it is ready. */
  ChildProcess starter(ReleasedBuild release, String name) throws IOException {
    Own own = own(name);
    return reached(own, release.starter(own.configuration(), own.log()));
  }

  /** Callers reach this one once it is ready. */
  ChildProcess starter(String name) throws IOException {
    Own own = own(name);
    return reached(own, launch(Program.STARTER, own));
  }

  /** Ends one as its operator does. */
  static void stop(ChildProcess process) {
    process.stop(STOP);
  }

  /** A service writes its class archive when it is stopped, and never when it is killed. */
  static void leaveClassArchive(Program program, ChildProcess service) {
    if (!Installation.at(SharedRelease.home())
        .archived(program, ClassArchives.shared().variables())) {
      service.stop(READY);
    }
  }

  private ChildProcess reached(Own own, ChildProcess.Launch launch) {
    ChildProcess starter = ready(launch, own.starterManagement());
    String url = "http://127.0.0.1:" + own.starter();
    sandbox.api().moveTo(url);
    sandbox.slack().fake().connect(URI.create(url));
    return starter;
  }

  private ChildProcess ready(ChildProcess.Launch launch, int management) {
    SortedMap<String, String> variables = new TreeMap<>(launch.environment());
    variables.putAll(environment);
    ChildProcess process =
        ChildProcess.start(
            new ChildProcess.Launch(launch.name(), launch.command(), variables, launch.log()));
    started.push(process);
    String url = "http://127.0.0.1:" + management + "/health/ready";
    return process.awaitReady(READY, () -> Http.ok(url));
  }

  private static ChildProcess.Launch launch(Program program, Own own) {
    Installation installation = Installation.at(SharedRelease.home());
    List<String> options = new ArrayList<>(List.of("-Xmx256m", "-Xlog:disable"));
    options.addAll(installation.archiving(program, ClassArchives.shared().variables()));
    List<String> command =
        new ArrayList<>(
            installation.command(program, JavaOptions.of(options, SharedRelease.VARIABLES)));
    command.addAll(List.of("--config", own.configuration().toString()));
    return new ChildProcess.Launch(program.module(), command, new TreeMap<>(), own.log());
  }

  /** What one process has for itself. */
  private record Own(
      Path configuration, Path log, int workerManagement, int starter, int starterManagement) {}

  private Own own(String name) throws IOException {
    Own own =
        new Own(
            folder.resolve(name + ".yml"),
            folder.resolve(name + ".log"),
            Ports.free(),
            Ports.free(),
            Ports.free());
    DemoPerson hanako = sandbox.person(DemoPerson.HANAKO);
    DemoPerson taro = sandbox.person(DemoPerson.TARO);
    String text = ResourceText.of(TeamServers.class, "tasuki.yml") + keys;
    for (Map.Entry<String, String> value :
        Map.ofEntries(
                Map.entry("team", folder.toString()),
                Map.entry("policy", policy),
                Map.entry("temporal", sandbox.temporalAddress()),
                Map.entry("secrets", String.valueOf(sandbox.tokenFile(hanako.name()).getParent())),
                Map.entry("aws", sandbox.aws().url()),
                Map.entry("slack", sandbox.slack().fake().api()),
                Map.entry("hanako-slack", hanako.slackUser()),
                Map.entry("hanako-token", Json.digestOfText(hanako.token())),
                Map.entry("taro-slack", taro.slackUser()),
                Map.entry("taro-token", Json.digestOfText(taro.token())),
                Map.entry("expires", LocalDate.now(Clock.systemUTC()).plusDays(30).toString()),
                Map.entry("worker-management", Integer.toString(own.workerManagement())),
                Map.entry("starter", Integer.toString(own.starter())),
                Map.entry("starter-management", Integer.toString(own.starterManagement())))
            .entrySet()) {
      text = text.replace("${" + value.getKey() + "}", value.getValue());
    }
    var _ = Files.writeString(own.configuration(), text);
    return own;
  }

  @Override
  public void close() {
    started.forEach(ChildProcess::kill);
  }
}

package dev.tasuki.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.installation.Release;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.sandbox.controlplane.ControlPlane;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A folder in place of a server's file system. What users type there is typed by a user without
 * rights: {@code sudo} changes nobody, and a machine where this runs as root gives its rights away.
 */
final class Machine {
  private static final String NOBODY = "65534";

  private static final String SUDO =
      """
      #!/bin/sh
      # sudo [-u USER] COMMAND
      [ "$1" != -u ] || shift 2
      exec "$@"
      """;

  private final Path root;
  private final Map<String, String> words = new TreeMap<>();
  private final Map<String, String> environment = new TreeMap<>();

  Machine(Path root) throws IOException {
    this.root = root;
    for (String folder : List.of("opt", "etc/systemd/system", "var/lib", "bin", "home")) {
      Files.createDirectories(root.resolve(folder));
    }
    program("sudo", SUDO);
    for (String done : List.of("useradd", "systemctl", "chown")) {
      program(done, "#!/bin/sh\n");
    }
    for (String place : List.of("/opt", "/etc/", "/var/lib/")) {
      words.put(place, root + place);
    }
    words.put("/usr/local/bin", root + "/bin");
    words.put(" -o tasuki", "");
    words.put(" -g tasuki", "");
    environment.put("HOME", root.resolve("home").toString());

    environment.put("PATH", root.resolve("bin") + ":" + System.getenv("PATH"));
    environment.putAll(SharedRelease.VARIABLES);
    words.put("VERSION", Release.VERSION);
  }

  /** Puts the release archive into its user's home. */
  void downloadRelease() throws IOException {
    Files.copy(SharedRelease.ARCHIVE, file("/home").resolve(SharedRelease.ARCHIVE.getFileName()));
  }

  ClassArchives classArchives() {
    return new ClassArchives(file("/home/.cache"));
  }

  /** Gives its user kubectl, as an administrator of this cluster. */
  void administer(ControlPlane cluster, Path kubectl) throws IOException {
    program("kubectl", kubectl);
    Path file = Files.writeString(file("/home/kubeconfig"), cluster.admin().kubeconfig("admin"));
    variable("KUBECONFIG", file.toString());
  }

  /** Puts a program into everybody's way. */
  void program(String name, String script) throws IOException {
    Path file = Files.writeString(root.resolve("bin").resolve(name), script);
    assertThat(file.toFile().setExecutable(true, false)).isTrue();
  }

  /** Puts a copy there, since the original may be in a folder that only its owner can enter. */
  void program(String name, Path original) throws IOException {
    Files.copy(original, root.resolve("bin").resolve(name));
  }

  /** What the page calls otherwise than this machine does. */
  void called(String onThePage, String here) {
    words.put(onThePage, here);
  }

  void variable(String name, String value) {
    environment.put(name, value);
  }

  /** A text of the page with the names of this machine. */
  String here(String text) {
    String here = text;
    // Places first: what they become must not be replaced again.
    for (Map.Entry<String, String> word : words.entrySet()) {
      here = here.replace(word.getKey(), word.getValue());
    }
    return here;
  }

  Path file(String place) {
    return root.resolve(place.substring(1));
  }

  /** From now on the user of this machine owns all that is on it. */
  void handOver() throws IOException {
    if (root()) {
      // JUnit lets nobody else into the folder above.
      assertThat(root.resolveSibling("").toFile().setExecutable(true, false)).isTrue();
      // Only what is new: Tasuki takes a jar that chown has touched for a new one.
      var _ =
          ProgramOutput.of(List.of("chown", "-R", "--from=0", NOBODY, root.toString())).ofSuccess();
    }
  }

  /** What lines of the page print, which must end well. */
  String type(String lines) {
    return attempt(lines).ofSuccess();
  }

  /** What they print, and how they end. */
  ProgramOutput attempt(String lines) {
    ProcessBuilder builder =
        new ProcessBuilder(asUser(List.of("sh", "-eu", "-c", here(lines))))
            .directory(root.resolve("home").toFile());
    builder.environment().putAll(environment);
    builder.environment().remove("XDG_CACHE_HOME");
    return ProgramOutput.of(builder);
  }

  /** Starts what a unit file of systemd starts. */
  ChildProcess service(String name) throws IOException {
    String unit = here(Files.readString(file("/etc/systemd/system/tasuki-" + name + ".service")));
    TreeMap<String, String> variables = new TreeMap<>(environment);
    variables.put("JAVA_OPTS", classArchives().optionsWith(name));
    List<String> command = new ArrayList<>();
    for (String line : unit.lines().toList()) {
      if (line.startsWith("Environment=")) {
        String[] variable = line.substring("Environment=".length()).split("=", 2);
        variables.put(variable[0], variable[1]);
      } else if (line.startsWith("ExecStart=")) {
        command.addAll(List.of(line.substring("ExecStart=".length()).split(" ", -1)));
      }
    }
    return ChildProcess.start(
        new ChildProcess.Launch(
            name, asUser(command), variables, root.resolve("home").resolve(name + ".log")));
  }

  /** Types a command in a terminal. */
  TerminalSession terminal(String line) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(asUser(List.of("script", "-qefc", "exec " + here(line), "/dev/null")))
            .directory(root.resolve("home").toFile());
    builder.environment().putAll(environment);
    builder
        .environment()
        .putAll(Map.of("SHELL", "/bin/sh", "TERM", "xterm", "NO_COLOR", "1", "COLUMNS", "200"));
    builder.environment().remove("XDG_CACHE_HOME");
    return new TerminalSession(builder, root.resolve(UUID.randomUUID() + ".log"));
  }

  /** Starts a command that goes on. */
  ChildProcess start(String line) {
    return ChildProcess.start(
        new ChildProcess.Launch(
            line,
            asUser(List.of("sh", "-eu", "-c", "cd; exec " + here(line))),
            new TreeMap<>(environment),
            root.resolve(UUID.randomUUID() + ".log")));
  }

  private static boolean root() {
    return "root".equals(System.getProperty("user.name"));
  }

  private static List<String> asUser(List<String> command) {
    List<String> all = new ArrayList<>();
    if (root()) {
      all.addAll(List.of("setpriv", "--reuid", NOBODY, "--regid", NOBODY, "--clear-groups", "--"));
    }
    all.addAll(command);
    return all;
  }
}

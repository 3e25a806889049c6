package dev.tasuki.bench.installation;

import dev.tasuki.bench.Measurements;
import dev.tasuki.configuration.installation.Release;
import dev.tasuki.harness.TestTools;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.tools.ToolsCache;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Commands of this checkout beside those of the latest release, as whole processes. Each is started
 * by its own launcher's script, and both ask the same starter.
 */
public final class Commands {
  private static final String SCRIPT = "dist/src/main/archive/lib/java.sh";
  private static final String LAUNCH =
      "home=$1; . \"$2\"; shift 2; find_java java && command_line \"$@\"";
  private static final int WARM = 2;

  private final List<String> released;
  private final List<String> current;
  private final int rounds;
  private final PrintStream out;

  private Commands(List<String> released, List<String> current, int rounds, PrintStream out) {
    this.released = released;
    this.current = current;
    this.rounds = rounds;
    this.out = out;
  }

  public static void print(Path home, Sandbox sandbox, int rounds, PrintStream out)
      throws IOException, InterruptedException {
    String commit = Files.readAllLines(home.resolve("tools/release/commits")).getLast();
    Path release =
        TestTools.fetchRelease(new ToolsCache(home, System.getenv(), _ -> {}, Locale.ROOT), commit);
    String script =
        Timed.process(List.of("git", "-C", home.toString(), "show", commit + ":" + SCRIPT)).once();
    Commands commands =
        new Commands(
            launcher(
                sandbox,
                Files.writeString(
                    sandbox.folder().resolve("released.sh"), script.replaceFirst("exit 0$", "")),
                Files.readString(release.resolve("cli.classpath")),
                "released"),
            launcher(sandbox, home.resolve(SCRIPT), classPath(home), "current"),
            rounds,
            out);
    try (OpenRuns runs = new OpenRuns(sandbox, false)) {
      sandbox.configure(OpenRuns::withoutSlack);
      sandbox.startApplications();
      runs.fill(2 * (rounds + WARM) + 1, _ -> sandbox.clusterName());
      out.printf("| command | latest release, ms | now, ms | ratio |%n");
      out.println("| --- | --- | --- | --- |");
      commands.measure(home, sandbox, runs);
    }
  }

  private static String classPath(Path home) throws IOException {
    Path target = home.resolve("cli/target");
    return target.resolve("cli-" + Release.VERSION + ".jar")
        + ":"
        + Files.readString(target.resolve("dependencies.classpath"));
  }

  private static List<String> launcher(Sandbox sandbox, Path script, String jars, String name) {
    String folder = sandbox.folder().toString();
    return List.of(
        "sh",
        "-c",
        LAUNCH,
        "sh",
        folder,
        "" + script,
        jars.strip(),
        folder + "/" + name + ".jsa",
        "tasuki");
  }

  private void measure(Path home, Sandbox sandbox, OpenRuns runs)
      throws IOException, InterruptedException {
    String server = "--server=" + sandbox.starterUrl();
    String user = "--credentials=" + sandbox.tokenFile(DemoPerson.HANAKO);
    // First, as after an installation: the release keeps the classes of this one for all commands.
    row(() -> List.of("check", home.resolve("docs/examples/node-drain.yaml").toString()));
    row(() -> List.of("runs", server, user));
    row(() -> List.of("show", server, user, runs.ids().getLast()));
    row(() -> {
      String run = runs.takeOldest();
      String digest = runs.request(run).digest().replace("sha256:", "");
      return List.of("approve", server, user, "--digest=" + digest, run);
    });
  }

  /** The sides take turns in going first. */
  private void row(Supplier<List<String>> arguments) throws IOException, InterruptedException {
    List<List<Double>> millis = List.of(new ArrayList<>(), new ArrayList<>());
    String name = "";
    for (int turn = 0; turn < 2 * (WARM + rounds); turn++) {
      int side = (turn + turn / 2) % 2;
      List<String> given = arguments.get();
      name = given.getFirst();
      List<String> launcher = side == 0 ? released : current;
      double took =
          Timed.process(Stream.concat(launcher.stream(), given.stream()).toList()).millis("exit 0");
      if (turn >= 2 * WARM) {
        millis.get(side).add(took);
      }
    }
    List<Double> ratios =
        IntStream.range(0, rounds)
            .mapToObj(round -> millis.getLast().get(round) / millis.getFirst().get(round))
            .toList();
    out.printf(
        "| `%s` | %s | %s | %s |%n",
        name,
        Measurements.of(millis.getFirst()).whole(),
        Measurements.of(millis.getLast()).whole(),
        Measurements.of(ratios).text());
  }
}

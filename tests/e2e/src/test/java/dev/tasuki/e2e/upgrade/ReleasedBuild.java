package dev.tasuki.e2e.upgrade;

import dev.tasuki.harness.TestTools;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.sandbox.tools.ToolsCache;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * A release, as {@code tools/programs/tasuki/build} builds it from the history of this checkout.
 *
 * @param format its format version: 1 for the first release
 * @param folder with a class path for each application
 */
record ReleasedBuild(int format, Path folder) {
  static final Path HOME =
      Path.of(System.getProperty("tasuki.home", "../..")).toAbsolutePath().normalize();
  static final ToolsCache TOOLS =
      new ToolsCache(HOME, System.getenv(), System.out::println, Locale.ENGLISH);

  /** The format versions of all releases, oldest first. */
  static List<Integer> formats() throws IOException {
    return IntStream.rangeClosed(1, commits().size()).boxed().toList();
  }

  /** Both came with 0.5.0. */
  static List<Integer> formatsWithSdkAndLocalRuns() throws IOException {
    return formats().stream().filter(format -> format >= 5).toList();
  }

  static String commit(int format) throws IOException {
    return commits().get(format - 1);
  }

  private static List<String> commits() throws IOException {
    return Files.readAllLines(HOME.resolve("tools/release/commits"));
  }

  /** From the tools cache; built if it is not there. */
  static ReleasedBuild fetch(int format) throws IOException {
    return new ReleasedBuild(format, TestTools.fetchRelease(TOOLS, commitInHistory(format)));
  }

  /** Skips the test in a clone without history. */
  static String commitInHistory(int format) throws IOException {
    String commit = commit(format);
    if (ProgramOutput.of(List.of("git", "-C", HOME.toString(), "cat-file", "-e", commit)).code()
        != 0) {
      String why =
          "Skipping the upgrade from %s, which is not in the history of this checkout"
              .formatted(commit);
      System.out.println(why);
      Assumptions.abort(why);
    }
    return commit;
  }

  ChildProcess.Launch worker(Path configuration, Path log) {
    return launch("worker", "dev.tasuki.worker.WorkerApplication", configuration, log);
  }

  ChildProcess.Launch starter(Path configuration, Path log) {
    return launch("starter", "dev.tasuki.starter.StarterApplication", configuration, log);
  }

  private ChildProcess.Launch launch(String module, String main, Path configuration, Path log) {
    List<String> command = java(module, main, List.of("--config", configuration.toString()));
    return new ChildProcess.Launch("released " + module, command, new TreeMap<>(), log);
  }

  /** A call of the released {@code tasuki}. */
  ProcessBuilder tasuki(String... arguments) {
    ProcessBuilder builder =
        new ProcessBuilder(java("cli", "dev.tasuki.cli.Tasuki", List.of(arguments)));
    builder.environment().put("LC_ALL", "C.UTF-8");
    return builder;
  }

  /** The same as an installation in this folder, so that it can start a worker and a starter. */
  ProcessBuilder installedTasuki(Path home) throws IOException {
    if (!Files.exists(home)) {
      Path lib = Files.createDirectories(home.resolve("lib"));
      for (String module : List.of("worker", "starter")) {
        Path jar = jar(module, module + "-");
        Files.createSymbolicLink(lib.resolve(jar.getFileName()), jar);
        Files.writeString(lib.resolve(module + ".classpath"), classPath(module));
      }
    }
    ProcessBuilder builder = tasuki();
    builder.environment().put("TASUKI_HOME", home.toString());
    return builder;
  }

  /** Builds the release's example with the release's SDK, and returns the folder of its project. */
  Path buildExamplePlugin(Path scratch, Path jar) throws IOException {
    ProcessBuilder build =
        new ProcessBuilder(
            "sh",
            "-ec",
            """
            git -C "$CHECKOUT" archive "$COMMIT:examples/plugin" | tar -x
            "$JDK/bin/javac" --release 17 -proc:full -cp "$SDK" -d classes $(find src/main -name '*.java')
            "$JDK/bin/jar" --create --file "$JAR" -C classes .
            """);
    build
        .environment()
        .putAll(
            Map.of(
                "CHECKOUT", HOME.toString(),
                "COMMIT", commit(format),
                "JDK", System.getProperty("java.home"),
                "SDK", jar("worker", "tasuki-sdk-").toString(),
                "JAR", jar.toString()));
    var _ = ProgramOutput.of(build.directory(Files.createDirectory(scratch).toFile())).ofSuccess();
    return scratch;
  }

  /** A file of the released library. */
  String libraryFile(String name) throws IOException {
    try (FileSystem files = FileSystems.newFileSystem(jar("worker", "runbook-defs-"));
        Stream<Path> library = Files.walk(files.getPath("dev", "tasuki"))) {
      return Files.readString(
          library.filter(file -> file.endsWith(name)).findFirst().orElseThrow());
    }
  }

  private Path jar(String module, String prefix) {
    return Stream.of(classPath(module).split(File.pathSeparator))
        .map(Path::of)
        .filter(file -> String.valueOf(file.getFileName()).startsWith(prefix))
        .findFirst()
        .orElseThrow();
  }

  private List<String> java(String module, String main, List<String> arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx160m",
                "-Xss512k",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+AutoCreateSharedArchive",
                "-XX:SharedArchiveFile=" + folder.resolve(module + ".jsa"),
                "-Xlog:disable",
                "-Xlog:all=off",
                "--sun-misc-unsafe-memory-access=allow",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                classPath(module),
                main));
    command.addAll(arguments);
    return command;
  }

  private String classPath(String module) {
    Path file = folder.resolve(module + ".classpath");
    try {
      return Files.readString(file).strip();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file, e);
    }
  }
}

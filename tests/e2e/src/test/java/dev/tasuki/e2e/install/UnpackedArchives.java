package dev.tasuki.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.installation.UserFolder;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.testing.MarkdownPage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A folder with both archives, in which {@link Transcript}s are typed. {@code tasuki} is the small
 * archive's command, and {@code whole/bin/tasuki} the release archive's.
 */
public final class UnpackedArchives {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final Duration FOR_A_RUN = Duration.ofMinutes(2);

  private final Path folder;

  public UnpackedArchives(Path folder, Path small) throws IOException {
    this.folder = folder;
    unpack(small, "small");
    Files.createSymbolicLink(
        Files.createDirectories(folder.resolve(".cache/tasuki")).resolve("tools"),
        Files.createDirectories(UserFolder.CACHE.in(System.getenv()).resolve("tools")));
    SharedRelease.copyTo(folder.resolve("whole"));
    var _ =
        ProgramOutput.of(List.of("cp", "-r", Transcript.FOLDER + "/files/.", folder.toString()))
            .ofSuccess();
  }

  /** Builds the small archive in a folder, and returns its file. */
  public static Path buildSmall(Path folder) {
    return Path.of(
        ProgramOutput.of(List.of(MarkdownPage.CHECKOUT + "/tools/small-archive", folder.toString()))
            .ofSuccess()
            .strip());
  }

  private void unpack(Path archive, String name) throws IOException {
    Path into = Files.createDirectories(folder.resolve(name));
    var _ =
        ProgramOutput.of(
                List.of(
                    "tar",
                    "-xzf",
                    archive.toString(),
                    "--strip-components=1",
                    "-C",
                    into.toString()))
            .ofSuccess();
  }

  /** Types the lines, and fails at the first that does not end as expected. */
  public void play(String transcript, Map<String, String> variables) throws IOException {
    SortedMap<String, String> environment = environment(variables);
    // One transcript must not find the credentials of another.
    environment.put("XDG_CONFIG_HOME", folder.resolve(".config").resolve(transcript).toString());

    List<ChildProcess> services = new ArrayList<>();
    try {
      for (Transcript.Line line : Transcript.read(Transcript.FOLDER.resolve(transcript)).lines()) {
        switch (line.kind()) {
          case STOP -> stop(services);
          case SERVICE -> {
            Path log = Files.createTempFile(folder, "service", ".log");
            services.add(
                ChildProcess.start(
                    new ChildProcess.Launch(
                        line.command(), shell("exec " + line.command()), environment, log)));
            services.getLast().awaitReady(PATIENCE, () -> line.output().matcher(read(log)).find());
          }
          case ONCE, REPEATED -> {
            ProgramOutput printed = type(line, environment);
            assertThat(fits(line, printed))
                .as("%s%nended with %d:%n%s", line, printed.code(), printed.text())
                .isTrue();
          }
        }
      }
    } finally {
      stop(services);
    }
  }

  private SortedMap<String, String> environment(Map<String, String> variables) {
    SortedMap<String, String> all = new TreeMap<>(variables);
    all.put("PATH", folder.resolve("small/bin") + ":" + System.getenv("PATH"));
    all.put("HOME", folder.toString());
    all.put("XDG_STATE_HOME", folder.resolve(".state").toString());
    all.put("XDG_CACHE_HOME", folder.resolve(".cache").toString());
    all.putAll(SharedRelease.VARIABLES);
    all.put("NEXT_WEEK", LocalDate.now(ZoneOffset.UTC).plusWeeks(1).toString());
    return all;
  }

  private ProgramOutput type(Transcript.Line line, Map<String, String> environment) {
    ProcessBuilder command = new ProcessBuilder(shell(line.command()));
    command.environment().putAll(environment);
    if (line.kind() == Transcript.Kind.ONCE) {
      return ProgramOutput.of(command);
    }
    AtomicReference<ProgramOutput> last = new AtomicReference<>();
    var _ =
        Await.until(FOR_A_RUN, () -> fits(line, last.updateAndGet(_ -> ProgramOutput.of(command))));
    return last.get();
  }

  private List<String> shell(String command) {
    return List.of(
        "bash",
        "-euo",
        "pipefail",
        "-c",
        "cd \"$0\"; . ./functions.sh; " + command,
        folder.toString());
  }

  private static boolean fits(Transcript.Line line, ProgramOutput printed) {
    return printed.code() == line.code() && line.output().matcher(printed.text()).find();
  }

  private static void stop(List<ChildProcess> services) {
    services.forEach(service -> service.stop(PATIENCE));
    services.clear();
  }

  private static String read(Path log) {
    try {
      return Files.readString(log);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

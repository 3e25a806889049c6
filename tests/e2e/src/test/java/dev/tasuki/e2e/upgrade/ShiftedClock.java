package dev.tasuki.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.harness.TestTools;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.TemporalServer;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxHost;
import dev.tasuki.sandbox.SandboxOptions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * Shows another date to the processes of one test, on Linux for x86-64. Their time passes at the
 * usual speed, and the machine's clock is not touched.
 *
 * @param seconds by which it is ahead of the machine's clock
 */
record ShiftedClock(long seconds) {
  /** What Go's {@code time.Now} adds to Unix time, because it counts seconds from 1885. */
  private static final long GO_EPOCH = 2_682_288_000L;

  /**
   * Temporal's machine code is at the start of its file. Most of the other 500 MB is its Web UI.
   */
  private static final int CODE_BYTES = 64 << 20;

  /** Searching a program for that constant takes seconds. */
  private static final Map<Path, Integer> PLACES = new ConcurrentHashMap<>();

  /** A clock that has just passed this time. */
  static ShiftedClock after(Instant time) {
    return new ShiftedClock(time.getEpochSecond() + 1 - Instant.now().getEpochSecond());
  }

  Instant now() {
    return Instant.now().plusSeconds(seconds);
  }

  /** The variables that put a JVM on this clock. */
  Map<String, String> environment() {
    return Map.of(
        "LD_PRELOAD", TestTools.fetchFaketime(ReleasedBuild.TOOLS).toString(),
        "FAKETIME", String.format(Locale.ROOT, "%+d", seconds),
        // Without these two, the JVM's timed waits return at once.
        "FAKETIME_DONT_FAKE_MONOTONIC", "1",
        "FAKETIME_FORCE_MONOTONIC_FIX", "0",
        // A class archive is only valid while its jars keep their times.
        "NO_FAKE_STAT", "1");
  }

  /** Starts a Temporal on this clock and this database, for a sandbox with these options. */
  ChildProcess startTemporal(SandboxOptions options, Path database) throws IOException {
    Path folder = Files.createTempDirectory(options.folder().getParent(), "temporal");
    return TemporalServer.start(
        new TemporalServer.Options(
            temporalIn(folder),
            database,
            folder.resolve("temporal.log"),
            options.ports().temporal(),
            options.ports().temporalHttp(),
            0));
  }

  /** Prepares a sandbox that uses the result of {@link #startTemporal}, and has its own moto. */
  static Sandbox sandboxOn(ChildProcess temporal, SandboxOptions options) {
    return Sandbox.prepare(
        options,
        new SandboxHost() {
          @Override
          public Optional<ChildProcess> temporal() {
            return Optional.of(temporal);
          }
        });
  }

  /** Puts a Temporal on this clock into the folder. */
  Path temporalIn(Path folder) throws IOException {
    Path pinned = pinnedTemporal();
    Path copy = Files.copy(pinned, folder.resolve("shifted-temporal"));
    shift(copy, placeOfEpoch(pinned));
    return copy;
  }

  /** A Temporal on the PATH may expect another schema. */
  static Path pinnedTemporal() {
    return ReleasedBuild.TOOLS.fetchPinnedTemporal();
  }

  /**
   * Temporal has no setting for its clock, and libfaketime cannot reach a static Go program. So
   * this changes the one place where the program holds {@link #GO_EPOCH}.
   */
  private void shift(Path program, int place) throws IOException {
    ByteBuffer shifted = ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    try (FileChannel file = FileChannel.open(program, StandardOpenOption.WRITE)) {
      file.write(shifted.putInt(0, (int) (GO_EPOCH + seconds)), place);
    }
  }

  private static int placeOfEpoch(Path program) throws IOException {
    Integer known = PLACES.get(program);
    if (known != null) {
      return known;
    }
    int[] places;
    try (FileChannel file = FileChannel.open(program)) {
      ByteBuffer code =
          file.map(FileChannel.MapMode.READ_ONLY, 0, CODE_BYTES).order(ByteOrder.LITTLE_ENDIAN);
      places =
          IntStream.rangeClosed(0, code.limit() - Integer.BYTES)
              .filter(at -> code.getInt(at) == (int) GO_EPOCH)
              .toArray();
    }
    assertThat(places).as("places of the constant of Go's time.Now in %s", program).hasSize(1);
    PLACES.put(program, places[0]);
    return places[0];
  }
}

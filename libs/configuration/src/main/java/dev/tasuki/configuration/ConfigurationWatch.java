package dev.tasuki.configuration;

import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.problem.Severity;
import dev.tasuki.values.yaml.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Follows tasuki.yml by reading it every second. Events of the file system would miss a link that
 * is swapped above the file, as in a ConfigMap, and network file systems have none.
 */
public final class ConfigurationWatch {
  private static final Duration ROUND = Duration.ofSeconds(1);
  private static final int LONGEST_REASON = 400;

  private final Path file;
  private final SortedMap<String, String> environment;
  private final LiveSettings live;
  private final InstantSource clock;
  private final ScheduledExecutorService rounds =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("tasuki-configuration").daemon().factory());
  private Sight last;
  private Optional<Sight> judged = Optional.empty();
  private String identityInForce;

  /**
   * What is at the path.
   *
   * @param identity changes when another file is renamed or linked there
   */
  private record Sight(Optional<String> content, String identity) {
    static Sight of(Path file) {
      return new Sight(
          SourceText.read(file, new Problems()).map(SourceText::content), identityOf(file));
    }

    Optional<String> digest() {
      return content.map(Json::digestOfText);
    }

    private static String identityOf(Path file) {
      try {
        return file.toRealPath()
            + " "
            + Files.readAttributes(file, BasicFileAttributes.class).fileKey();
      } catch (IOException e) {
        // Reading the file will fail too, and reports the reason.
        return "";
      }
    }
  }

  /** Looks only when {@link #look} is called. */
  public ConfigurationWatch(
      Path file, SortedMap<String, String> environment, LiveSettings live, InstantSource clock) {
    this.file = file;
    this.environment = environment;
    this.live = live;
    this.clock = clock;
    this.last = Sight.of(file);
    this.identityInForce = last.identity();
  }

  /**
   * Follows the file until {@link #stop} is called or the process ends.
   *
   * @param log gets a line for each file that comes into force or is refused
   * @param bugs gets what is no fault of the file; the next look comes all the same
   */
  public void begin(Consumer<String> log, BiConsumer<String, Throwable> bugs) {
    live.onChange(state -> log.accept(line(state)));
    Runnable round =
        () -> {
          try {
            look();
          } catch (RuntimeException | StackOverflowError e) {
            bugs.accept("tasuki.yml could not be reloaded", e);
            live.refuse(Optional.of("Tasuki failed while it read the file; see the log"));
          }
        };
    var _ = rounds.scheduleWithFixedDelay(round, 0, ROUND.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Stops following the file. The settings that are in force stay. */
  public void stop() {
    rounds.close();
  }

  private static String line(FileState state) {
    return "tasuki.yml %s is in force".formatted(state.inForce())
        + state.refused().map(why -> "; the changed file is refused: " + why).orElse("")
        + (state.needsRestart().isEmpty()
            ? ""
            : "; changes to %s apply after a restart, which \"tasuki server\" does by itself"
                .formatted(String.join(", ", state.needsRestart())));
  }

  /**
   * Polls the file. It is loaded only after two consecutive polls find it unchanged, to avoid
   * loading it while it is being written.
   */
  public void look() {
    Sight now = Sight.of(file);
    boolean settled = now.equals(last);
    last = now;
    if (settled && !judged.equals(Optional.of(now))) {
      judged = Optional.of(now);
      judge(now);
    }
  }

  private void judge(Sight now) {
    if (now.digest().equals(Optional.of(live.version().digest()))) {
      identityInForce = now.identity();
      live.keepOnly(Optional.empty());
      live.refuse(Optional.empty());
      return;
    }
    List<LiveSettings> parsed = new ArrayList<>();
    Loaded loaded = ConfigurationReader.read(file, environment, parsed::add);
    if (!loaded.source().map(SourceText::content).equals(now.content())) {
      judged = Optional.empty();
      return;
    }
    if (loaded.configuration().isEmpty()) {
      // Whoever was removed loses access at once, whatever else is wrong with the file.
      parsed.stream()
          .filter(
              read -> cutShort(read.version(), now.identity().equals(identityInForce)).isEmpty())
          .forEach(read -> live.keepOnly(Optional.of(read)));
      live.refuse(Optional.of(errors(loaded)));
      return;
    }
    LiveSettings read = loaded.configuration().get().live();
    Optional<String> cut = cutShort(read.version(), now.identity().equals(identityInForce));
    if (cut.isPresent()) {
      live.refuse(cut);
      return;
    }
    identityInForce = now.identity();
    live.replace(read, clock.instant());
  }

  /**
   * The first half of a file can be valid, and would drop its policy for the defaults. A file that
   * was renamed or linked into place is taken to be whole.
   */
  private Optional<String> cutShort(FileVersion next, boolean inPlace) {
    if (next.sections().isEmpty()) {
      return Optional.of("the file is empty");
    }
    if (!inPlace) {
      return Optional.empty();
    }
    List<String> lost =
        live.version().sections().keySet().stream()
            .filter(key -> !next.sections().containsKey(key))
            .toList();
    String advice =
        ", so it may be half written; if it is whole, copy it and rename the copy into its place";
    if (!lost.isEmpty()) {
      return Optional.of("the file has lost " + String.join(", ", lost) + advice);
    }
    return live.version().endsLine() && !next.endsLine()
        ? Optional.of("the file ends without a line break" + advice)
        : Optional.empty();
  }

  /** Without the lines of the file: health is shown to anybody who reaches its port. */
  private static String errors(Loaded loaded) {
    List<Problem> errors =
        loaded.problems().stream().filter(one -> one.severity() == Severity.ERROR).toList();
    Problem first = errors.getFirst();
    return (first.place().line() == 0 ? "" : "line " + first.place().line() + ": ")
        + ShortText.of(first.message(), LONGEST_REASON)
        + (errors.size() == 1 ? "" : " (and %d more)".formatted(errors.size() - 1));
  }
}

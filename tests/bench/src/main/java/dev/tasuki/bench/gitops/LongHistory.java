package dev.tasuki.bench.gitops;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import dev.tasuki.processes.ProgramOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Commits that go to the applications in turn, one every five minutes until now. One in fifty edits
 * what all of them share instead. An application's tag changes with each of its commits until the
 * bad one, and its setting with every commit.
 */
final class LongHistory {
  static final int COMMITS = 10_000;
  static final int APPLICATIONS = 200;
  static final String BAD = "v-bad";

  private static final Duration APART = Duration.ofMinutes(5);

  private final Instant end = Instant.now().truncatedTo(ChronoUnit.SECONDS);
  private final Map<Integer, String> tags = new TreeMap<>();
  private final Map<Integer, Integer> faults = new TreeMap<>();
  private final ListMultimap<Integer, Integer> changes = ArrayListMultimap.create();
  private final List<String> hashes;

  /**
   * Writes it, and pushes it.
   *
   * @param depths for the first applications, about how many commits follow the bad one
   */
  LongHistory(ManyApplications layout, List<Integer> depths, Path folder, String url)
      throws IOException {
    Files.createDirectories(folder);
    Path commands = Files.writeString(folder.resolve("commands"), commands(layout, depths));
    git(folder, "init", "--bare");
    var _ =
        ProgramOutput.of(command(folder, "fast-import").redirectInput(commands.toFile()))
            .ofSuccess();
    git(folder, "push", url, "main");
    hashes = git(folder, "rev-list", "--reverse", "main").lines().toList();
  }

  /** The last tag before the bad one, or the present tag of a healthy application. */
  String goodTag(int application) {
    return Objects.requireNonNull(tags.get(application));
  }

  Optional<String> badCommit(int application) {
    return Optional.ofNullable(faults.get(application)).map(hashes::get);
  }

  /** The status of its Application. Argo CD keeps the last ten syncs that changed something. */
  Map<String, Object> status(int application, Map<String, Object> source) {
    List<Integer> all = changes.get(application);
    List<Object> syncs = new ArrayList<>();
    for (int id = all.size() - 10; id < all.size(); id++) {
      String time = time(all.get(id)).toString();
      syncs.add(
          Map.of(
              "id",
              id,
              "revision",
              hashes.get(all.get(id)),
              "source",
              source,
              "deployStartedAt",
              time,
              "deployedAt",
              time));
    }
    return Map.of(
        "sync", Map.of("status", "Synced", "revision", hashes.getLast()), "history", syncs);
  }

  private String commands(ManyApplications layout, List<Integer> depths) {
    Map<String, String> first = new TreeMap<>(layout.shared(0));
    IntStream.range(0, APPLICATIONS).forEach(one -> first.putAll(layout.own(one, "v0", 0)));
    StringBuilder commands = new StringBuilder(commit(0, first));
    int turn = 0;
    for (int number = 1; number < COMMITS; number++) {
      if (number % 50 == 0) {
        commands.append(commit(number, layout.shared(number)));
        continue;
      }
      int application = turn++ % APPLICATIONS;
      if (application < depths.size() && number >= COMMITS - depths.get(application)) {
        faults.putIfAbsent(application, number);
      } else {
        tags.put(application, "v" + number);
      }
      String tag = faults.containsKey(application) ? BAD : goodTag(application);
      changes.put(application, number);
      commands.append(commit(number, layout.own(application, tag, number)));
    }
    return commands.toString();
  }

  /** In the format of {@code git fast-import}. */
  private String commit(int number, Map<String, String> files) {
    StringBuilder commit =
        new StringBuilder(
            "commit refs/heads/main\ncommitter dana <dana@example.com> %d +0000\n%s"
                .formatted(time(number).getEpochSecond(), data("Change " + number)));
    files.forEach((path, text) -> commit.append("M 644 inline " + path + "\n" + data(text)));
    return commit.toString();
  }

  private Instant time(int number) {
    return end.minus(APART.multipliedBy(COMMITS - number));
  }

  private static String data(String text) {
    return "data " + text.length() + "\n" + text + "\n";
  }

  private static String git(Path folder, String... arguments) {
    return ProgramOutput.of(command(folder, arguments)).ofSuccess();
  }

  private static ProcessBuilder command(Path folder, String... arguments) {
    return new ProcessBuilder(Stream.concat(Stream.of("git"), Stream.of(arguments)).toList())
        .directory(folder.toFile());
  }
}

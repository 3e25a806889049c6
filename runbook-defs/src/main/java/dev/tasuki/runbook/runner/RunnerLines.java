package dev.tasuki.runbook.runner;

import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The entries of {@code runbooks} and {@code ungated} that some runbooks need in tasuki.yml. */
public final class RunnerLines {
  private final SortedMap<String, Entries> byRunner = new TreeMap<>();

  /**
   * The entries of one runner.
   *
   * @param ungated each digest, with the steps that have it
   */
  public record Entries(SortedSet<String> runbooks, SortedMap<String, SortedSet<String>> ungated) {}

  public RunnerLines(List<PinnedRunbook> runbooks) {
    runbooks.forEach(runbook -> RunnerCalls.of(runbook).forEach(this::add));
  }

  private void add(RunnerCall call) {
    Entries entries =
        byRunner.computeIfAbsent(call.runner(), _ -> new Entries(new TreeSet<>(), new TreeMap<>()));
    entries.runbooks().addAll(call.runbooks());
    call.ungatedDigest()
        .ifPresent(digest ->
            entries
                .ungated()
                .computeIfAbsent(digest, _ -> new TreeSet<>())
                .add(call.runbooks().getLast() + "/" + call.step()));
  }

  /** Adds what these runners list already, so that the lines can replace theirs. */
  public void keepEntriesOf(Collection<Runner> declared) {
    for (Runner runner : declared) {
      Entries entries = byRunner.get(runner.name());
      if (entries != null) {
        entries.runbooks().addAll(runner.runbooks());
        runner.ungated().forEach(digest -> entries.ungated().putIfAbsent(digest, new TreeSet<>()));
      }
    }
  }

  public SortedMap<String, Entries> byRunner() {
    return Collections.unmodifiableSortedMap(byRunner);
  }

  /** As YAML, with a comment beside each digest that names its steps. */
  public String yaml() {
    StringBuilder yaml = new StringBuilder(Runner.KEY + (byRunner.isEmpty() ? ": {}\n" : ":\n"));
    byRunner.forEach((runner, entries) -> {
      yaml.append(
          "  " + runner + ":\n    runbooks: [" + String.join(", ", entries.runbooks()) + "]\n");
      if (!entries.ungated().isEmpty()) {
        yaml.append("    ungated:\n");
      }
      entries
          .ungated()
          .forEach((digest, steps) ->
              yaml.append(
                  "      - "
                      + digest
                      + (steps.isEmpty() ? "" : " # ")
                      + String.join(", ", steps)
                      + "\n"));
    });
    return yaml.toString();
  }
}

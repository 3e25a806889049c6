package dev.tasuki.cli.meaning;

import dev.tasuki.cli.admin.NeededRights;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.runner.RunnerCall;
import dev.tasuki.runbook.runner.RunnerCalls;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What a runbook needs, as lines that each name one right. */
final class Rights {
  /** The inputs by which a step names something that tasuki.yml has to allow. */
  private static final List<String> DECLARED =
      List.of("system", "repository", "project", "database", "document");

  private Rights() {}

  static SortedSet<String> of(
      CheckedRunbook runbook, Optional<TasukiConfiguration> configuration, Locale language) {
    SortedSet<String> rights = new TreeSet<>();
    for (String need : NeededRights.of(List.of(runbook), configuration).lines()) {
      rights.addAll(byVerb(Text.ofContract(need).in(language)));
    }
    PinnedRunbook pinned = runbook.pin();
    RunnerCalls.of(pinned).forEach(call -> addRunner(call, rights));
    Stream.concat(
            Stream.concat(Stream.of(pinned.definition()), pinned.runbooks().values().stream())
                .map(Outline::of),
            pinned.guards().values().stream().map(Outline::of))
        .flatMap(outline -> outline.placedSteps().stream())
        .forEach(placed -> {
          if (placed.step() instanceof Step.Action call) {
            addInputs(call.action(), call.with(), rights);
            call.probe().ifPresent(probe -> addInputs(probe.action(), probe.with(), rights));
          }
        });
    return rights;
  }

  /** Otherwise a rule that has lost a verb would look new. */
  private static List<String> byVerb(String need) {
    String[] words = need.split(" ", 3);
    return words.length == 3 && words[0].equals("kubernetes:")
        ? Stream.of(words[1].split(",", -1))
            .map(verb -> String.join(" ", words[0], verb, words[2]))
            .toList()
        : List.of(need);
  }

  private static void addRunner(RunnerCall call, Set<String> rights) {
    String runner = "runner: " + call.runner();
    Object identity = call.with().get("identity");
    rights.add(
        runner + " (" + call.action() + (identity == null ? "" : ", identity: " + identity) + ")");
    if (call.with().get("secrets") instanceof Map<?, ?> secrets) {
      secrets.values().forEach(secret -> rights.add(secret + " (" + runner + ")"));
    }
  }

  private static void addInputs(String action, Map<String, Object> with, Set<String> rights) {
    DECLARED.stream()
        .filter(with::containsKey)
        .forEach(input -> rights.add(input + ": " + with.get(input) + " (" + action + ")"));
  }
}

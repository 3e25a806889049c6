package dev.tasuki.testrunner;

import dev.tasuki.runbook.testing.Reply;
import dev.tasuki.runbook.testing.RunbookTestCase;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A test's answers: found by path, by id, by action; counted for each step by itself. */
final class Script {
  /** Matches the number that precedes a guard's id in a step path. */
  private static final Pattern GUARD = Pattern.compile("\\d+-(?=[a-z0-9-]+/)");

  private final SortedMap<String, List<Reply>> answers;
  private final SortedSet<String> together;
  private final SortedMap<String, Integer> tries = new TreeMap<>();

  /**
   * The answers of one case.
   *
   * @param together what is counted as a whole, wherever it is asked: guards
   */
  Script(RunbookTestCase test, Set<String> together) {
    this.answers = test.answers();
    this.together = new TreeSet<>(together);
  }

  /** The answer to the next try of a step; nothing where the test is silent. */
  Optional<Reply> next(String path, String action) {
    return next(List.of(path), action);
  }

  /** The same for a request that has several paths. The longest key counts. */
  Optional<Reply> next(List<String> paths, String action) {
    String path = paths.getFirst();
    List<Reply> replies =
        keys(paths, action).stream()
            .map(key -> answers.getOrDefault(key, List.of()))
            .filter(found -> !found.isEmpty())
            .findFirst()
            .orElse(List.of());
    if (replies.isEmpty()) {
      return Optional.empty();
    }
    int tried = tries.merge(together.contains(action) ? action : path, 1, Integer::sum);
    return Optional.of(replies.get(Math.min(tried, replies.size()) - 1));
  }

  /** {@code each.0/cordon/undo}, {@code cordon/undo}, and then the action. */
  private static List<String> keys(List<String> paths, String action) {
    List<String> keys = new ArrayList<>();
    paths.forEach(path -> keys.addAll(endings(path)));
    keys.sort(Comparator.comparingInt(key -> -key.split("/", -1).length));
    keys.add(action);
    return keys;
  }

  private static List<String> endings(String path) {
    List<String> keys = new ArrayList<>();
    String rest = path;
    while (!rest.equals("undo") && !rest.equals("probe")) {
      keys.add(rest);
      Matcher guard = GUARD.matcher(rest);
      if (guard.lookingAt()) {
        keys.add(rest.substring(guard.end()));
      }
      int slash = rest.indexOf('/');
      if (slash < 0) {
        break;
      }
      rest = rest.substring(slash + 1);
    }
    return keys;
  }
}

package dev.tasuki.configuration.systems;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.http.DeclaredRequest;
import dev.tasuki.catalogue.http.HttpRequest;
import dev.tasuki.configuration.binding.SortedMaps;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The systems of {@code tasuki.yml}, and which of them a step means.
 *
 * @param allowLoopback whether a worker may connect to its own machine
 * @param followed the branch that runbooks come from, which no action may change
 */
public record NamedSystems(
    SortedMap<String, NamedSystem> byName,
    boolean allowLoopback,
    Optional<FollowedBranch> followed) {
  public static final NamedSystems NONE = new NamedSystems(new TreeMap<>(), false);

  public NamedSystems {
    byName = SortedMaps.copyOf(byName);
  }

  public NamedSystems(SortedMap<String, NamedSystem> byName, boolean allowLoopback) {
    this(byName, allowLoopback, Optional.empty());
  }

  public List<NamedSystem> of(SystemKind... kinds) {
    return byName.values().stream()
        .filter(system -> List.of(kinds).contains(system.kind()))
        .toList();
  }

  /** Whether any chat is told by an incoming webhook. */
  public boolean hasWebhooks() {
    return !of(SystemKind.TEAMS, SystemKind.GOOGLE_CHAT).isEmpty();
  }

  /** The chats that are told by an incoming webhook of what happens on a target. */
  public List<NamedSystem> webhooks(Target target) {
    return serving(target, SystemKind.TEAMS, SystemKind.GOOGLE_CHAT);
  }

  /** What {@code http.request} may send. */
  public List<DeclaredRequest> requests() {
    return byName.values().stream().flatMap(system -> system.requests().stream()).toList();
  }

  /** The catalogue in which {@code http.request} has these {@link #requests}, and no others. */
  public Catalogue declaredIn(Catalogue catalogue) {
    return catalogue.with(HttpRequest.of(requests()));
  }

  /** Those that list the target, or its account, or no target at all. */
  public List<NamedSystem> serving(Target target, SystemKind... kinds) {
    return of(kinds).stream().filter(system -> nearness(system, target) > 0).toList();
  }

  /**
   * The system of these kinds that a step means.
   *
   * @param name as the step gives it; empty for the one that is nearest to the target
   * @throws RunbookException with {@code TARGET_UNCONFIGURED} unless there is exactly one
   */
  public NamedSystem choose(String name, Target target, SystemKind... kinds) {
    return having(name, "", target, kinds);
  }

  /** Likewise, the one that has a key such as {@code projects.ops}. */
  public NamedSystem having(String name, String key, Target target, SystemKind... kinds) {
    String wanted =
        Stream.of(name, words(kinds), key)
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining(", "));
    List<NamedSystem> fitting =
        serving(target, kinds).stream()
            .filter(system -> name.isEmpty() || system.name().equals(name))
            .filter(system -> key.isEmpty() || system.has(key))
            .toList();
    int best = fitting.stream().mapToInt(system -> nearness(system, target)).max().orElse(0);
    List<NamedSystem> found =
        fitting.stream().filter(system -> nearness(system, target) == best).toList();
    if (found.size() == 1) {
      return found.getFirst();
    }
    throw new RunbookException(
        RunbookError.TARGET_UNCONFIGURED,
        found.isEmpty()
            ? Text.of("system.none", wanted, target.name())
            : Text.of(
                "system.several",
                found.stream().map(NamedSystem::name).collect(Collectors.joining(", ")),
                target.name()));
  }

  private static int nearness(NamedSystem system, Target target) {
    if (system.targets().contains(target.name())) {
      return 3;
    }
    if (system.targets().contains(target.account())) {
      return 2;
    }
    return system.targets().isEmpty() ? 1 : 0;
  }

  private static String words(SystemKind... kinds) {
    return Stream.of(kinds).map(SystemKind::word).collect(Collectors.joining("|"));
  }
}

package dev.tasuki.activities.git;

import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.configuration.systems.DeclaredRepository;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.runs.start.Target;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The repositories that tasuki.yml declares. A worker keeps a shallow copy of each in memory, once
 * it is needed.
 */
public final class GitRepositories {
  private final Systems systems;
  private final Map<String, RemoteRepository> opened = new ConcurrentHashMap<>();

  public GitRepositories(Systems systems) {
    this.systems = systems;
  }

  /** Throws {@code TARGET_UNCONFIGURED} unless exactly one has this name. */
  public RemoteRepository named(String name, Target target) {
    NamedSystem system =
        systems
            .configured()
            .having(
                "",
                "repositories." + name,
                target,
                SystemKind.GITHUB,
                SystemKind.GITLAB,
                SystemKind.GITEA);
    return open(new DeclaredRepository(system, name));
  }

  /** The one that Argo CD or Flux mean by an address. */
  public Optional<RemoteRepository> at(String url, Target target) {
    return systems
        .configured()
        .serving(target, SystemKind.GITHUB, SystemKind.GITLAB, SystemKind.GITEA)
        .stream()
        .flatMap(system -> DeclaredRepository.of(system).stream())
        .filter(declared -> declared.hasAddress(url))
        .findFirst()
        .map(this::open);
  }

  public RemoteRepository open(DeclaredRepository declared) {
    return opened.computeIfAbsent(
        declared.system().name() + "/" + declared.name(),
        _ ->
            new RemoteRepository(
                declared, systems.client(declared.system()), systems.configured().followed()));
  }
}

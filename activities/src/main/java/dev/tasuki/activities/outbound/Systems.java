package dev.tasuki.activities.outbound;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.Timing;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.configuration.systems.NamedSystems;
import dev.tasuki.configuration.systems.SystemKind;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** The named systems of a worker, each with a client that is made when it is first needed. */
public final class Systems {
  public static final Systems NONE = new Systems(NamedSystems.NONE, Secrets.of(Map.of())::find);

  private final NamedSystems configured;
  private final Function<SecretReference, String> secrets;
  private final AddressGuard guard;
  private final Duration limit;
  private final Map<String, SystemClient> clients = new ConcurrentHashMap<>();

  /** Systems that no proxy is named for. */
  public Systems(NamedSystems configured, Function<SecretReference, String> secrets) {
    this(configured, secrets, Outbound.UNSET);
  }

  /** A request has the time that a run waits for a lost one. */
  public Systems(
      NamedSystems configured, Function<SecretReference, String> secrets, Outbound outbound) {
    this(
        configured,
        secrets,
        new AddressGuard(configured.allowLoopback(), outbound),
        Timing.ofChange(TargetKind.NONE).request());
  }

  public Systems(
      NamedSystems configured,
      Function<SecretReference, String> secrets,
      AddressGuard guard,
      Duration limit) {
    this.configured = configured;
    this.secrets = secrets;
    this.guard = guard;
    this.limit = limit;
  }

  public NamedSystems configured() {
    return configured;
  }

  public AddressGuard guard() {
    return guard;
  }

  public SystemClient client(NamedSystem system) {
    return clients.computeIfAbsent(
        system.name(), _ -> new SystemClient(system, guard, secrets, limit));
  }

  /** The client of the system that {@link NamedSystems#choose} finds. */
  public SystemClient choose(String name, Attempt attempt, SystemKind... kinds) {
    return client(configured.choose(name, attempt.call().target(), kinds));
  }
}

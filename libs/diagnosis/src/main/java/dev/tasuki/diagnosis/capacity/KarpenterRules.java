package dev.tasuki.diagnosis.capacity;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.DiagnoseCapacity;
import dev.tasuki.catalogue.kubernetes.diagnosis.DiagnoseCapacity.Action;
import dev.tasuki.catalogue.kubernetes.diagnosis.DiagnoseCapacity.Kind;
import dev.tasuki.catalogue.kubernetes.diagnosis.DiagnoseCapacity.Remedy;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the conditions and events that Karpenter 1.x writes. */
record KarpenterRules(ClusterObjects cluster, DiagnoseCapacity.Input asked) {
  /** Where the public alert on a NodePool's limit begins. */
  private static final double NEAR = 0.75;

  /** Karpenter gives up on a node after 15 minutes. */
  private static final Duration TO_JOIN = Duration.ofMinutes(8);

  private static final Duration TO_TERMINATE = Duration.ofMinutes(20);

  Stream<Shortage> check() {
    return Stream.of(
            cluster.all("NodePool").flatMap(pool -> notReady(pool).stream()),
            cluster.all("NodeClaim").flatMap(claim -> stuck(claim).stream()),
            // A claim that finds no capacity is deleted at once, and leaves only this event.
            cluster
                .warnings()
                .filter(event -> event.is("InsufficientCapacityError"))
                .map(event ->
                    new Shortage(
                        Kind.LAUNCH_FAILS,
                        "Karpenter",
                        Text.of("capacity.no-instances", Shortage.quoted(event.message())),
                        Text.of("capacity.no-instances-advice"))),
            limits())
        .flatMap(some -> some);
  }

  private static Optional<Shortage> notReady(ApiObject pool) {
    return Stream.of("ValidationSucceeded", "NodeClassReady", "Ready", "NodeRegistrationHealthy")
        .flatMap(type -> pool.condition(type, "False").stream())
        .findFirst()
        .map(condition ->
            new Shortage(
                Kind.POOL_NOT_READY,
                pool.id(),
                Text.of("capacity.pool-not-ready", pool.name(), said(condition)),
                Text.of(
                    "capacity.pool-not-ready-advice",
                    pool.text("/spec/template/spec/nodeClassRef/kind").toLowerCase(Locale.ROOT),
                    pool.text("/spec/template/spec/nodeClassRef/name"))));
  }

  private Optional<Shortage> stuck(ApiObject claim) {
    if (claim.deleted().isPresent()) {
      return claim
          .deleted()
          .filter(at -> cluster.older(at, TO_TERMINATE))
          .map(_ -> terminating(claim));
    }
    if (claim.condition("Launched", "True").isEmpty()) {
      return unmet(claim, "Launched")
          .filter(condition -> !condition.path("reason").asText().equals("AwaitingReconciliation"))
          .map(condition ->
              new Shortage(
                  Kind.LAUNCH_FAILS,
                  claim.id(),
                  Text.of("capacity.launch-fails", claim.name(), said(condition)),
                  Text.of("capacity.launch-fails-advice")));
    }
    return unmet(claim, "Registered")
        .or(() -> unmet(claim, "Initialized"))
        .filter(_ -> cluster.older(claim.created(), TO_JOIN))
        .map(condition ->
            new Shortage(
                Kind.NODES_DO_NOT_JOIN,
                claim.id(),
                Text.of("capacity.not-joined", claim.name(), said(condition)),
                Text.of(
                    "capacity.not-joined-advice",
                    claim.text("/status/providerID").replaceFirst(".*/", ""))));
  }

  private Shortage terminating(ApiObject claim) {
    String node = claim.text("/status/nodeName");
    Text why =
        cluster
            .warnings()
            .filter(event -> event.about().equals(node) || event.about().equals(claim.name()))
            .findFirst()
            .map(event -> Text.literal(Shortage.quoted(event.message())))
            .orElse(Text.of("capacity.no-event"));
    Text summary = Text.of("capacity.terminating", claim.name(), node, why);
    return new Shortage(
        Kind.TERMINATION_STUCK, claim.id(), summary, Text.of("capacity.terminating-advice"));
  }

  private record Limit(ApiObject pool, String resource) {
    double most() {
      return Amounts.of(pool.at("/spec/limits"), resource);
    }

    double used() {
      return Amounts.of(pool.at("/status/resources"), resource);
    }
  }

  /** The fullest first. A limit of 0 switches a pool off on purpose. */
  private Stream<Shortage> limits() {
    return cluster
        .all("NodePool")
        .filter(pool -> asked.pool().isEmpty() || pool.name().equals(asked.pool()))
        .flatMap(pool ->
            ApiFields.map(pool.at("/spec/limits")).keySet().stream()
                .map(resource -> new Limit(pool, resource)))
        .filter(limit -> limit.most() > 0)
        .filter(limit -> limit.used() > limit.most() * NEAR || refusesPods(limit.pool()))
        .sorted(Comparator.comparingDouble(limit -> -limit.used() / limit.most()))
        .map(this::shortage);
  }

  /** A pool far below its limit still refuses a node that would exceed it. */
  private boolean refusesPods(ApiObject pool) {
    Pattern refusal =
        Pattern.compile(
            "exceed limits for nodepool[^;]*?[=\"]" + Pattern.quote(pool.name()) + "[\")]");
    return cluster
        .warnings()
        .filter(event -> refusal.matcher(event.message()).find())
        .anyMatch(event ->
            CapacityRules.waiting(cluster).anyMatch(pod -> pod.name().equals(event.about())));
  }

  private Shortage shortage(Limit limit) {
    String resource = limit.resource();
    String before = limit.pool().at("/spec/limits").path(resource).asText();
    String after =
        Amounts.inBytes(resource)
            ? Amounts.raised(limit.most() / Amounts.GIB, asked.percent()) + "Gi"
            : String.valueOf(Amounts.raised(limit.most(), asked.percent()));
    return new Shortage(
        Kind.POOL_LIMIT,
        limit.pool().id(),
        Text.of(
            "capacity.pool-limit",
            limit.pool().name(),
            resource,
            Amounts.shown(limit.used(), resource),
            before),
        Text.of("capacity.pool-limit-advice"),
        new Remedy(Action.RAISE_POOL_LIMIT, "", limit.pool().name(), resource, before, after));
  }

  private static Optional<JsonNode> unmet(ApiObject claim, String type) {
    return claim.condition(type, "False").or(() -> claim.condition(type, "Unknown"));
  }

  private static String said(JsonNode condition) {
    return Shortage.quoted(
        condition.path("reason").asText() + ": " + condition.path("message").asText());
  }
}

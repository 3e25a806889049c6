package dev.tasuki.diagnosis.rule.network;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.diagnosis.log.ErrorKind;
import dev.tasuki.diagnosis.path.Address;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.Services;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A connection that a call needs, and that NetworkPolicies do not allow.
 *
 * @param direction {@code Ingress} or {@code Egress}
 * @param backend absent for the lookup of the name
 * @param policies those that isolate the pods, the latest first
 */
record BlockedTraffic(
    Call call, String direction, Optional<Workload> backend, List<ApiObject> policies) {
  static List<BlockedTraffic> of(Situation situation, Call call) {
    // Whoever gets an answer is not blocked: the cluster does not enforce the policy.
    if (call.fails()
        && call.errors().stream()
            .allMatch(error -> !error.kind().unanswered() && error.kind() != ErrorKind.OTHER)) {
      return List.of();
    }
    NetworkPolicies policies = new NetworkPolicies(situation.cluster());
    Optional<NetworkPolicies.Peer> caller = call.caller().map(NetworkPolicies.Peer::of);
    Optional<Workload> backend = situation.backends(call).stream().findFirst();
    List<BlockedTraffic> all = new ArrayList<>();
    if (backend.isPresent() && !call.ports().isEmpty()) {
      NetworkPolicies.Peer to = NetworkPolicies.Peer.of(backend.get());
      Predicate<JsonNode> port =
          call.ports().stream()
              .map(one -> NetworkPolicies.target(one, backend.get()))
              .reduce(Predicate::or)
              .orElseThrow();
      List<ApiObject> inward = policies.blocking("Ingress", to, caller, port);
      all.add(new BlockedTraffic(call, "Ingress", backend, inward));
      if (caller.isPresent()) {
        List<ApiObject> outward = policies.blocking("Egress", caller.get(), Optional.of(to), port);
        all.add(new BlockedTraffic(call, "Egress", backend, outward));
      }
    }
    boolean lookupFails = call.failsWith(ErrorKind.NAME) || mayWaitForItsLookup(call);
    if (caller.isPresent() && (call.service().isPresent() || lookupFails)) {
      List<ApiObject> blocking = policies.blockingLookups(caller.get());
      all.add(
          lookupFails ? 0 : all.size(),
          new BlockedTraffic(call, "Egress", Optional.empty(), blocking));
    }
    return all.stream().filter(one -> !one.policies().isEmpty()).toList();
  }

  /** A client that has resolved a name usually says which address it could not reach. */
  private static boolean mayWaitForItsLookup(Call call) {
    return call.failsWith(ErrorKind.TIMEOUT)
        && !call.address().isIp()
        && !call.address().isLocal()
        && call.errors().stream()
            .flatMap(error -> Address.in(error.text()).stream())
            .noneMatch(address -> address.isIp() && address.port() != 53);
  }

  boolean isIngress() {
    return direction.equals("Ingress");
  }

  ApiObject policy() {
    return policies.getFirst();
  }

  /** The workload whose pods the policies select. */
  Workload isolated() {
    return (isIngress() ? backend : call.caller()).orElseThrow();
  }

  int port() {
    return backend.map(one -> Services.target(call.ports().getFirst(), one)).orElse(53);
  }

  Text summary() {
    if (backend.isEmpty()) {
      return Text.of("diagnosis.policy-dns", policy(), from());
    }
    return isIngress()
        ? Text.of("diagnosis.policy-ingress", policy(), backend.get(), port(), from())
        : Text.of("diagnosis.policy-egress", policy(), from(), backend.get(), port());
  }

  /** Such as "from Deployment/web to Deployment/api on port 80". */
  Text route() {
    return Text.of(
        "diagnosis.policy-route", from(), backend.map(Workload::toString).orElse("DNS"), port());
  }

  private Text from() {
    return call.caller()
        .map(one -> Text.literal(one.toString()))
        .orElseGet(() -> Text.of("diagnosis.anybody"));
  }
}

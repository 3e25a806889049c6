package dev.tasuki.diagnosis.rule.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tasuki.catalogue.kubernetes.QuarantinePods;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.log.ErrorKind;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.ClusterNames;
import dev.tasuki.diagnosis.path.Services;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.CallRule;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** A NetworkPolicy does not allow a call, or the lookup of its name. */
public final class PolicyBlocks implements CallRule {
  static final NetworkPolicies.Peer DNS =
      new NetworkPolicies.Peer(ClusterNames.NAMESPACE, ClusterNames.POD_LABELS);

  @Override
  public Optional<Suspect> check(Situation situation, Call call) {
    NetworkPolicies policies = new NetworkPolicies(situation.cluster());
    List<Workload> backends = situation.backends(call);
    // Whoever gets an answer is not blocked: the cluster does not enforce the policy.
    if (call.fails()
        && call.errors().stream()
            .allMatch(error -> !error.kind().unanswered() && error.kind() != ErrorKind.OTHER)) {
      return Optional.empty();
    }
    Optional<NetworkPolicies.Peer> caller = call.caller().map(NetworkPolicies.Peer::of);
    Text from =
        call.caller()
            .map(one -> Text.literal(one.toString()))
            .orElseGet(() -> Text.of("diagnosis.anybody"));
    if (!backends.isEmpty() && !call.ports().isEmpty()) {
      Workload backend = backends.getFirst();
      NetworkPolicies.Peer to = NetworkPolicies.Peer.of(backend);
      Predicate<JsonNode> port =
          entry -> call.ports().stream().anyMatch(one -> means(entry, one, backend));
      int number = Services.target(call.ports().getFirst(), backend);
      Optional<Suspect> found =
          suspect(
                  situation,
                  call,
                  policies.blocking("Ingress", to, caller, port),
                  policy -> Text.of("diagnosis.policy-ingress", policy, backend, number, from))
              .or(
                  () ->
                      caller.flatMap(
                          own ->
                              suspect(
                                  situation,
                                  call,
                                  policies.blocking("Egress", own, Optional.of(to), port),
                                  policy ->
                                      Text.of(
                                          "diagnosis.policy-egress",
                                          policy,
                                          from,
                                          backend,
                                          number))));
      if (found.isPresent()) {
        return found;
      }
    }
    return caller
        .filter(_ -> call.service().isPresent() || call.failsWith(ErrorKind.NAME))
        .flatMap(
            own ->
                suspect(
                    situation,
                    call,
                    policies.blocking(
                        "Egress",
                        own,
                        Optional.of(DNS),
                        entry -> NetworkPolicies.means(entry, 53, List.of("dns"), "UDP")),
                    policy -> Text.of("diagnosis.policy-dns", policy, from)));
  }

  static boolean means(JsonNode entry, JsonNode servicePort, Workload backend) {
    int number = Services.target(servicePort, backend);
    List<String> names =
        backend.containers().stream()
            .flatMap(one -> ApiFields.list(one.path("ports")).stream())
            .filter(one -> one.path("containerPort").asInt() == number)
            .map(one -> one.path("name").asText())
            .toList();
    return NetworkPolicies.means(entry, number, names, servicePort.path("protocol").asText("TCP"));
  }

  private static Optional<Suspect> suspect(
      Situation situation, Call call, List<ApiObject> blocking, Function<ApiObject, Text> summary) {
    if (blocking.isEmpty()
        || (!call.fails() && !situation.recent(Writes.written(blocking.getFirst())))) {
      return Optional.empty();
    }
    ApiObject policy = blocking.getFirst();
    return Optional.of(
        new Suspect(CauseKind.NETWORK_POLICY, policy, summary.apply(policy))
            .because(Phrases.written(situation, policy))
            .because(call.fails() ? Text.EMPTY : Text.of("diagnosis.policy-unproved"))
            .fix(fix(situation, policy, blocking.size() == 1)));
  }

  private static ProposedFix fix(Situation situation, ApiObject policy, boolean blocksAlone) {
    if (policy.at("/spec/podSelector/matchLabels").has(QuarantinePods.LABEL)) {
      return ProposedFix.manual(Text.of("diagnosis.policy-quarantine"));
    }
    if (Writes.earlier(policy, "/spec").isPresent()
        && !Writes.edits(policy).isEmpty()
        && !Writes.drift(policy).isEmpty()) {
      return ProposedFix.restore(policy, "/spec", MissingNode.getInstance());
    }
    // Without a policy that selects all pods, the whole namespace would be open.
    boolean narrow = !policy.at("/spec/podSelector").isEmpty();
    return blocksAlone && narrow && situation.recent(policy.created())
        ? ProposedFix.delete(policy)
        : ProposedFix.manual(Text.of("diagnosis.policy-advice"));
  }
}

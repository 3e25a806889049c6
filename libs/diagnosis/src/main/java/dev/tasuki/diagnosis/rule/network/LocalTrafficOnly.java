package dev.tasuki.diagnosis.rule.network;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A Service sends only to pods on the caller's node, and there is none. */
public final class LocalTrafficOnly implements ServiceRule {
  private static final String FIELD = "/spec/internalTrafficPolicy";

  @Override
  public Optional<Suspect> check(Situation situation, Call call, ApiObject service) {
    Set<String> served =
        situation.backends(call).stream()
            .flatMap(one -> one.ready().stream())
            .map(Pod::node)
            .collect(Collectors.toSet());
    if (call.caller().isEmpty() || !service.text(FIELD).equals("Local") || served.isEmpty()) {
      return Optional.empty();
    }
    Workload caller = call.caller().get();
    return caller.live().stream()
        .map(Pod::node)
        .filter(node -> !node.isEmpty() && !served.contains(node))
        .findFirst()
        .map(node -> Text.of("diagnosis.local-traffic", service, node, caller))
        .map(summary ->
            new Suspect(CauseKind.SERVICE_TRAFFIC_POLICY, service, summary)
                .because(Phrases.edited(situation, service, "internalTrafficPolicy"))
                .fix(ProposedFix.restore(service, FIELD, TextNode.valueOf("Cluster"))));
  }
}

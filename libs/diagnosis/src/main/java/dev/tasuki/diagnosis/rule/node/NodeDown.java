package dev.tasuki.diagnosis.rule.node;

import static dev.tasuki.diagnosis.change.TemplateFields.NODE_SELECTION;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.rule.WorkloadRule;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.Optional;
import java.util.stream.Stream;

/** A pod that is not Ready, or does not terminate, is on a node that is not Ready or is gone. */
public final class NodeDown implements WorkloadRule {
  @Override
  public Optional<Suspect> check(Situation situation, Workload workload) {
    return Stream.concat(
            situation.failing(workload).stream(),
            workload.pods().stream()
                .filter(pod -> pod.resource().deleted().isPresent() && workload.lacksPods()))
        .filter(pod -> !pod.node().isEmpty())
        .flatMap(pod -> check(new Failure(situation, workload, pod, pod.worst())).stream())
        .findFirst();
  }

  private static Optional<Suspect> check(Failure failure) {
    String name = failure.pod().node();
    if (failure.cluster().lacks("Node", "", name) && failure.pod().live()) {
      Suspect gone =
          failure
              .suspect(
                  CauseKind.NODE_DOWN,
                  Text.of("diagnosis.node-gone", failure.pod(), failure.workload(), name))
              .advise(Text.of("diagnosis.node-gone-advice"));
      return Optional.of(failure.orRelease(gone, NODE_SELECTION));
    }
    return failure.cluster().find("Node", "", name).flatMap(node -> of(failure, node));
  }

  /** Absent if the node is Ready. */
  static Optional<Suspect> of(Failure failure, ApiObject node) {
    return node.condition("Ready", "Unknown")
        .or(() -> node.condition("Ready", "False"))
        .map(ready -> suspect(failure, node, ready));
  }

  private static Suspect suspect(Failure failure, ApiObject node, JsonNode ready) {
    String age = failure.situation().age(ApiFields.time(ready.path("lastTransitionTime")));
    Text said = Phrases.quoted(ready.path("message").asText());
    Text summary =
        Text.of("diagnosis.node-down", node, failure.pod(), failure.workload(), age, said);
    return new Suspect(CauseKind.NODE_DOWN, node, summary)
        .reason(component(ready))
        .in(failure.workload())
        .at(failure.pod().name(), "")
        .advise(Text.of("diagnosis.node-down-advice", node.name()));
  }

  /** The part of the node that fails, by its condition Ready; empty if that does not say. */
  private static String component(JsonNode ready) {
    String said = ready.path("message").asText();
    if (ready.path("status").asText().equals("Unknown")) {
      return "kubelet";
    }
    if (said.contains("NetworkReady=false")) {
      return "network";
    }
    return said.contains("runtime") || said.contains("PLEG") ? "runtime" : "";
  }
}

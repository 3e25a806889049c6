package dev.tasuki.diagnosis.rule.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.Services;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.CallRule;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;

/** A Service has a port only for another protocol than the one that its pods declare for it. */
public final class WrongProtocol implements CallRule {
  @Override
  public Optional<Suspect> check(Situation situation, Call call) {
    List<Workload> backends = situation.backends(call);
    if (backends.isEmpty() || call.ports().isEmpty()) {
      return Optional.empty();
    }
    ApiObject service = call.service().orElseThrow();
    Workload backend = backends.getFirst();
    boolean missed =
        call.fails() || call.caller().isPresent() || situation.services().isRoutedTo(service);
    if (!missed || !call.ports().stream().allMatch(port -> differs(port, backend))) {
      return Optional.empty();
    }
    JsonNode port = call.ports().getFirst();
    String declared = declared(port, backend).getFirst();
    // A container that declares a port without a protocol may still listen for UDP on it.
    if (declared.equals("TCP")
        && !call.fails()
        && !isProbedAt(backend, Services.target(port, backend))
        && !situation.traffic().fails()) {
      return Optional.empty();
    }
    String number = port.path("port").asText();
    Text summary =
        Text.of("diagnosis.protocol", service, number, protocol(port), backend, declared);
    String pointer = "/spec/ports/" + service.list("/spec/ports").indexOf(port) + "/protocol";
    return Optional.of(
        new Suspect(CauseKind.SERVICE_PROTOCOL, service, summary)
            .in(backend)
            .because(Phrases.edited(situation, service, "spec.ports"))
            .fix(ProposedFix.restore(service, pointer, TextNode.valueOf(declared))));
  }

  private static boolean differs(JsonNode port, Workload backend) {
    return !declared(port, backend).isEmpty() && !declared(port, backend).contains(protocol(port));
  }

  private static List<String> declared(JsonNode port, Workload backend) {
    int target = Services.target(port, backend);
    return backend.containers().stream()
        .flatMap(container -> ApiFields.list(container.path("ports")).stream())
        .filter(one -> one.path("containerPort").asInt() == target)
        .map(WrongProtocol::protocol)
        .toList();
  }

  /** The kubelet probes by TCP. */
  private static boolean isProbedAt(Workload backend, int target) {
    return backend.containers().stream()
        .flatMap(container -> container.findValues("port").stream())
        .anyMatch(port ->
            Services.target(Json.mapper().createObjectNode().set("port", port), backend) == target);
  }

  private static String protocol(JsonNode port) {
    return port.path("protocol").asText("TCP");
  }
}

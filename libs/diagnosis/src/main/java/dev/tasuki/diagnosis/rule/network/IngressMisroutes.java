package dev.tasuki.diagnosis.rule.network;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.ClusterRule;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An Ingress sends to a Service or port that does not exist, or no longer where it was applied to.
 */
public final class IngressMisroutes implements ClusterRule {
  @Override
  public Stream<Suspect> check(Situation situation) {
    return situation
        .cluster()
        .all("Ingress", situation.namespace())
        .filter(_ -> situation.subject().wide())
        .flatMap(ingress ->
            backends(ingress)
                .flatMap(pointer -> check(situation, ingress, pointer).stream())
                .limit(1));
  }

  private static Stream<String> backends(ApiObject ingress) {
    return Stream.concat(
            Stream.of("/spec/defaultBackend/service"),
            IntStream.range(0, ingress.list("/spec/rules").size())
                .mapToObj(rule -> "/spec/rules/" + rule + "/http/paths")
                .flatMap(paths ->
                    IntStream.range(0, ingress.list(paths).size())
                        .mapToObj(path -> paths + "/" + path + "/backend/service")))
        .filter(pointer -> ingress.at(pointer).isObject());
  }

  private static Optional<Suspect> check(Situation situation, ApiObject ingress, String pointer) {
    String name = ingress.text(pointer + "/name");
    JsonNode port = ingress.at(pointer + "/port");
    String wanted = port.path("name").asText(port.path("number").asText());
    Optional<ApiObject> service = situation.cluster().find("Service", ingress.namespace(), name);
    List<JsonNode> ports = service.map(one -> one.list("/spec/ports")).orElse(List.of());
    boolean noPort =
        !ports.isEmpty()
            && ports.stream()
                .flatMap(one -> Stream.of(one.path("port").asText(), one.path("name").asText()))
                .noneMatch(wanted::equals);
    Text edited = Phrases.edited(situation, ingress, "spec");
    Optional<JsonNode> earlier = Writes.earlier(ingress, pointer).filter(_ -> !edited.isEmpty());
    // The AWS Load Balancer Controller takes such a backend from an annotation.
    if (wanted.equals("use-annotation")
        || !(noPort
            || earlier.isPresent()
            || situation.cluster().lacks("Service", ingress.namespace(), name))) {
      return Optional.empty();
    }
    String path = ingress.at(pointer.replace("/backend/service", "/path")).asText("/");
    String before = earlier.map(one -> one.path("name").asText()).orElse("");
    Text summary =
        service.isPresent() && !noPort
            ? Text.of("diagnosis.ingress-moved", ingress, path, name, before)
            : Text.of("diagnosis.ingress-broken", ingress, path, wanted, name);
    Suspect suspect =
        new Suspect(CauseKind.INGRESS, ingress, summary)
            .because(edited)
            .advise(Text.of("diagnosis.ingress-advice"));
    if (earlier.isPresent()) {
      suspect.fix(ProposedFix.restore(ingress, pointer, earlier.get()));
    } else if (service.isPresent()) {
      long number = service.get().number("/spec/ports/0/port");
      JsonNode first = Json.mapper().createObjectNode().put("number", number);
      suspect.fix(ProposedFix.restore(ingress, pointer + "/port", first));
    }
    return Optional.of(suspect);
  }
}

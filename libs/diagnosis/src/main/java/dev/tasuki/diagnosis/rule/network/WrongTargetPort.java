package dev.tasuki.diagnosis.rule.network;

import static dev.tasuki.diagnosis.change.TemplateFields.COMMAND;
import static dev.tasuki.diagnosis.change.TemplateFields.PORTS;
import static dev.tasuki.diagnosis.change.TemplateFields.anyOf;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.log.ErrorKind;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.Services;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;

/** A Service sends to a port that its pods do not have. */
public final class WrongTargetPort implements ServiceRule {
  @Override
  public Optional<Suspect> check(Situation situation, Call call, ApiObject service) {
    List<Workload> backends =
        situation.backends(call).stream().filter(one -> !one.ready().isEmpty()).toList();
    if (backends.isEmpty()) {
      return Optional.empty();
    }
    Workload workload = backends.getFirst();
    for (JsonNode port : call.ports()) {
      boolean undeclared =
          backends.stream()
              .noneMatch(one -> Services.ports(one).contains(Services.target(port, one)));
      boolean unknownName = Services.target(port, workload) == 0;
      if (undeclared && (unknownName || showsInFailures(situation, call, service, workload))) {
        return Optional.of(suspect(situation, service, port, workload));
      }
    }
    return Optional.empty();
  }

  /** A program may listen on ports that it does not declare, so a number alone proves nothing. */
  private static boolean showsInFailures(
      Situation situation, Call call, ApiObject service, Workload workload) {
    if (Services.ports(workload).isEmpty()) {
      return false;
    }
    boolean edited = !Phrases.edited(situation, service, "spec.ports").isEmpty();
    boolean noPortFits = !SelectsNoPod.listens(service, workload);
    boolean unanswered =
        situation.traffic().fails()
            && call.caller().isPresent()
            && situation.traffic().served(workload) == 0
            && situation.traffic().failing(workload).isEmpty();
    return call.failsWith(ErrorKind.REFUSED)
        || (edited && call.fails())
        || (noPortFits && (edited || unanswered));
  }

  private static Suspect suspect(
      Situation situation, ApiObject service, JsonNode port, Workload workload) {
    List<Integer> declared = Services.ports(workload);
    Text edited = Phrases.edited(situation, service, "spec.ports");
    int offered = port.path("port").asInt();
    String target = port.path("targetPort").asText();
    Text summary =
        Text.of(
            "diagnosis.target-port", service, String.valueOf(offered), target, workload, declared);
    Suspect suspect =
        new Suspect(CauseKind.SERVICE_TARGET_PORT, service, summary)
            .because(edited)
            .advise(Text.of("diagnosis.target-port-advice"));
    Optional<WorkloadRelease> release = situation.recentRelease(workload, PORTS);
    if (edited.isEmpty() && release.isPresent()) {
      return suspect.blame(situation, workload, release.get(), anyOf(PORTS, COMMAND));
    }
    if (declared.isEmpty()) {
      return suspect;
    }
    int likeliest = declared.contains(offered) ? offered : declared.getFirst();
    String pointer = "/spec/ports/" + service.list("/spec/ports").indexOf(port) + "/targetPort";
    return suspect.fix(ProposedFix.restore(service, pointer, IntNode.valueOf(likeliest)));
  }
}

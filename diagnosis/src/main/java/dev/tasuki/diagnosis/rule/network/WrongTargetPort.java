package dev.tasuki.diagnosis.rule.network;

import com.fasterxml.jackson.databind.node.IntNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.ErrorKind;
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
    List<Integer> declared = Services.ports(workload);
    Text edited = Phrases.edited(situation, service, "spec.ports");
    // A program may listen on ports that it does not declare, so a number alone proves nothing.
    boolean shown =
        !declared.isEmpty()
            && (call.failsWith(ErrorKind.REFUSED)
                || (!edited.isEmpty()
                    && (call.fails() || !SelectsNoPod.listens(service, workload))));
    return call.ports().stream()
        .filter(
            port ->
                backends.stream()
                    .noneMatch(one -> Services.ports(one).contains(Services.target(port, one))))
        .filter(port -> shown || Services.target(port, workload) == 0)
        .findFirst()
        .map(
            port -> {
              Suspect suspect =
                  new Suspect(
                          CauseKind.SERVICE_TARGET_PORT,
                          service,
                          Text.of(
                              "diagnosis.target-port",
                              service,
                              port.path("port").asText(),
                              port.path("targetPort").asText(),
                              workload,
                              declared))
                      .because(edited)
                      .advise(Text.of("diagnosis.target-port-advice"));
              if (!declared.isEmpty()) {
                int likeliest =
                    declared.contains(port.path("port").asInt())
                        ? port.path("port").asInt()
                        : declared.getFirst();
                suspect.fix(
                    ProposedFix.restore(
                        service,
                        "/spec/ports/" + service.list("/spec/ports").indexOf(port) + "/targetPort",
                        IntNode.valueOf(likeliest)));
              }
              return WorkloadRelease.of(situation.cluster(), workload)
                  .filter(
                      release ->
                          edited.isEmpty()
                              && situation.recent(release.at())
                              && !release.touching("\\.ports\\.").isEmpty())
                  .map(
                      release ->
                          suspect.blame(situation, workload, release, "\\.ports\\.|command|args"))
                  .orElse(suspect);
            });
  }
}

package dev.tasuki.diagnosis.rule.node;

import static dev.tasuki.diagnosis.change.TemplateFields.HOST_ACCESS;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;

/** The port of the node that the pod asks for is taken wherever it may run. */
public final class HostPortTaken implements SchedulingRule {
  @Override
  public Optional<Suspect> check(Unplaced pod) {
    if (!pod.says("free ports")) {
      return Optional.empty();
    }
    Failure failure = pod.failure();
    String ports = String.join(", ", Unplaced.hostPorts(failure.pod()));
    List<Workload> holders =
        failure.situation().workloads().stream()
            .filter(one -> one.live().stream().anyMatch(pod::holdsItsPort))
            .toList();
    Suspect suspect =
        failure
            .suspect(CauseKind.HOST_PORT, Text.of("diagnosis.host-port", failure.workload(), ports))
            .because(
                holders.isEmpty()
                    ? pod.scheduler()
                    : Text.of("diagnosis.host-port-holder", Phrases.some(holders)))
            .advise(Text.of("diagnosis.host-port-advice"));
    return Optional.of(pod.fewerOrRelease(suspect, HOST_ACCESS));
  }
}

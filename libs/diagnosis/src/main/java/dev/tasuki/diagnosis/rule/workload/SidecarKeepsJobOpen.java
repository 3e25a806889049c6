package dev.tasuki.diagnosis.rule.workload;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.rule.WorkloadRule;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.Container;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The work of a Job has ended, and another container of its pod does not. */
public final class SidecarKeepsJobOpen implements WorkloadRule {
  @Override
  public Optional<Suspect> check(Situation situation, Workload job) {
    boolean asked = !situation.subject().wide();
    for (Pod pod : job.isJob() ? job.live() : List.<Pod>of()) {
      List<Container> plain = pod.containers().stream().filter(one -> !one.init()).toList();
      List<String> ended =
          plain.stream()
              .filter(Container::completed)
              .filter(one ->
                  asked
                      || !situation.within(
                          Duration.ofMinutes(1),
                          ApiFields.time(one.status().at("/state/terminated/finishedAt"))))
              .map(Container::name)
              .toList();
      List<String> running =
          plain.stream().filter(Container::running).map(Container::name).toList();
      if (!ended.isEmpty() && !running.isEmpty()) {
        String owner =
            job.resource().owner().isEmpty() ? job.resource().id() : job.resource().owner();
        return Optional.of(
            new Suspect(
                    CauseKind.JOB_SIDECAR,
                    job.namespace(),
                    owner,
                    Text.of(
                        "diagnosis.job-sidecar", job, Phrases.some(ended), Phrases.some(running)))
                .in(job)
                .at(pod.name(), running.getFirst())
                .advise(Text.of("diagnosis.job-sidecar-advice", running.getFirst(), owner)));
      }
    }
    return Optional.empty();
  }
}

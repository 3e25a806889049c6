package dev.tasuki.diagnosis.rule.workload;

import static dev.tasuki.diagnosis.change.TemplateFields.REQUESTS;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.diagnosis.Change;
import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.ClusterRule;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Container;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A HorizontalPodAutoscaler cannot work, has an implausible target, or is at its maximum. */
public final class AutoscalerFails implements ClusterRule {
  private static final int LOW_PERCENT = 30;

  @Override
  public Stream<Suspect> check(Situation situation) {
    return situation.examined().stream()
        .flatMap(workload ->
            situation
                .cluster()
                .autoscalers(workload)
                .filter(_ -> workload.desired() > 0)
                .flatMap(scaler -> check(situation, workload, scaler).stream())
                .map(suspect -> suspect.in(workload)));
  }

  private static Optional<Suspect> check(Situation situation, Workload workload, ApiObject scaler) {
    long fewest = scaler.at("/spec/minReplicas").asLong(1);
    long most = scaler.number("/spec/maxReplicas");
    // Somebody wants exactly so many pods, whatever the metrics say.
    if (workload.intends("pinned") || fewest == most) {
      return Optional.empty();
    }
    boolean full =
        scaler
            .condition("ScalingLimited", "True")
            .filter(one -> one.path("reason").asText().equals("TooManyReplicas"))
            .isPresent();
    boolean resting =
        scaler.condition("ScalingActive", "True").isPresent()
            && !full
            && scaler.number("/status/desiredReplicas") <= fewest;
    Instant targetsSet =
        Writes.edit(scaler, "spec.metrics").map(Change::at).orElse(scaler.created());
    List<JsonNode> metrics = scaler.list("/spec/metrics");
    for (int i = 0; i < metrics.size(); i++) {
      String resource = metrics.get(i).at("/resource/name").asText();
      int percent = metrics.get(i).at("/resource/target/averageUtilization").asInt();
      Optional<Container> bare =
          workload.live().stream()
              .filter(pod -> !pod.resource().at("/spec/resources/requests").has(resource))
              .flatMap(pod -> pod.containers().stream())
              .filter(one -> !one.init() && !one.spec().at("/resources/requests").has(resource))
              .findFirst();
      if (percent > 0 && bare.isPresent()) {
        Text summary =
            Text.of("diagnosis.scaler-request", scaler, resource, bare.get().name(), workload);
        Suspect suspect =
            new Suspect(CauseKind.AUTOSCALER, scaler, summary)
                .advise(Text.of("diagnosis.scaler-request-advice"));
        situation
            .recentRelease(workload, REQUESTS)
            .ifPresent(release -> suspect.blame(situation, workload, release, REQUESTS));
        return Optional.of(suspect);
      }
      if (percent > 0
          && percent <= LOW_PERCENT
          && !resting
          && (full || situation.recent(targetsSet))) {
        Text summary = Text.of("diagnosis.scaler-low", scaler, percent, resource, workload, most);
        String target = "/spec/metrics/" + i + "/resource/target/averageUtilization";
        return Optional.of(
            new Suspect(CauseKind.AUTOSCALER, scaler, summary)
                .because(Phrases.written(situation, scaler))
                .fix(ProposedFix.restore(scaler, target, IntNode.valueOf(70))));
      }
    }
    if (full) {
      Text summary = Text.of("diagnosis.scaler-full", scaler, most, workload);
      Suspect suspect =
          new Suspect(CauseKind.AUTOSCALER_AT_MAXIMUM, scaler, summary)
              .because(Phrases.edited(situation, scaler, "spec"));
      if (!situation.failing(workload).isEmpty()) {
        return Optional.of(suspect.advise(Text.of("diagnosis.scaler-full-failing")));
      }
      return Optional.of(suspect.fix(ProposedFix.raiseMaximum(scaler)));
    }
    // Pods that are not Ready have no metrics, which is then a symptom.
    return scaler
        .condition("AbleToScale", "False")
        .or(() -> scaler.condition("ScalingActive", "False"))
        .filter(_ -> !workload.lacksPods())
        .map(condition -> Phrases.quoted(condition.path("message").asText()))
        .map(said -> Text.of("diagnosis.scaler-inactive", scaler, workload, said))
        .map(summary ->
            new Suspect(CauseKind.AUTOSCALER, scaler, summary)
                .because(Phrases.written(situation, scaler))
                .advise(Text.of("diagnosis.scaler-inactive-advice")));
  }
}

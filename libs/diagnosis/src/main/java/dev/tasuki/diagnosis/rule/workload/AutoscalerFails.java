package dev.tasuki.diagnosis.rule.workload;

import static dev.tasuki.diagnosis.change.TemplateFields.REQUESTS;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.diagnosis.Change;
import dev.tasuki.diagnosis.change.WorkloadRelease;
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
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A HorizontalPodAutoscaler cannot work, has an implausible target, or is at its maximum. */
public final class AutoscalerFails implements ClusterRule {
  private static final int LOW_PERCENT = 30;

  @Override
  public Stream<Suspect> check(Situation situation) {
    return situation.examined().stream()
        .flatMap(
            workload ->
                situation
                    .cluster()
                    .all("HorizontalPodAutoscaler", workload.namespace())
                    .filter(
                        scaler ->
                            workload
                                .resource()
                                .id()
                                .equals(
                                    scaler.text("/spec/scaleTargetRef/kind")
                                        + "/"
                                        + scaler.text("/spec/scaleTargetRef/name")))
                    .filter(_ -> workload.desired() > 0)
                    .flatMap(scaler -> check(situation, workload, scaler).stream())
                    .map(suspect -> suspect.in(workload)));
  }

  private static Optional<Suspect> check(Situation situation, Workload workload, ApiObject scaler) {
    // Somebody wants exactly so many pods, whatever the metrics say.
    if (workload.intends("pinned")
        || scaler.at("/spec/minReplicas").asLong(1) == scaler.number("/spec/maxReplicas")) {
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
            && scaler.number("/status/desiredReplicas") <= scaler.at("/spec/minReplicas").asLong(1);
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
        Suspect suspect =
            new Suspect(
                    CauseKind.AUTOSCALER,
                    scaler,
                    Text.of(
                        "diagnosis.scaler-request", scaler, resource, bare.get().name(), workload))
                .advise(Text.of("diagnosis.scaler-request-advice"));
        return Optional.of(
            WorkloadRelease.of(situation.cluster(), workload)
                .filter(release -> situation.recent(release.at()) && release.touches(REQUESTS))
                .map(release -> suspect.blame(situation, workload, release, REQUESTS))
                .orElse(suspect));
      }
      if (percent > 0
          && percent <= LOW_PERCENT
          && !resting
          && (full
              || situation.recent(
                  Writes.edit(scaler, "spec.metrics").map(Change::at).orElse(scaler.created())))) {
        return Optional.of(
            new Suspect(
                    CauseKind.AUTOSCALER,
                    scaler,
                    Text.of(
                        "diagnosis.scaler-low",
                        scaler,
                        percent,
                        resource,
                        workload,
                        scaler.number("/spec/maxReplicas")))
                .because(Phrases.written(situation, scaler))
                .fix(
                    ProposedFix.restore(
                        scaler,
                        "/spec/metrics/" + i + "/resource/target/averageUtilization",
                        IntNode.valueOf(70))));
      }
    }
    if (full) {
      Suspect suspect =
          new Suspect(
                  CauseKind.AUTOSCALER_AT_MAXIMUM,
                  scaler,
                  Text.of(
                      "diagnosis.scaler-full",
                      scaler,
                      scaler.number("/spec/maxReplicas"),
                      workload))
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
        .map(
            condition ->
                new Suspect(
                        CauseKind.AUTOSCALER,
                        scaler,
                        Text.of(
                            "diagnosis.scaler-inactive",
                            scaler,
                            workload,
                            Phrases.quoted(condition.path("message").asText())))
                    .because(Phrases.written(situation, scaler))
                    .advise(Text.of("diagnosis.scaler-inactive-advice")));
  }
}

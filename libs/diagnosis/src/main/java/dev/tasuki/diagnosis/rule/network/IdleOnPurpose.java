package dev.tasuki.diagnosis.rule.network;

import dev.tasuki.catalogue.kubernetes.diagnosis.Change;
import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.CustomResource;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Knows the controllers that scale a workload to zero, and would do so again. */
public final class IdleOnPurpose {
  private static final Pattern SCALER =
      Pattern.compile(
          "(?i).*(flagger|keda|rollouts-controller|downscaler|kube-green|sablier|knative).*");

  private IdleOnPurpose() {}

  /** The controller that keeps the workload at zero; absent if none is known to. */
  public static Optional<String> by(Situation situation, Workload workload) {
    ApiObject object = workload.resource();
    Cluster cluster = situation.cluster();
    if (workload.intends("idle")) {
      return Optional.of(Workload.INTENDED);
    }
    // Flagger and Argo Rollouts serve from a copy, and keep the original at zero.
    Optional<String> controller =
        Stream.concat(
                situation.controllers().successors(workload).stream()
                    .map(Workload::resource)
                    .map(copy -> copy.inferred() ? copy.id() : copy.owner()),
                situation.controllers().referringTo(workload).stream()
                    .filter(
                        one -> one.isAutoscaler() || one.resource().at("/spec").has("workloadRef"))
                    .map(CustomResource::shortId))
            .findFirst();
    if (controller.isPresent()) {
      return controller;
    }
    if (object.owner().startsWith("Revision/")) {
      return Optional.of(object.owner());
    }
    if (object.at("/metadata/annotations").has("downscaler/original-replicas")) {
      return Optional.of("kube-downscaler");
    }
    return cluster
        .autoscalersByName(workload)
        .map(ApiObject::owner)
        .filter(owner -> owner.startsWith("ScaledObject/"))
        .findFirst()
        .or(() -> Writes.scaling(cluster, object).map(Change::by).filter(IdleOnPurpose::isScaler));
  }

  /** Whether a writer of fields is one of those controllers. */
  public static boolean isScaler(String manager) {
    return SCALER.matcher(manager).matches();
  }
}

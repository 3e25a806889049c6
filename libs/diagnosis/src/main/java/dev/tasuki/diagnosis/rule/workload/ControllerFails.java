package dev.tasuki.diagnosis.rule.workload;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.path.WorkloadControllers;
import dev.tasuki.diagnosis.rule.ClusterRule;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.CustomResource;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A custom resource that scales, releases or owns a workload says that it cannot do so. */
public final class ControllerFails implements ClusterRule {
  /** Conditions are bad for a moment while objects are being applied. */
  private static final Duration SETTLING = Duration.ofMinutes(1);

  @Override
  public Stream<Suspect> check(Situation situation) {
    WorkloadControllers controllers = situation.controllers();
    Map<CustomResource, List<Workload>> controlled = new LinkedHashMap<>();
    for (Workload workload : situation.examined()) {
      controllers
          .of(workload)
          .forEach(one -> controlled.computeIfAbsent(one, _ -> new ArrayList<>()).add(workload));
    }
    return controllers
        .in(situation.namespace())
        .flatMap(one -> check(situation, one, controlled.getOrDefault(one, List.of())).stream());
  }

  /** What it says is wrong, as a sentence. */
  public static Optional<Text> report(CustomResource controller) {
    return controller
        .complaint()
        .map(said ->
            Text.of("diagnosis.controller-reports", controller, Phrases.quoted(said.words())));
  }

  private static Optional<Suspect> check(
      Situation situation, CustomResource controller, List<Workload> workloads) {
    if (workloads.isEmpty()) {
      return withoutWorkload(situation, controller);
    }
    // A controller only repeats that pods fail, and the pods say why.
    if (workloads.stream().anyMatch(one -> !situation.failing(one).isEmpty())) {
      return Optional.empty();
    }
    Workload workload = workloads.getFirst();
    Optional<CustomResource.Complaint> complaint = lasting(situation, controller);
    if (complaint.isEmpty()) {
      return pausedAtZero(situation, controller, workload);
    }
    if (!matters(situation, controller, complaint.get(), workloads)) {
      return Optional.empty();
    }
    Text summary =
        workload.toString().equals(controller.shortId())
            ? report(controller).orElseThrow()
            : Text.of(
                "diagnosis.controller-fails",
                controller,
                workload,
                Phrases.quoted(complaint.get().words()));
    return Optional.of(
        suspect(situation, controller, summary)
            .in(workload)
            .because(areAtZero(workloads) ? Text.of("diagnosis.at-zero", workload) : Text.EMPTY));
  }

  private static boolean matters(
      Situation situation,
      CustomResource controller,
      CustomResource.Complaint complaint,
      List<Workload> workloads) {
    if (workloads.stream().allMatch(one -> one.intends("idle") || one.intends("pinned"))) {
      return false;
    }
    if (controller.isAutoscaler()
        || workloads.stream().anyMatch(Workload::lacksPods)
        || areAtZero(workloads)) {
      return true;
    }
    boolean refers = !situation.controllers().targets(controller).isEmpty();
    if (refers && workloads.stream().anyMatch(one -> situation.names(one.resource()))) {
      return true;
    }
    // An abort is how a bad release is fixed, and the stable pods serve.
    return (refers || workloads.getFirst().resource().inferred())
        && situation.recent(complaint.since())
        && !complaint.words().contains("Aborted");
  }

  private static boolean areAtZero(List<Workload> workloads) {
    return workloads.stream().allMatch(Workload::isScaledToZero);
  }

  /** A pause is somebody's decision, so it answers only the question why this workload is idle. */
  private static Optional<Suspect> pausedAtZero(
      Situation situation, CustomResource controller, Workload workload) {
    if (!controller.isAutoscaler()
        || workload.desired() > 0
        || workload.intends("idle")
        || !situation.asksAbout(workload)
        || controller.resource().condition("Paused", "True").isEmpty()) {
      return Optional.empty();
    }
    Text summary = Text.of("diagnosis.scaler-paused", controller, workload);
    return Optional.of(
        new Suspect(CauseKind.AUTOSCALER, controller.resource(), summary)
            .reason("paused")
            .in(workload)
            .advise(Text.of("diagnosis.scaler-paused-advice", controller)));
  }

  /** The workload that it refers to does not exist. */
  private static Optional<Suspect> withoutWorkload(Situation situation, CustomResource controller) {
    String asked = situation.cluster().snapshot().asked().of();
    for (String target : controller.targets()) {
      String[] parts = target.split("/", 2);
      boolean wanted =
          asked.isEmpty()
              || asked.equals(target)
              || asked.endsWith("/" + controller.resource().name());
      if (wanted
          && situation.cluster().lacks(parts[0], situation.namespace(), parts[1])
          && lasting(situation, controller).isPresent()) {
        Text summary = Text.of("diagnosis.reference-missing", controller, target);
        return Optional.of(
            suspect(situation, controller, summary).because(report(controller).orElseThrow()));
      }
    }
    return Optional.empty();
  }

  private static Optional<CustomResource.Complaint> lasting(
      Situation situation, CustomResource controller) {
    return controller
        .complaint()
        .filter(said ->
            !situation.within(SETTLING, said.since())
                && !situation.within(SETTLING, controller.resource().created()));
  }

  private static Suspect suspect(Situation situation, CustomResource controller, Text summary) {
    ApiObject object = controller.resource();
    Suspect suspect =
        new Suspect(
                controller.isAutoscaler() ? CauseKind.AUTOSCALER : CauseKind.CONFIGURATION,
                object,
                summary)
            .reason("controller")
            .advise(Text.of("diagnosis.controller-describe", object.namespace(), object));
    situation
        .cluster()
        .events(object.namespace())
        .filter(event -> event.isWarning() && event.object().equals(controller.shortId()))
        .limit(3)
        .forEach(event ->
            suspect.because(
                Text.of(
                    "diagnosis.lead-warning",
                    controller,
                    situation.age(event.at()),
                    Phrases.quoted(event.message()))));
    return suspect.because(Phrases.edited(situation, object, "spec"));
  }
}

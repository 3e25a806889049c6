package dev.tasuki.argocd;

import dev.tasuki.activity.Attempt;
import dev.tasuki.activity.Prepared;
import dev.tasuki.catalogue.argocd.PauseAutosync;
import dev.tasuki.catalogue.argocd.ResumeAutosync.Input;
import dev.tasuki.catalogue.argocd.ResumeAutosync.Output;
import dev.tasuki.kubernetes.access.KubernetesClients;
import dev.tasuki.kubernetes.object.ObjectHand;
import dev.tasuki.kubernetes.object.OneObject;
import dev.tasuki.kubernetes.object.RunMark;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Takes back this run's own pause of an automated sync. */
public record ResumeAutosyncHand(KubernetesClients clients) implements ObjectHand<Input, Output> {

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    OneObject place =
        ArgoApplication.place(clients, attempt, input.namespace(), input.application());
    Optional<ArgoApplication> read =
        place.findToChange(contract().name()).map(ArgoApplication::new);
    String because = reasonToLeave(read, attempt);
    if (read.isEmpty() || !because.isEmpty()) {
      String effect = "%s is left as it is: %s".formatted(input.application(), because);
      return Prepared.nothing(facts(read), List.of(effect), new Output(false, because), false);
    }
    String effect =
        "Argo CD brings %s back to what Git says, at once".formatted(input.application());
    return Prepared.change(
            facts(read),
            List.of(effect),
            () -> {
              var _ = place.merge(read.get().object(), patch(), "");
              return new Output(true, "");
            })
        .rehearsedUnlessDiagnosing(
            attempt.call(), () -> place.rehearseMerge(read.get().object(), patch(), ""));
  }

  /** Takes the field away: without it an automated sync is on. */
  private static Map<String, Object> patch() {
    Map<String, Object> annotations = new HashMap<>();
    annotations.put(PauseAutosync.OWNER_ANNOTATION, null);
    Map<String, Object> automated = new HashMap<>();
    automated.put("enabled", null);
    return Map.of(
        "metadata",
        Map.of("annotations", annotations),
        "spec",
        Map.of("syncPolicy", Map.of("automated", automated)));
  }

  /** An Application that is gone has no UID. */
  private static Map<String, Object> facts(Optional<ArgoApplication> read) {
    return read.map(PauseAutosyncHand::identity).orElseGet(Map::of);
  }

  /** Why there is nothing of this run to take back; empty if there is. */
  private static String reasonToLeave(Optional<ArgoApplication> read, Attempt attempt) {
    if (read.isEmpty()) {
      return "the Application is gone";
    }
    if (read.get().syncsByItself()) {
      return "the Application syncs by itself";
    }
    if (!read.get().hasAutomatedSync()) {
      return "the Application has no automated sync any more";
    }
    String owner = read.get().pausedBy();
    if (owner.equals(RunMark.of(attempt.call().run()))) {
      return "";
    }
    return owner.isEmpty() ? "it was not a run that paused it" : "it was paused by " + owner;
  }
}

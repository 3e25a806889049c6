package dev.tasuki.catalogue.kubernetes;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.TypeName;
import java.util.List;

/**
 * {@code kubernetes.release-pods}: gives pods in quarantine their labels back, and takes the
 * NetworkPolicy away once no pod of the incident is left in it.
 */
public final class ReleasePods {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("kubernetes.release-pods", Input.class, Output.class)
          .summary("Lets pods out of quarantine, as they were labelled before.")
          .onCluster()
          .risk(Risk.DISRUPTIVE)
          .repeat(Repeat.SAFE)
          .timing(Times.OF_DELETION)
          .undoneBy("kubernetes.quarantine", "namespace", "pods", "incident")
          .dryRun(Fidelity.FULL)
          .rbac("", "pods", "get", "list", "patch")
          .rbac("networking.k8s.io", "networkpolicies", "get", "delete")
          .approvalRestsOn(QuarantinePods.PODS)
          .manual(
              "kubectl label pods --namespace=${input.namespace} tasuki.dev/quarantine- APP_LABEL=APP ${input.pods.join(\" \")}",
              "kubectl delete networkpolicy --namespace=${input.namespace} tasuki-quarantine-${input.incident}")
          .build();

  private ReleasePods() {}

  public record Input(
      @SameAs(QuarantinePods.Input.class) String namespace,
      @SameAs(QuarantinePods.Input.class) List<String> pods,
      @Describe(value = "The incident, by which they are labelled.", example = "INC-1234")
          @Targets
          @Bounds(pattern = QuarantinePods.INCIDENT)
          String incident) {
    public Input {
      pods = List.copyOf(pods);
    }
  }

  @TypeName("kubernetes.ReleasePods.Output")
  public record Output(
      @Describe(value = "False if none was in quarantine.", example = "true") boolean changed,
      @Describe(value = "Names of the pods that were let out.", example = "[ api-7c9d8-x2x4z ]")
          @Bounds(max = "20")
          List<String> released,
      @Describe(
              value = "No pod of the incident is left, and the NetworkPolicy is gone.",
              example = "true")
          boolean policyGone) {
    public Output {
      released = List.copyOf(released);
    }
  }
}

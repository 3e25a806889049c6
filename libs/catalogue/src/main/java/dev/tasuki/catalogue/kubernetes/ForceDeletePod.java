package dev.tasuki.catalogue.kubernetes;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.kubernetes.node.CordonNode;
import dev.tasuki.catalogue.kubernetes.workload.Rollout;
import java.util.List;

/**
 * {@code kubernetes.force-delete-pod}: deletes a pod with grace period 0.
 *
 * <p>If its node lives on, the pod may still run and write while another takes its name: only for a
 * node whose machine is proven to be stopped, and with the evidence taken before. Refused while the
 * node says that it is ready. What finalizers hold stays until whoever set them takes them off.
 */
public final class ForceDeletePod {
  /** Approval fact: UID of the pod. */
  public static final String UID = "uid";

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("kubernetes.force-delete-pod", Input.class, Output.class)
          .summary("Forgets a pod without waiting for its node to say that it has ended.")
          .onCluster()
          .risk(Risk.IRREVERSIBLE)
          .repeat(Repeat.SAFE)
          .dryRun(Fidelity.FULL)
          .rbac("", "pods", "get", "delete")
          .rbac("", "nodes", "get")
          .approvalRestsOn(UID, CordonNode.NODE_UID)
          .manual(
              "kubectl delete pod ${input.pod} --namespace=${input.namespace} --force --grace-period=0")
          .build();

  private ForceDeletePod() {}

  public record Input(
      @SameAs(Rollout.Input.class) String namespace,
      @Describe(value = "Its name.", example = "db-0") @Targets @Bounds(pattern = Patterns.NAME)
          String pod,
      @Describe(value = "The UID it has to have.", example = Patterns.UID_EXAMPLE)
          @Targets
          @Bounds(min = "1", max = "64")
          String uid) {}

  @TypeName("kubernetes.ForceDeletePod.Output")
  public record Output(
      @Describe(value = "False if it was gone already.", example = "true") boolean changed,
      @Describe(value = "The node it was bound to.", example = Patterns.NODE_EXAMPLE)
          @Bounds(max = "253")
          String nodeName,
      @Describe(
              value = "Finalizers that still hold it; empty if nothing does.",
              example = "[ example.com/backup ]")
          @Bounds(max = "20")
          List<String> finalizers) {
    public Output {
      finalizers = List.copyOf(finalizers);
    }
  }
}

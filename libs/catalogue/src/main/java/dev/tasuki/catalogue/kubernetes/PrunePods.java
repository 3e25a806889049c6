package dev.tasuki.catalogue.kubernetes;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.TypeName;
import java.time.Duration;
import java.util.List;

/**
 * {@code kubernetes.prune-pods}: deletes pods in phase Failed (Evicted ones too) or Succeeded.
 * Nothing runs in them; a pod that any Job still owns is left alone.
 */
public final class PrunePods {
  /** Approval fact: the pods, sorted. One more voids an approval; one less does not. */
  public static final String PODS = "pods";

  /** More than so many at once are refused: approvers are shown each. */
  public static final int MOST = 500;

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("kubernetes.prune-pods", Input.class, Output.class)
          .summary("Deletes pods that have ended, such as evicted ones.")
          .onCluster()
          .risk(Risk.REVERSIBLE)
          .repeat(Repeat.SAFE)
          .timing(Times.OF_DELETION)
          .needsNoUndo("Nothing ran in them any more.")
          .dryRun(Fidelity.FULL)
          .rbac("", "pods", "list", "delete")
          .approvalRestsOn(PODS)
          .manual(
              "kubectl delete pods --namespace=${input.namespace} --selector=${input.selector} --field-selector=status.phase=Failed")
          .build();

  private PrunePods() {}

  public record Input(
      @SameAs(QuarantinePods.Input.class) String namespace,
      @Describe(
              value = "Only pods whose labels fit this selector; empty for all.",
              example = "app=api")
          @Targets
          @Preset("")
          @Bounds(max = "1000")
          String selector,
      @Describe(value = "Only pods that ended at least so long ago.", example = "10m")
          @Preset("10m")
          @Bounds(min = "0s", max = "30d")
          Duration olderThan,
      @Describe(value = "Also delete pods that succeeded.", example = "false") @Preset("false")
          boolean succeeded) {}

  @TypeName("kubernetes.PrunePods.Output")
  public record Output(
      @Describe(value = "False if there was none.", example = "true") boolean changed,
      @Describe(value = "Names of the pods; the first 100.", example = "[ api-7c9d8-x2x4z ]")
          @Bounds(max = "100")
          List<String> deleted,
      @Describe(value = "How many they were.", example = "3") long count) {
    public Output {
      deleted = List.copyOf(deleted);
    }
  }
}

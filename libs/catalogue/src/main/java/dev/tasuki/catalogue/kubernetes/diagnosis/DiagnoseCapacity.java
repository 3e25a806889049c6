package dev.tasuki.catalogue.kubernetes.diagnosis;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Timing;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;

/** {@code kubernetes.capacity}: why a cluster is short of nodes, or would be if one failed. */
public final class DiagnoseCapacity {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("kubernetes.capacity", Input.class, Output.class)
          .summary(
              "Compares requests with the nodes, and finds why Karpenter or the Cluster Autoscaler adds none.")
          .onCluster()
          .timing(Timing.ofRead().lasting(Duration.ofMinutes(1), Duration.ofMinutes(2)))
          .rbac("", "configmaps", "list")
          .rbac("", "events", "list")
          .rbac("", "nodes", "list")
          .rbac("", "pods", "list")
          .rbac("", "resourcequotas", "list")
          .rbac("karpenter.sh", "nodeclaims", "list")
          .rbac("karpenter.sh", "nodepools", "list")
          .manual("kubectl get nodes,nodepools,nodeclaims")
          .build();

  private DiagnoseCapacity() {}

  public record Input(
      @Describe(
              value =
                  "The NodePool, managed node group or Auto Scaling group that may grow; empty for any.",
              example = "general")
          @Preset("")
          @Bounds(max = "255")
          String pool,
      @Describe(
              value = "By how many percent a limit should rise, or a group grow at most.",
              example = "25")
          @Preset("50")
          @Bounds(min = "1", max = "100")
          int percent) {}

  @TypeName("kubernetes.DiagnoseCapacity.Output")
  public record Output(
      @Describe(
              value = "The deepest first. Later releases may add kinds.",
              example = "[ pool-limit ]")
          @Bounds(max = "16")
          List<Kind> causes,
      @Describe(
              value =
                  "The causes with what to do, and what could not be read, to be shown as it is.",
              example = "{ en: The NodePool general uses 96 of its 100 cpu. }")
          @BothLanguages
          Text finding,
      @Describe(value = "Every read succeeded.", example = "true") boolean complete,
      @Describe(value = "The pods that the scheduler finds no node for.", example = "4")
          long waiting,
      @Describe(
              value = "What would fix the first cause.",
              example = "{ action: raise-pool-limit, name: general }")
          Remedy fix,
      @Describe(
              value = "The same finding in parts, which the run keeps and shows as a card.",
              example = "{ causes: [ { object: NodePool/general } ] }")
          FindingDetails details) {
    public Output {
      causes = List.copyOf(causes);
    }
  }

  /** A proposed fix. Fields that its action does not use are empty. */
  @TypeName("kubernetes.DiagnoseCapacity.Remedy")
  public record Remedy(
      @Describe(value = "What to do. `diagnose-pod` changes nothing.", example = "raise-pool-limit")
          @Bounds(max = "32")
          Action action,
      @Describe(value = "The namespace of the pod.", example = "shop") @Bounds(max = "63")
          String namespace,
      @Describe(value = "The NodePool, managed node group or pod.", example = "general")
          @Bounds(max = "253")
          String name,
      @Describe(value = "The resource that the NodePool limits.", example = "cpu")
          @Bounds(max = "253")
          String resource,
      @Describe(value = "The present limit, maximum or number of nodes.", example = "'100'")
          @Bounds(max = "64")
          String before,
      @Describe(value = "The new one.", example = "'150'") @Bounds(max = "64") String after) {
    public static final Remedy MANUAL = new Remedy(Action.MANUAL, "", "", "", "", "");
  }

  /** The kinds of fix. */
  public enum Action {
    @JsonProperty("manual")
    MANUAL,
    @JsonProperty("raise-pool-limit")
    RAISE_POOL_LIMIT,
    @JsonProperty("raise-group-maximum")
    RAISE_GROUP_MAXIMUM,
    @JsonProperty("add-nodes")
    ADD_NODES,
    @JsonProperty("diagnose-pod")
    DIAGNOSE_POD
  }

  /** The kinds of cause, the deepest first. */
  public enum Kind {
    @JsonProperty("autoscaler-down")
    AUTOSCALER_DOWN,
    @JsonProperty("pool-not-ready")
    POOL_NOT_READY,
    @JsonProperty("launch-fails")
    LAUNCH_FAILS,
    @JsonProperty("nodes-do-not-join")
    NODES_DO_NOT_JOIN,
    @JsonProperty("pool-limit")
    POOL_LIMIT,
    @JsonProperty("group-maximum")
    GROUP_MAXIMUM,
    @JsonProperty("pods-wait")
    PODS_WAIT,
    @JsonProperty("termination-stuck")
    TERMINATION_STUCK,
    @JsonProperty("overcommit")
    OVERCOMMIT,
    @JsonProperty("quota-overcommit")
    QUOTA_OVERCOMMIT
  }
}

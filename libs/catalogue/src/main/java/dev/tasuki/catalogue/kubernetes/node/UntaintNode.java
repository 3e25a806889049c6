package dev.tasuki.catalogue.kubernetes.node;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Constant;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.TypeName;

/**
 * {@code kubernetes.untaint-node}: removes the taint of this run, and nobody else's. A node that is
 * gone, or has another UID, is left alone and reported as unchanged.
 */
public final class UntaintNode {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("kubernetes.untaint-node", Input.class, Output.class)
          .summary("Takes back a taint that this run has put on a node; leaves every other alone.")
          .onCluster()
          .risk(Risk.REVERSIBLE)
          .repeat(Repeat.SAFE)
          .undoneBy("kubernetes.taint-node", "node", "key", "value", "effect")
          .dryRun(Fidelity.FULL)
          .rbac("", "nodes", "get", "patch")
          .approvalRestsOn(CordonNode.NODE_UID)
          .manual("kubectl taint node ${input.node} ${input.key}=${input.value}:${input.effect}-")
          .build();

  private UntaintNode() {}

  public record Input(
      @SameAs(CordonNode.Input.class) String node,
      @SameAs(TaintNode.Input.class) String key,
      @SameAs(TaintNode.Input.class) String value,
      @Describe(
              value = "The effect of the taint: `NoSchedule`, `PreferNoSchedule` or `NoExecute`.",
              example = "NoExecute")
          @Constant
          @Bounds(pattern = "NoSchedule|PreferNoSchedule|NoExecute")
          String effect) {}

  @TypeName("kubernetes.UntaintNode.Output")
  public record Output(
      @Describe(value = "False if nothing was to be taken back.", example = "true") boolean changed,
      @Describe(
              value = "Why nothing was changed; empty if something was.",
              example = "the node is gone")
          @Bounds(max = "512")
          String because,
      @Describe(value = "UID of the node; empty if it is gone.", example = Patterns.UID_EXAMPLE)
          @Bounds(max = "64")
          String uid,
      @SameAs(TaintNode.Output.class) String resourceVersionBefore,
      @SameAs(TaintNode.Output.class) String resourceVersion) {}
}

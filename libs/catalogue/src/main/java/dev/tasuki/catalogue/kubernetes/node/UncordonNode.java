package dev.tasuki.catalogue.kubernetes.node;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.TypeName;

/**
 * {@code kubernetes.uncordon}: takes back the cordon of this run, and nobody else's. A node that is
 * gone, that has another UID than the one cordoned, or that carries no mark of this run is left
 * alone and reported as unchanged.
 */
public final class UncordonNode {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("kubernetes.uncordon", Input.class, Output.class)
          .summary(
              "Lets pods onto a node again that this run has cordoned; leaves every other node alone.")
          .onCluster()
          .risk(Risk.REVERSIBLE)
          .repeat(Repeat.SAFE)
          .undoneBy("kubernetes.cordon", "node")
          .rbac("", "nodes", "get", "patch")
          .approvalRestsOn(CordonNode.NODE_UID)
          .manual("kubectl uncordon ${input.node}")
          .build();

  private UncordonNode() {}

  /** Which node. */
  public record Input(@SameAs(CordonNode.Input.class) String node) {}

  @TypeName("kubernetes.UncordonNode.Output")
  public record Output(
      @Describe(value = "False if nothing was to be taken back.", example = "true") boolean changed,
      @SameAs(UntaintNode.Output.class) String because) {}
}

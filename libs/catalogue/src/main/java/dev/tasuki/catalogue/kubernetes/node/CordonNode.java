package dev.tasuki.catalogue.kubernetes.node;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.kubernetes.object.FlatNode;

/**
 * {@code kubernetes.cordon}: no new pods on a node. The node is marked as cordoned by this run; one
 * that somebody else has cordoned is left as it is and reported as unchanged, so that the undo of
 * this run does not take back what another did.
 */
public final class CordonNode {
  /** Annotation that names the workflow id of the run that cordoned a node. */
  public static final String OWNER_ANNOTATION = "tasuki.dev/cordoned-by";

  /**
   * Approval fact: UID of the node. Whether it is cordoned is none: the run itself changes that.
   */
  public static final String NODE_UID = "nodeUid";

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("kubernetes.cordon", Input.class, Output.class)
          .summary("Marks a node as unschedulable and notes which run did it.")
          .onCluster()
          .risk(Risk.REVERSIBLE)
          .repeat(Repeat.SAFE)
          .undoneBy("kubernetes.uncordon", "node")
          .rbac("", "nodes", "get", "patch")
          .approvalRestsOn(NODE_UID)
          .manual("kubectl cordon ${input.node}")
          .build();

  private CordonNode() {}

  /** Which node. */
  public record Input(
      @Describe(value = "Name of the node.", example = Patterns.NODE_EXAMPLE)
          @Targets
          @Bounds(pattern = Patterns.NAME)
          String node) {}

  @TypeName("kubernetes.CordonNode.Output")
  public record Output(
      @Describe(
              value =
                  "False if somebody else had cordoned the node; true also if a lost attempt of this run had.",
              example = "true")
          boolean changed,
      @Describe(value = "UID of the node that is cordoned.", example = Patterns.UID_EXAMPLE)
          @Bounds(max = "64")
          String uid,
      @SameAs(FlatNode.class) String cordonedBy) {}
}

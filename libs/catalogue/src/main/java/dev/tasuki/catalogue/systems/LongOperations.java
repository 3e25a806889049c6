package dev.tasuki.catalogue.systems;

import java.util.Set;

/**
 * The actions that are safe to repeat, but whose target goes on working long after their request,
 * and that have no cleanup to stop it. Runs replay by this list, so changing it is a change of the
 * interpreter's rules.
 */
public final class LongOperations {
  private static final Set<String> ACTIONS =
      Set.of(
          "argocd.rollback",
          "argocd.sync",
          "aws.ec2.grow-volume",
          "aws.ec2.snapshot-set",
          "aws.eks.update-addon",
          "aws.eks.update-cluster",
          "aws.eks.update-nodegroup",
          "aws.rds.cut-over",
          "aws.rds.restore");

  private LongOperations() {}

  public static boolean include(String action) {
    return ACTIONS.contains(action);
  }
}

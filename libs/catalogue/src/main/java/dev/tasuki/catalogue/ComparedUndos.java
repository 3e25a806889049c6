package dev.tasuki.catalogue;

import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.catalogue.aws.operation.ComparedParameters;
import java.util.Map;
import java.util.Set;

/**
 * The actions that overwrite no edit unnoticed when they undo a timed change. This is no part of
 * their contracts, since a run pins those and approvals rest on them.
 */
public final class ComparedUndos {
  /** Their approval facts include the values that they overwrite. */
  private static final Set<String> WITH_FACTS =
      Set.of(
          "aws.ec2.isolate-instance",
          "aws.ec2.release-instance",
          "aws.eks.update-addon",
          "aws.iam.activate-access-key",
          "aws.iam.deactivate-access-key",
          "aws.iam.release-principal",
          "aws.rds.cut-over",
          "aws.route53.shift",
          "aws.s3.revert-restore",
          "kubernetes.apply",
          "kubernetes.patch",
          "kubernetes.rollout",
          "kubernetes.scale",
          "kubernetes.set-field",
          "kubernetes.set-resources",
          "mesh.shift");

  /** They take away only the run's own mark, or turn a switch that has no third position. */
  private static final Set<String> OVERWRITING_NOTHING =
      Set.of(
          "alertmanager.unsilence",
          "argocd.pause-autosync",
          "argocd.resume-autosync",
          "aws.scheduler.set-state",
          "git.close-pull-request",
          "kubernetes.cordon",
          "kubernetes.quarantine",
          "kubernetes.release-pods",
          "kubernetes.taint-node",
          "kubernetes.uncordon",
          "kubernetes.untaint-node");

  private ComparedUndos() {}

  /**
   * A team's own action is compared by the facts of its preview.
   *
   * @param input as written or as rendered
   */
  public static boolean covers(ContractFacts facts, Map<String, Object> input) {
    if (facts.action().equals("aws.call")) {
      Set<?> params = input.get("params") instanceof Map<?, ?> map ? map.keySet() : Set.of();
      return ComparedParameters.of(
              AwsServices.of(String.valueOf(input.get("service"))),
              String.valueOf(input.get("operation")),
              params.stream().map(Object::toString).toList())
          .isPresent();
    }
    return WITH_FACTS.contains(facts.action())
        || OVERWRITING_NOTHING.contains(facts.action())
        || (facts.own() && facts.repeat() != Repeat.ATTACH);
  }
}

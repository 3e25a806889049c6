package dev.tasuki.diagnosis.rule.node;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.kubernetes.node.CordonNode;
import dev.tasuki.catalogue.kubernetes.node.TaintNode;
import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells the nodes that are kept from pods on purpose from those that may be so by mistake. */
final class NodeUse {
  private static final String CORDON = "node.kubernetes.io/unschedulable";

  /** Taints that a controller sets and removes, or that reserve a node by convention. */
  private static final Pattern INTENDED_TAINT =
      Pattern.compile(
          "(?:.*\\.)?(?:kubernetes\\.io|k8s\\.io|karpenter\\.sh|amazonaws\\.com|aws\\.com|cilium\\.io|istio\\.io|nvidia\\.com|tasuki\\.dev)/.*"
              + "|aws-node-termination-handler/.*|(?:CriticalAddonsOnly|ToBeDeletedByClusterAutoscaler|DeletionCandidateOfClusterAutoscaler):.*");

  /** They cordon a node in order to remove, replace or reboot it. */
  private static final Pattern MAINTAINER =
      Pattern.compile(
          "(?i).*(karpenter|autoscaler|termination-handler|kured|draino|brupop|bottlerocket|eks|upgrade|machine).*");

  private NodeUse() {}

  static boolean isCordoned(ApiObject node) {
    return node.at("/spec/unschedulable").asBoolean();
  }

  static boolean isCordonTaint(JsonNode taint) {
    return taint.path("key").asText().equals(CORDON);
  }

  static boolean isControlPlane(ApiObject node) {
    // kubectl reads a node's role from either label.
    return Stream.of("control-plane", "master", "etcd")
        .anyMatch(role ->
            node.labels().containsKey("node-role.kubernetes.io/" + role)
                || role.equals(node.labels().get("kubernetes.io/role")));
  }

  static boolean isFargate(ApiObject node) {
    return computeType(node).equals("fargate");
  }

  /** Karpenter or EKS Auto Mode made it for the pods that were waiting then. */
  static boolean isOnDemand(ApiObject node) {
    return node.labels().containsKey("karpenter.sh/nodepool") || computeType(node).equals("auto");
  }

  private static String computeType(ApiObject node) {
    return node.labels().getOrDefault("eks.amazonaws.com/compute-type", "");
  }

  /**
   * The run of Tasuki that has cordoned it; empty if none has. kubectl leaves the annotation of an
   * earlier cordon in place.
   */
  static String cordoningRun(ApiObject node) {
    boolean byAnother =
        Writes.edit(node, "spec.unschedulable")
            .filter(edit -> !edit.by().equals(Writes.TASUKI))
            .isPresent();
    return isCordoned(node) && !byAnother
        ? node.annotation(CordonNode.OWNER_ANNOTATION).split(" ", 2)[0]
        : "";
  }

  static boolean isCordonedOnPurpose(ApiObject node) {
    return isControlPlane(node)
        || !cordoningRun(node).isEmpty()
        || node.deleted().isPresent()
        || isMaintained(node, "spec.unschedulable");
  }

  /** Whether a controller or a run relies on a taint, given as KEY:EFFECT. */
  static boolean isTaintedOnPurpose(ApiObject node, String taint) {
    String key = taint.substring(0, taint.lastIndexOf(':'));
    return INTENDED_TAINT.matcher(taint).matches()
        || node.annotation(TaintNode.OWNERS_ANNOTATION).contains('"' + key + '=')
        || isControlPlane(node)
        || node.deleted().isPresent()
        || isMaintained(node, "spec.taints");
  }

  private static boolean isMaintained(ApiObject node, String field) {
    return Writes.edit(node, field)
        .filter(edit -> MAINTAINER.matcher(edit.by()).matches())
        .isPresent();
  }
}

package dev.tasuki.catalogue.kubernetes.usage;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Timing;
import dev.tasuki.catalogue.TypeName;
import java.time.Duration;
import java.util.List;

/**
 * {@code kubernetes.outdated-nodes}: nodes of node groups and of Auto Mode are left out, since EKS
 * replaces them.
 */
public final class FindOutdatedNodes {

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("kubernetes.outdated-nodes", Input.class, Output.class)
          .summary(
              "Finds the nodes of Karpenter and Fargate that are older than a version, and how each is replaced.")
          .onCluster()
          .timing(Timing.ofRead().lasting(Duration.ofMinutes(2), Duration.ofMinutes(5)))
          .rbac("", "nodes", "list")
          .rbac("", "pods", "list")
          .rbac("karpenter.sh", "nodeclaims", "list")
          .manual(
              "kubectl get nodes --label-columns=karpenter.sh/nodepool,eks.amazonaws.com/compute-type")
          .build();

  private FindOutdatedNodes() {}

  public record Input(
      @Describe(value = "The version of Kubernetes that they should have.", example = "1.34")
          @Bounds(pattern = "1[.][0-9]{2}")
          String version) {}

  @TypeName("kubernetes.FindOutdatedNodes.Output")
  public record Output(
      @Describe(
              value = "The NodeClaims for which Karpenter has something newer.",
              example = "[ { name: general-x2x9k, node: ip-10-0-1-17.ec2.internal } ]")
          @Bounds(max = "5000")
          List<Claim> drifted,
      @Describe(
              value = "The other old nodes of Karpenter. A successor would get the same AMI.",
              example = "[]")
          @Bounds(max = "5000")
          List<String> pinned,
      @Describe(
              value = "The workloads that have pods on old nodes of Fargate.",
              example = "[ { namespace: shop, workload: Deployment/api } ]")
          @Bounds(max = "5000")
          List<OnFargate> fargate,
      @Describe(
              value = "What else runs on those nodes: Jobs, other kinds, and protected workloads.",
              example = "[ kube-system/Deployment/coredns ]")
          @Bounds(max = "5000")
          List<String> others) {
    public Output {
      drifted = List.copyOf(drifted);
      pinned = List.copyOf(pinned);
      fargate = List.copyOf(fargate);
      others = List.copyOf(others);
    }
  }

  /** A NodeClaim of Karpenter. */
  @TypeName("kubernetes.FindOutdatedNodes.Claim")
  public record Claim(
      @Describe(value = "Its name.", example = "general-x2x9k") @Bounds(max = "253") String name,
      @Describe(value = "Its UID.", example = "0b7a4f9e-6a0e-4f0e-9c0e-2f4f6d1f1c11")
          @Bounds(max = "64")
          String uid,
      @Describe(value = "The name of its node.", example = "ip-10-0-1-17.ec2.internal")
          @Bounds(max = "253")
          String node) {}

  /** A workload whose restart gives it new nodes. */
  @TypeName("kubernetes.FindOutdatedNodes.OnFargate")
  public record OnFargate(
      @Describe(value = "Its namespace.", example = "shop") @Bounds(max = "63") String namespace,
      @Describe(value = "Its kind and name.", example = "Deployment/api") @Bounds(max = "320")
          String workload) {}
}

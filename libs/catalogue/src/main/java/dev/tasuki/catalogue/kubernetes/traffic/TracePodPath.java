package dev.tasuki.catalogue.kubernetes.traffic;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.Text;
import java.util.List;

/** {@code kubernetes.pod-path}: it sends no packet; {@link TestConnection} does. */
public final class TracePodPath {

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("kubernetes.pod-path", Input.class, Output.class)
          .summary(
              "Finds a pod of a caller, and the NetworkPolicies that block its connection to a Service.")
          .onCluster()
          .rbac("", "pods", "list")
          .rbac("", "services", "get")
          .rbac("", "namespaces", "get")
          .rbac("networking.k8s.io", "networkpolicies", "list")
          .manual("kubectl describe networkpolicies --namespace=${input.namespace}")
          .build();

  private TracePodPath() {}

  public record Input(
      @Describe(value = "The namespace of the caller.", example = "shop")
          @Bounds(pattern = Patterns.DNS_LABEL)
          String namespace,
      @Describe(
              value = "The kind and name of the workload or pod that calls.",
              example = "Deployment/web")
          @Bounds(pattern = Patterns.KIND + "/" + Patterns.NAME)
          String from,
      @Describe(
              value =
                  "`HOST:PORT`, as the caller writes it. Empty for the cluster's API and DNS, which most pods reach.",
              example = "api:8080")
          @Preset("")
          @Bounds(pattern = "(" + TestConnection.ADDRESS + ")?")
          String to) {}

  @TypeName("kubernetes.TracePodPath.Output")
  public record Output(
      @Describe(
              value = "A running pod of the caller; empty if it has none.",
              example = "web-7d4b9c-x2x9k")
          @Bounds(max = "253")
          String pod,
      @Describe(value = "What `kubernetes.connect` should try.", example = "[ \"api:8080\" ]")
          @Bounds(max = "2")
          List<String> addresses,
      @Describe(
              value = "There is such a pod, and tasuki.yml allows the image `netcheck` in it.",
              example = "true")
          boolean testable,
      @Describe(
              value =
                  "Of the policies that block, the one that was written last; empty if none is found.",
              example = "deny-all")
          @Bounds(max = "253")
          String policy,
      @Describe(value = "The namespace of that policy.", example = "shop") @Bounds(max = "63")
          String policyNamespace,
      @Describe(
              value = "What blocks, or why nothing was found.",
              example = "{ en: NetworkPolicy/deny-all blocks ingress. }")
          @BothLanguages
          Text cause,
      @Describe(
              value = "When that policy was last written, and by what.",
              example = "{ en: It was last written by kubectl-edit. }")
          @BothLanguages
          Text change) {
    public Output {
      addresses = List.copyOf(addresses);
    }
  }
}

package dev.tasuki.catalogue.kubernetes.diagnosis;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.TypeName;
import java.util.List;

/** {@code kubernetes.pod-exposure}: what an intruder in a pod can reach. */
public final class PodExposure {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("kubernetes.pod-exposure", Input.class, Output.class)
          .summary(
              "Says what a pod shares with its node, which Secrets it reads, and which policies would keep it connected in quarantine.")
          .onCluster()
          .rbac("", "pods", "get")
          .rbac("networking.k8s.io", "networkpolicies", "list")
          .manual(
              "kubectl get pod/${input.pod} --namespace=${input.namespace} -o yaml",
              "kubectl get networkpolicies --namespace=${input.namespace} -o yaml")
          .build();

  private PodExposure() {}

  public record Input(
      @Describe(value = "The namespace of the suspect pod.", example = "shop")
          @Bounds(pattern = Patterns.DNS_LABEL)
          String namespace,
      @Describe(value = "The name of the suspect pod.", example = "api-1")
          @Bounds(pattern = Patterns.NAME)
          String pod) {}

  @TypeName("kubernetes.PodExposure.Output")
  public record Output(
      @Describe(
              value =
                  "Those that apply of `hostNetwork`, `hostPID`, `hostIPC`, `hostPath` and `privileged`.",
              example = "[ hostNetwork ]")
          @Bounds(max = "5")
          List<String> nodeAccess,
      @Describe(
              value =
                  "The NetworkPolicies that would still allow traffic of the pod in quarantine.",
              example = "[ allow-dns ]")
          @Bounds(max = "2000")
          List<String> openPolicies,
      @Describe(
              value = "The Secrets that its containers and volumes name.",
              example = "[ db, tls ]")
          @Bounds(max = "2000")
          List<String> secrets) {
    public Output {
      nodeAccess = List.copyOf(nodeAccess);
      openPolicies = List.copyOf(openPolicies);
      secrets = List.copyOf(secrets);
    }
  }
}

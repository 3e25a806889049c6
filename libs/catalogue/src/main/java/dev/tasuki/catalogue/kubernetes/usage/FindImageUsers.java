package dev.tasuki.catalogue.kubernetes.usage;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Timing;
import dev.tasuki.catalogue.TypeName;
import java.time.Duration;
import java.util.List;

/** {@code kubernetes.image-users}: pods in quarantine are left out. */
public final class FindImageUsers {

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("kubernetes.image-users", Input.class, Output.class)
          .summary("Finds the workloads that run an image, or would start it.")
          .onCluster()
          .timing(Timing.ofRead().lasting(Duration.ofMinutes(2), Duration.ofMinutes(5)))
          .rbac("", "pods", "list")
          .rbac("apps", "deployments", "list")
          .rbac("apps", "statefulsets", "list")
          .rbac("apps", "daemonsets", "list")
          .rbac("batch", "cronjobs", "list")
          .manual(
              "kubectl get deployments,statefulsets,daemonsets,cronjobs --all-namespaces --output=wide")
          .build();

  private FindImageUsers() {}

  public record Input(
      @Describe(
              value = "A repository, with or without its registry, tag and digest.",
              example = "shop/api:1.7")
          @Bounds(max = "512", pattern = "[a-z0-9][-\\w./:]*(@sha256:[0-9a-f]{64})?")
          String image,
      @Describe(value = "Only this namespace; empty for all.", example = "shop")
          @Preset("")
          @Bounds(pattern = Patterns.NAMESPACE_OR_NONE)
          String namespace,
      @Describe(
              value =
                  "Containers that name exactly this image do not count, unless it has the digest of `image`.",
              example = "shop/api:1.8")
          @Preset("")
          @Bounds(max = "512")
          String except) {}

  @TypeName("kubernetes.FindImageUsers.Output")
  public record Output(
      @Describe(
              value = "One entry for each container of a workload.",
              example = "[ { namespace: shop, workload: Deployment/api } ]")
          @Bounds(max = "1000")
          List<Use> uses,
      @Describe(
              value =
                  "Workloads that may run it too: they have its name in another repository or, if a digest is given, its repository with another digest.",
              example = "[ blog/Deployment/api ]")
          @Bounds(max = "1000")
          List<String> uncertain) {
    public Output {
      uses = List.copyOf(uses);
      uncertain = List.copyOf(uncertain);
    }
  }

  /** A container that has the image. */
  @TypeName("kubernetes.FindImageUsers.Use")
  public record Use(
      @Describe(value = "The cluster, as tasuki.yml names it.", example = "prod-a")
          @Bounds(max = "253")
          String cluster,
      @Describe(value = "The namespace.", example = "shop") @Bounds(max = "63") String namespace,
      @Describe(
              value = "The kind and name of the workload, or of a pod that has none.",
              example = "Deployment/api")
          @Bounds(max = "320")
          String workload,
      @Describe(value = "The image, as the container names it.", example = "shop/api:1.7")
          @Bounds(max = "512")
          String image,
      @Describe(value = "One of the pods; empty if there is none.", example = "api-7d4b9c-x2x9k")
          @Bounds(max = "253")
          String pod,
      @Describe(
              value =
                  "Where a Deployment, StatefulSet or DaemonSet names that image; empty if it does not, or is protected.",
              example = "/spec/template/spec/containers/0/image")
          @Bounds(max = "100")
          String field) {}
}

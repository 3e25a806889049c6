package dev.tasuki.catalogue.kubernetes.usage;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.TypeName;
import java.util.List;

/**
 * {@code kubernetes.users}: finds the workloads that use a Secret or volume claim. It inspects
 * pods, so it also finds references injected by webhooks.
 */
public final class FindUsers {

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("kubernetes.users", Input.class, Output.class)
          .summary("Finds the workloads whose pods use a Secret or a claim.")
          .onCluster()
          .rbac("", "pods", "list")
          .manual("kubectl describe pods --namespace=${input.namespace}")
          .build();

  private FindUsers() {}

  public record Input(
      @Describe(value = "Its namespace.", example = "shop") @Bounds(pattern = Patterns.DNS_LABEL)
          String namespace,
      @Describe(
              value = "`Secret/NAME` or `PersistentVolumeClaim/NAME`.",
              example = "Secret/orders-db")
          @Bounds(pattern = "(Secret|PersistentVolumeClaim)/" + Patterns.NAME)
          String of) {}

  @TypeName("kubernetes.FindUsers.Output")
  public record Output(
      @Describe(
              value =
                  "Deployments, StatefulSets and DaemonSets. Pulling an image with a Secret does not count.",
              example = "[ Deployment/api ]")
          @Bounds(max = "500")
          List<String> workloads,
      @Describe(
              value = "Other owners of such pods, and pods without an owner.",
              example = "[ Job/backfill ]")
          @Bounds(max = "500")
          List<String> others) {
    public Output {
      workloads = List.copyOf(workloads);
      others = List.copyOf(others);
    }
  }
}

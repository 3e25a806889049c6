package dev.tasuki.catalogue.kubernetes.diagnosis;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.TypeName;
import java.util.List;

/**
 * {@code kubernetes.backend}: the Service behind a URL, as {@code kubernetes.diagnose} takes it.
 */
public final class FindBackend {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("kubernetes.backend", Input.class, Output.class)
          .summary(
              "Finds the Service behind a URL or address, from the objects of the cluster. It never requests the URL.")
          .onCluster()
          .rbac("", "services", "list")
          .rbac("gateway.networking.k8s.io", "gateways", "list")
          .rbac("gateway.networking.k8s.io", "httproutes", "list")
          .rbac("networking.k8s.io", "ingresses", "list")
          .manual("kubectl get services,ingresses --all-namespaces")
          .build();

  private FindBackend() {}

  public record Input(
      @Describe(
              value = "A URL, or a host with or without a port.",
              example = "https://shop.example.com/cart")
          @Bounds(max = "500")
          String url,
      @Describe(
              value = "The namespace in which a short name is looked up first; may be empty.",
              example = "shop")
          @Preset("")
          @Bounds(pattern = "([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)?")
          String namespace) {}

  @TypeName("kubernetes.FindBackend.Output")
  public record Output(
      @Describe(
              value =
                  "The namespace of the Service; empty if none was found, or some in several namespaces.",
              example = "shop")
          @Bounds(max = "63")
          String namespace,
      @Describe(
              value = "The Service, which may not exist; empty unless there is exactly one.",
              example = "Service/cart")
          @Bounds(max = "320")
          String workload,
      @Describe(
              value = "The kinds that could not be listed in all namespaces.",
              example = "[ Gateway ]")
          @Bounds(max = "4")
          List<String> unread) {
    public Output {
      unread = List.copyOf(unread);
    }
  }
}

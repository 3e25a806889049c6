package dev.tasuki.catalogue.mesh;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.kubernetes.ManagedBy;
import java.util.List;

/** {@code mesh.route}: the HTTP destinations of a VirtualService of Istio or of an HTTPRoute. */
public final class ReadRoute {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("mesh.route", Input.class, Output.class)
          .summary(
              "Says where a mesh sends the requests for a Service, and how many pods are ready there.")
          .onCluster()
          .rbac("networking.istio.io", "virtualservices", "list")
          .rbac("networking.istio.io", "destinationrules", "list")
          .rbac("gateway.networking.k8s.io", "httproutes", "list")
          .rbac("", "services", "get")
          .rbac("", "pods", "list")
          .manual(
              "kubectl get virtualservices,destinationrules,httproutes --namespace=${input.namespace} -o yaml")
          .build();

  private ReadRoute() {}

  public record Input(
      @Describe(value = "Namespace of the Service and its routes.", example = "shop")
          @Bounds(pattern = Patterns.DNS_LABEL)
          String namespace,
      @Describe(value = "Name of the Service.", example = "api")
          @Bounds(pattern = Patterns.DNS_LABEL)
          String service) {}

  @TypeName("mesh.ReadRoute.Output")
  public record Output(
      @Describe(
              value =
                  "Kind and name of the routes for or to the Service. The other fields are about the first.",
              example = "[ VirtualService/api ]")
          @Bounds(max = "100")
          List<String> routes,
      @Describe(
              value = "The destinations of all its rules, in order.",
              example = "[ { rule: 0, name: api/v2, weight: 20, ready: 0, pods: 3 } ]")
          @Bounds(max = "200")
          List<Destination> destinations,
      @Describe(value = "What would take a change back.", example = "{ tool: argocd, name: shop }")
          ManagedBy managedBy) {
    public Output {
      routes = List.copyOf(routes);
      destinations = List.copyOf(destinations);
    }
  }

  /** One destination of one rule. */
  @TypeName("mesh.ReadRoute.Destination")
  public record Destination(
      @Describe(value = "Number of its rule, from 0.", example = "0") long rule,
      @Describe(value = "The Service, and after a slash the subset.", example = "api/v2")
          @Bounds(max = "320")
          String name,
      @Describe(value = "Its weight within the rule.", example = "20") long weight,
      @Describe(
              value =
                  "Its Ready pods: 0 also if the Service or subset does not exist; -1 if that cannot be told from this namespace.",
              example = "0")
          long ready,
      @Describe(
              value =
                  "Its pods, Ready or not, without those that end or have ended; -1 as for `ready`.",
              example = "3")
          long pods) {}
}

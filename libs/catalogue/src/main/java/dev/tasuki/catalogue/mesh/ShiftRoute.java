package dev.tasuki.catalogue.mesh;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.TypeName;
import java.util.List;

/**
 * {@code mesh.shift}: changes weights in each rule that has both destinations, and nothing else.
 */
public final class ShiftRoute {
  /** Approval fact: UID of the route. */
  public static final String UID = "uid";

  /** Approval fact: the destinations of each rule. */
  public static final String DESTINATIONS = "destinations";

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("mesh.shift", Input.class, Output.class)
          .summary("Moves traffic from one destination of a mesh route to another.")
          .onCluster()
          .risk(Risk.DISRUPTIVE)
          .repeat(Repeat.SAFE)
          .dryRun(Fidelity.FULL)
          .rbac("networking.istio.io", "virtualservices", "get", "patch")
          .rbac("gateway.networking.k8s.io", "httproutes", "get", "patch")
          .approvalRestsOn(UID, DESTINATIONS)
          .manual("kubectl edit ${input.route} --namespace=${input.namespace}")
          .build();

  private ShiftRoute() {}

  public record Input(
      @Describe(value = "Namespace of the route.", example = "shop")
          @Targets
          @Bounds(pattern = Patterns.DNS_LABEL)
          String namespace,
      @Describe(value = "Its kind and name.", example = "VirtualService/api")
          @Targets
          @Bounds(pattern = "(VirtualService|HTTPRoute)/" + Patterns.NAME)
          String route,
      @Describe(
              value = "The destination that loses traffic, as `mesh.route` names it.",
              example = "api/v2")
          @Targets
          @Bounds(max = "320")
          String from,
      @Describe(value = "The destination that gets it.", example = "api/v1")
          @Targets
          @Bounds(max = "320")
          String to,
      @Describe(
              value = "The weights of all destinations before the first shift, from `mesh.route`.",
              example = "[ 80, 20 ]")
          @Bounds(max = "200")
          List<Long> weights,
      @Describe(
              value =
                  "At least so much of the weight that `from` had then is moved. 0 puts those weights back.",
              example = "50")
          @Bounds(min = "0", max = "100")
          long percent) {
    public Input {
      weights = List.copyOf(weights);
    }
  }

  @TypeName("mesh.ShiftRoute.Output")
  public record Output(
      @Describe(
              value = "False if the weights are those of `weights`, and were so before.",
              example = "true")
          boolean changed,
      @Describe(value = "The weights now.", example = "[ 90, 10 ]") @Bounds(max = "200")
          List<Long> weights) {
    public Output {
      weights = List.copyOf(weights);
    }
  }
}

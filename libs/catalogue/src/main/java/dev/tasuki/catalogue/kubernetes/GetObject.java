package dev.tasuki.catalogue.kubernetes;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Constant;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Variants;
import dev.tasuki.catalogue.kubernetes.object.KubernetesObject;

/**
 * {@code kubernetes.get}: one object, which is the answer itself; {@code TARGET_NOT_FOUND} if there
 * is none.
 */
public final class GetObject {
  public static final ActionContract<Input, KubernetesObject> CONTRACT =
      ActionContract.read("kubernetes.get", Input.class, KubernetesObject.class)
          .summary("Reads one object; fails if it does not exist.")
          .onCluster()
          .rbac("*", "*", "get")
          .manual("kubectl get ${input.kind} ${input.name} --namespace=${input.namespace} -o yaml")
          .variants(
              Variants.of("kind", KindVariants.variants("get", false))
                  .orElse(KindVariants.custom("get")))
          .build();

  private GetObject() {}

  public record Input(
      @Describe(
              value = "The kind of object; that of a custom resource together with `apiVersion`.",
              example = "Deployment")
          @Constant
          @Bounds(pattern = Patterns.KIND)
          String kind,
      @Describe(
              value =
                  "Group and version of a custom resource, whose whole object is then the answer; left out for the kinds that Tasuki knows.",
              example = "karpenter.sh/v1")
          @Constant
          @Preset("")
          @Bounds(pattern = Patterns.API_VERSION)
          String apiVersion,
      @Describe(value = "Its namespace; left out for a kind that has none.", example = "shop")
          @Preset("")
          @Bounds(pattern = Patterns.NAMESPACE_OR_NONE)
          String namespace,
      @Describe(value = "Its name.", example = "api") @Bounds(pattern = Patterns.NAME)
          String name) {}
}

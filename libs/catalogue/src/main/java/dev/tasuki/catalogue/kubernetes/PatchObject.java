package dev.tasuki.catalogue.kubernetes;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Constant;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.Variants;
import dev.tasuki.catalogue.kubernetes.workload.Rollout;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * {@code kubernetes.patch}: a JSON merge patch of one object.
 *
 * <p>{@code TARGET_CONFLICT} if it has another UID than {@code uid}, where that is given. A field
 * set to an empty text is set to it; removing fields is not offered. {@code TARGET_UNTOUCHABLE} for
 * what is guarded.
 */
public final class PatchObject {
  /** Approval fact: UID of the object. */
  public static final String UID = "uid";

  /** Approval fact, a list: each field that changes, what it is and what it becomes. */
  public static final String FIELDS = "fields";

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("kubernetes.patch", Input.class, Output.class)
          .summary("Changes fields of one object by a merge patch.")
          .onCluster()
          .risk(Risk.DANGEROUS)
          .repeat(Repeat.SAFE)
          .dryRun(Fidelity.FULL)
          .rbac("*", "*", "get", "patch")
          .approvalRestsOn(UID, FIELDS)
          .manual(
              "kubectl patch ${input.kind} ${input.name} --namespace=${input.namespace} --type=merge --patch='PATCH'")
          .variants(
              Variants.of("kind", KindVariants.changes("patch"))
                  .orElse(KindVariants.customChange("patch")))
          .build();

  private PatchObject() {}

  public record Input(
      @Describe(
              value = "The kind of object; that of a custom resource together with `apiVersion`.",
              example = "HorizontalPodAutoscaler")
          @Targets
          @Constant
          @Bounds(pattern = Patterns.KIND)
          String kind,
      @Describe(
              value =
                  "Group and version of a custom resource; left out for the kinds that Tasuki knows.",
              example = "argoproj.io/v1alpha1")
          @Targets
          @Constant
          @Preset("")
          @Bounds(pattern = Patterns.API_VERSION)
          String apiVersion,
      @Describe(value = "Its namespace; left out for a kind that has none.", example = "shop")
          @Targets
          @Preset("")
          @Bounds(pattern = Patterns.NAMESPACE_OR_NONE)
          String namespace,
      @Describe(value = "Its name.", example = "api") @Targets @Bounds(pattern = Patterns.NAME)
          String name,
      @Describe(
              value = "The fields that change, as in a manifest.",
              example = "{ spec: { maxReplicas: 12 } }")
          @Bounds(max = "50")
          Map<String, Object> patch,
      @Describe(
              value =
                  "The subresource to patch; empty for the object itself. Tasuki needs the right to get and patch it, too, such as `deployments/scale`; `tasuki permissions` gives that only beside `apiVersion`.",
              example = "status")
          @Preset("")
          @Bounds(pattern = "(status|scale|resize)?")
          String subresource,
      @Describe(value = "The UID it has to have; empty for any.", example = Patterns.UID_EXAMPLE)
          @Preset("")
          @Bounds(max = "64")
          String uid) {
    public Input {
      patch = Collections.unmodifiableSortedMap(new TreeMap<>(patch));
    }
  }

  @TypeName("kubernetes.PatchObject.Output")
  public record Output(
      @Describe(value = "False if it was so already.", example = "true") boolean changed,
      @Describe(value = "UID of the object.", example = Patterns.UID_EXAMPLE) @Bounds(max = "64")
          String uid,
      @SameAs(Rollout.Output.class) String resourceVersionBefore,
      @Describe(value = "Its version after the change.", example = "184467") @Bounds(max = "64")
          String resourceVersion) {}
}

package dev.tasuki.catalogue.kubernetes;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Constant;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.Variant;
import dev.tasuki.catalogue.Variants;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * {@code kubernetes.set-field}: replaces the value of one field, or removes it.
 *
 * <p>{@code TARGET_CONFLICT} if the field has neither {@code from} nor {@code to}, so neither the
 * change nor its undo overwrites what somebody else has set. {@code TARGET_UNTOUCHABLE} for what is
 * protected.
 */
public final class SetField {
  private static final String NAME = "kubernetes.set-field";

  /** Whoever may patch these can gain rights, so the generated roles leave that to the team. */
  private static final Set<String> GRANTED_ON_PURPOSE = Set.of("Namespace", "Role");

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change(NAME, Input.class, Output.class)
          .summary(
              "Replaces or removes one field of an object, if it still has the expected value.")
          .onCluster()
          .risk(Risk.DANGEROUS)
          .repeat(Repeat.SAFE)
          .inverse(
              Inverse.ByAction.of(NAME, "kind", "namespace", "name", "field")
                  .swapping("from", "to"))
          .dryRun(Fidelity.FULL)
          .rbac("*", "*", "get", "patch")
          .approvalRestsOn(PatchObject.UID, PatchObject.FIELDS)
          .manual("kubectl edit ${input.kind} ${input.name} --namespace=${input.namespace}")
          .variants(
              Variants.of(
                  "kind",
                  Stream.of(
                          "ConfigMap",
                          "DaemonSet",
                          "Deployment",
                          "HorizontalPodAutoscaler",
                          "Ingress",
                          "Namespace",
                          "NetworkPolicy",
                          "Node",
                          "ResourceQuota",
                          "Role",
                          "Service",
                          "StatefulSet")
                      .map(SetField::variant)
                      .toList()))
          .build();

  private SetField() {}

  private static Variant variant(String kind) {
    ReviewedKind row = ReviewedKinds.find(kind).orElseThrow();
    List<String> verbs =
        GRANTED_ON_PURPOSE.contains(kind) ? List.of("get") : List.of("get", "patch");
    return Variant.when("kind", kind)
        .risk(row.patch())
        .permissions(new Permission.Rbac(row.group(), row.resource(), verbs));
  }

  public record Input(
      @Describe(
              value =
                  "The kind of object. For a Namespace or Role, grant `patch` yourself: `tasuki permissions` leaves it out.",
              example = "Service")
          @Targets
          @Constant
          @Bounds(max = "63")
          String kind,
      @SameAs(PatchObject.Input.class) String namespace,
      @SameAs(PatchObject.Input.class) String name,
      @Describe(
              value = "A JSON Pointer within `spec`, `data`, `rules` or the labels.",
              example = "/spec/ports/0/targetPort")
          @Targets
          @Bounds(max = "512", pattern = "/(spec|data|rules|metadata/labels)(/[-\\w.~]+)*")
          String field,
      @Describe(
              value = "The value that it has to have, as JSON; empty if absent.",
              example = "'8088'")
          @Bounds(max = "8192")
          String from,
      @Describe(value = "The value that it gets, as JSON; empty to remove it.", example = "'8080'")
          @Bounds(max = "8192")
          String to) {}

  @TypeName("kubernetes.SetField.Output")
  public record Output(
      @SameAs(PatchObject.Output.class) boolean changed,
      @SameAs(PatchObject.Output.class) String uid) {}
}

package dev.tasuki.catalogue.kubernetes.diagnosis;

import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.TypeName;
import java.time.Instant;

/** One entry of the timeline. */
@TypeName("kubernetes.Diagnose.Change")
public record Change(
    @Describe(
            value = "When. A writer's last time applies to all its fields.",
            example = "2026-11-22T08:01:30Z")
        Instant at,
    @Describe(value = "The object's namespace.", example = "shop") @Bounds(max = "63")
        String namespace,
    @Describe(value = "Its kind and name.", example = "Service/api") @Bounds(max = "320")
        String object,
    @Describe(
            value = "The field manager that wrote it; empty if unknown.",
            example = "kubectl-edit")
        @Bounds(max = "128")
        String by,
    @Describe(
            value =
                "The field; `*` if only the write is known, and not which fields it changed. Empty if the object was created or the writer is unknown.",
            example = "spec.selector")
        @Bounds(max = "200")
        String field,
    @Describe(
            value = "The earlier value; empty if there was none or it is unknown.",
            example = "api")
        @Bounds(max = "200")
        String before,
    @Describe(
            value = "The value since; empty if there is none or it is unknown.",
            example = "api-server")
        @Bounds(max = "200")
        String after) {
  private static final String UNKNOWN_FIELDS = "*";

  /**
   * Kubernetes records which fields a writer owns, and not which of them its last write changed.
   */
  public boolean isOfUnknownFields() {
    return field.equals(UNKNOWN_FIELDS) || field.contains(", ");
  }

  /** As it is reported: the fields that a writer merely owns are left out. */
  public Change withoutOwnedFields() {
    return isOfUnknownFields() && before.equals(after)
        ? new Change(at, namespace, object, by, UNKNOWN_FIELDS, "", "")
        : this;
  }
}

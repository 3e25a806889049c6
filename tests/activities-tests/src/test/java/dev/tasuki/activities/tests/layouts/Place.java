package dev.tasuki.activities.tests.layouts;

/** Where a setting may stand. Among those of one layout, a later place overrides an earlier one. */
enum Place {
  /** The manifests, the base, or the defaults of a chart. */
  BASE,
  COMPONENT,
  COMMON_VALUES,
  MERGE_PATCH,
  JSON_PATCH,
  /** The {@code images}, {@code replicas} and generators of an overlay. */
  OVERLAY,
  VALUES_FILE,
  /** Values in the Application, which a parent makes. */
  INLINE_VALUES,
  /** Helm's parameters or Kustomize's images in the Application, which a parent makes. */
  PARAMETERS,
  /** The same in an {@code .argocd-source} file. */
  SOURCE_FILE;

  /** Whether staging reads the same file as production. */
  boolean isShared() {
    return this == BASE || this == COMPONENT || this == COMMON_VALUES;
  }
}

package dev.tasuki.catalogue.kubernetes.object;

import dev.tasuki.catalogue.TypeName;

/** An object as runbooks see it. */
@TypeName("kubernetes.KubernetesObject")
public sealed interface KubernetesObject permits BuiltInObject, CustomObject {
  /** Its namespace; empty where its kind has none. */
  String namespace();

  String name();
}

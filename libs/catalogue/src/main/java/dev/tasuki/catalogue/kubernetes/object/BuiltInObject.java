package dev.tasuki.catalogue.kubernetes.object;

/** An object of a kind that Kubernetes brings, with the fields that runbooks need. */
public sealed interface BuiltInObject extends KubernetesObject
    permits FlatNode,
        FlatPod,
        FlatWorkload,
        FlatEvent,
        FlatBudget,
        FlatAutoscaler,
        FlatClaim,
        FlatVolume,
        FlatAttachment,
        FlatService,
        FlatEndpoints,
        FlatNamespace,
        FlatLease,
        FlatAccount,
        FlatBinding,
        FlatWebhooks {
  ObjectHead head();

  @Override
  default String namespace() {
    return head().namespace();
  }

  @Override
  default String name() {
    return head().name();
  }
}

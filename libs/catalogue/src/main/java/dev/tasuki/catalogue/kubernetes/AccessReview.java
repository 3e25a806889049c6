package dev.tasuki.catalogue.kubernetes;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.TypeName;
import java.util.List;

/**
 * {@code kubernetes.access-review}: sends a SelfSubjectAccessReview for each permission, to find
 * missing ones before the first change. Reads are checked for the read identity, and the rest for
 * the change identity. A diagnose run never loads the change identity, and lists those checks in
 * {@code unasked}.
 */
public final class AccessReview {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("kubernetes.access-review", Input.class, Output.class)
          .summary("Asks whether Tasuki may do things in a cluster.")
          .onCluster()
          .rbac("authorization.k8s.io", "selfsubjectaccessreviews", "create")
          .manual("kubectl auth can-i --list")
          .build();

  private AccessReview() {}

  public record Input(
      @Describe(
              value =
                  "What Tasuki would do, each as VERB RESOURCE, VERB RESOURCE.GROUP or VERB RESOURCE.GROUP/SUBRESOURCE, with a NAMESPACE after it where it is only for one.",
              example = "[ create pods/eviction, patch deployments.apps shop ]")
          @Bounds(min = "1", max = "50")
          List<String> asks) {
    public Input {
      asks = List.copyOf(asks);
    }
  }

  @TypeName("kubernetes.AccessReview.Output")
  public record Output(
      @Describe(value = "All that was asked is allowed.", example = "true") boolean allowed,
      @Describe(value = "What is not.", example = "[ create pods/eviction ]") @Bounds(max = "50")
          List<String> denied,
      @Describe(
              value = "What was not asked, since a run that diagnoses has no identity for it.",
              example = "[]")
          @Bounds(max = "50")
          List<String> unasked) {
    public Output {
      denied = List.copyOf(denied);
      unasked = List.copyOf(unasked);
    }
  }
}

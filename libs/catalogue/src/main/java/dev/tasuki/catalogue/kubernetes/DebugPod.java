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
import java.util.List;

/**
 * {@code kubernetes.debug}: puts a container of an image of {@code tasuki.yml} into a pod that
 * runs, as the restricted Pod Security Standard wants it. It is named by the step, and is waited
 * for until it has started.
 *
 * <p>{@code NOT_LISTED} if {@code tasuki.yml} of the worker does not allow the image there, or not
 * with {@code debug: true}. {@code TARGET_INVALID} if the pod does not run, or has no such
 * container. {@code TARGET_CONFLICT} if a container of that name is there that is another one.
 */
public final class DebugPod {
  /** Approval fact: UID of the pod. */
  public static final String UID = "uid";

  /** Approval fact: the image with its digest. */
  public static final String IMAGE = "image";

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("kubernetes.debug", Input.class, Output.class)
          .summary("Puts an allowed container for debugging into a pod that runs.")
          .onCluster()
          .risk(Risk.DISRUPTIVE)
          .repeat(Repeat.SAFE)
          .timing(Times.OF_CHECK)
          .needsNoUndo(
              "Kubernetes cannot take it out again: it ends with its program and goes with its pod.")
          .dryRun(Fidelity.FULL)
          .rbac("", "pods", "get")
          .rbac("", "pods/ephemeralcontainers", "patch")
          .approvalRestsOn(UID, IMAGE)
          .manual(
              "kubectl debug ${input.pod} --namespace=${input.namespace} --image=${input.image}"
                  + " --target=${input.container} --profile=restricted --"
                  + " ${input.args.join(\" \")}")
          .build();

  private DebugPod() {}

  public record Input(
      @Describe(
              value =
                  "Name of the image; `pods.images` in tasuki.yml says which are allowed, with"
                      + " `debug: true`.",
              example = "tools")
          @Constant
          @Bounds(pattern = Patterns.LISTED)
          String image,
      @SameAs(Exec.Input.class) String namespace,
      @SameAs(Exec.Input.class) String pod,
      @Describe(
              value = "The container whose processes it sees; empty for the pod's only one.",
              example = "api")
          @Targets
          @Preset("")
          @Bounds(pattern = Patterns.NAMESPACE_OR_NONE)
          String container,
      @Describe(
              value = "Arguments of the image's program, each as it is.",
              example = "[ capture, \"60s\" ]")
          @Preset("[]")
          @Bounds(max = "50")
          List<String> args) {
    public Input {
      args = List.copyOf(args);
    }
  }

  @TypeName("kubernetes.DebugPod.Output")
  public record Output(
      @Describe(value = "False if a lost attempt of this step had done it.", example = "true")
          boolean changed,
      @Describe(
              value = "Name of the container that was added.",
              example = "tasuki-1f0b7a4e9e6a0e4f0e9c0e2f4f6d1f1c11-1")
          @Bounds(max = "63")
          String container,
      @SameAs(Exec.Output.class) String uid) {}
}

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
import java.time.Duration;
import java.util.List;

/**
 * {@code kubernetes.netcheck}: sees from within a namespace what can be reached, by a short Job
 * with one container for each target. It uses the programs that the image has, such as those of
 * BusyBox. A target is only ever an argument of its script.
 *
 * <p>{@code INPUT_INVALID} for a target that is none. {@code NOT_LISTED}, {@code TARGET_CONFLICT}
 * and {@code OUTCOME_UNKNOWN} as {@link RunJob}. What cannot be reached is an answer, not an error.
 */
public final class NetCheck {
  /** Approval fact: the image with its digest. */
  public static final String IMAGE = "image";

  /** Approval fact: the targets to check. */
  public static final String TARGETS = "targets";

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("kubernetes.netcheck", Input.class, Output.class)
          .summary("Sees from within a namespace which names resolve and which addresses answer.")
          .onCluster()
          .risk(Risk.TEMPORARY)
          .repeat(Repeat.SAFE)
          .timing(Times.OF_CHECK)
          .needsNoUndo("Its Job only asks, and goes by itself.")
          .dryRun(Fidelity.FULL)
          .rbac("batch", "jobs", "create", "get", "delete")
          .rbac("", "pods", "list")
          .rbac("", "pods/log", "get")
          .approvalRestsOn(IMAGE, TARGETS)
          .manual(
              "kubectl run tasuki-by-hand --namespace=${input.namespace} --restart=Never --rm"
                  + " --stdin --tty --image=${input.image}",
              "echo ${input.targets.join(\" \")}")
          .build();

  private NetCheck() {}

  public record Input(
      @Describe(
              value = "Name of the image; `pods.images` in tasuki.yml says which are allowed.",
              example = "tools")
          @Constant
          @Bounds(pattern = Patterns.LISTED)
          String image,
      @Describe(value = "Namespace to ask from.", example = "shop")
          @Targets
          @Bounds(pattern = Patterns.DNS_LABEL)
          String namespace,
      @Describe(
              value =
                  "What to ask: `dns://NAME`, `tcp://HOST:PORT`, `tls://HOST:PORT` (with a"
                      + " certificate that is trusted), or an http or https URL (answered below 400).",
              example = "[ \"dns://api.shop.svc\", \"tcp://db.shop.svc:5432\" ]")
          @Bounds(min = "1", max = "20")
          List<String> targets,
      @Describe(value = "How long all of it may take.", example = "1m")
          @Preset("1m")
          @Bounds(min = "10s", max = "5m")
          Duration within) {
    public Input {
      targets = List.copyOf(targets);
    }
  }

  @TypeName("kubernetes.NetCheck.Output")
  public record Output(
      @SameAs(RunJob.Output.class) boolean changed,
      @Describe(value = "Every target could be reached.", example = "true") boolean ok,
      @Describe(
              value =
                  "Targets about which nothing is known, since a program is missing or did not run. `ok` is then false.",
              example = "[ \"tls://api.example.com:443\" ]")
          @Bounds(max = "20")
          List<String> notAsked,
      @Describe(
              value = "One entry for each target, in their order.",
              example = "[ { target: \"dns://api.shop.svc\", ok: true, exitCode: 0 } ]")
          @Bounds(max = "20")
          List<Reached> results,
      @SameAs(RunJob.Output.class) String job) {
    public Output {
      notAsked = List.copyOf(notAsked);
      results = List.copyOf(results);
    }
  }

  /** Whether one target could be reached. */
  @TypeName("kubernetes.NetCheck.Reached")
  public record Reached(
      @Describe(value = "The target.", example = "dns://api.shop.svc") @Bounds(max = "512")
          String target,
      @Describe(value = "It could be reached.", example = "true") boolean ok,
      @Describe(
              value = "It could not be asked, so it may well be reachable; `text` says why.",
              example = "false")
          boolean notAsked,
      @Describe(
              value = "Exit code of the program that asked; -1 if it did not end in time.",
              example = "0")
          long exitCode,
      @Describe(value = "The end of what it wrote, masked.", example = "200 0.012s")
          @Bounds(max = "512")
          String text) {}
}

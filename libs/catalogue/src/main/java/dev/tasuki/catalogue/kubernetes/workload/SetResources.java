package dev.tasuki.catalogue.kubernetes.workload;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.Variant;
import dev.tasuki.catalogue.kubernetes.Kind;
import dev.tasuki.catalogue.kubernetes.Times;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * {@code kubernetes.set-resources}: patches requests and limits of one container, in a workload's
 * template, so that it rolls, or in its running pods alone, where nothing restarts and the next
 * rollout forgets it.
 *
 * <p>It answers what was there before, which the runbook's own undo gives back.
 */
public final class SetResources {
  /** Approval fact: UID of the workload. */
  public static final String UID = "uid";

  /** Approval fact: requests and limits of the container now; in place, of each pod's. */
  public static final String RESOURCES = "resources";

  static final String QUANTITY = "(none|[0-9]{1,9}(\\.[0-9]{1,3})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?)?";

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("kubernetes.set-resources", Input.class, Output.class)
          .summary("Changes what a container of a workload requests and may use.")
          .onCluster()
          .risk(Risk.DISRUPTIVE)
          .repeat(Repeat.SAFE)
          .timing(Times.OF_TRIAL)
          .dryRun(Fidelity.FULL)
          .rbac("apps", "deployments", "get", "patch")
          .rbac("apps", "statefulsets", "get", "patch")
          .rbac("apps", "daemonsets", "get", "patch")
          .rbac("", "pods", "list")
          .rbac("", "pods/resize", "patch")
          .rbac("apps", "replicasets", "list")
          .rbac("apps", "controllerrevisions", "list")
          .rbac("", "pods/log", "get")
          .rbac("", "configmaps", "get")
          .approvalRestsOn(UID, RESOURCES)
          .manual(
              "kubectl set resources ${input.kind}/${input.name} --namespace=${input.namespace} --containers=${input.container} --requests=cpu=${input.cpuRequest},memory=${input.memoryRequest} --limits=cpu=${input.cpuLimit},memory=${input.memoryLimit}")
          .variants("kind", variants())
          .build();

  private SetResources() {}

  private static List<Variant> variants() {
    return Stream.of(Kind.DEPLOYMENT, Kind.STATEFUL_SET, Kind.DAEMON_SET)
        .map(kind ->
            Variant.when("kind", kind.word())
                .permissions(
                    Stream.concat(
                            Stream.of(
                                new Permission.Rbac(
                                    "apps", kind.resource(), List.of("get", "patch")),
                                new Permission.Rbac("", "pods/resize", List.of("patch"))),
                            Restart.toWatch(kind))
                        .toArray(Permission[]::new)))
        .toList();
  }

  public record Input(
      @SameAs(Scale.Input.class) String kind,
      @SameAs(Rollout.Input.class) String namespace,
      @SameAs(Rollout.Input.class) String name,
      @Describe(value = "Name of the container.", example = "api")
          @Targets
          @Bounds(pattern = Patterns.DNS_LABEL)
          String container,
      @Describe(
              value = "Memory it requests; `none` for nothing, empty: as it is.",
              example = "512Mi")
          @Preset("")
          @Bounds(pattern = QUANTITY)
          String memoryRequest,
      @Describe(value = "Memory it may use; `none` for nothing, empty: as it is.", example = "1Gi")
          @Preset("")
          @Bounds(pattern = QUANTITY)
          String memoryLimit,
      @Describe(
              value = "CPU it requests, in cores; `none` for nothing, empty: as it is.",
              example = "500m")
          @Preset("")
          @Bounds(pattern = QUANTITY)
          String cpuRequest,
      @Describe(
              value = "CPU it may use, in cores; `none` for nothing, empty: as it is.",
              example = "1")
          @Preset("")
          @Bounds(pattern = QUANTITY)
          String cpuLimit,
      @Describe(
              value =
                  "Change the running pods alone, in place, until the next rollout; else the template, and the workload rolls.",
              example = "true")
          @Preset("false")
          boolean inPlace,
      @Describe(
              value =
                  "Not in place: how long a fresh pod must stay Ready before serving pods are replaced; 0s for no trial.",
              example = "1m")
          @Preset("0s")
          @Bounds(min = "0s", max = "10m")
          Duration trial) {
    /** Creates an input without a canary test. */
    public Input(
        String kind,
        String namespace,
        String name,
        String container,
        String memoryRequest,
        String memoryLimit,
        String cpuRequest,
        String cpuLimit,
        boolean inPlace) {
      this(
          kind,
          namespace,
          name,
          container,
          memoryRequest,
          memoryLimit,
          cpuRequest,
          cpuLimit,
          inPlace,
          Duration.ZERO);
    }
  }

  @TypeName("kubernetes.SetResources.Output")
  public record Output(
      @Describe(value = "False if it had these already.", example = "true") boolean changed,
      @Describe(value = "The running pods were changed in place.", example = "false")
          boolean inPlace,
      @Describe(value = "What it requested before; `none` for nothing.", example = "256Mi")
          @Bounds(max = "32")
          String memoryRequestBefore,
      @Describe(value = "What it might use before; `none` for no limit.", example = "512Mi")
          @Bounds(max = "32")
          String memoryLimitBefore,
      @Describe(value = "What it requested before; `none` for nothing.", example = "500m")
          @Bounds(max = "32")
          String cpuRequestBefore,
      @Describe(value = "What it might use before; `none` for no limit.", example = "1")
          @Bounds(max = "32")
          String cpuLimitBefore,
      @SameAs(Rollout.Output.class) String uid,
      @Describe(
              value = "Its version before the change; in place it is not changed.",
              example = "184460")
          @Bounds(max = "64")
          String resourceVersionBefore,
      @SameAs(Rollout.Output.class) String resourceVersion) {}
}

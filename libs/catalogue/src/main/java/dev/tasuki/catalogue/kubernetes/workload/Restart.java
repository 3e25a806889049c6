package dev.tasuki.catalogue.kubernetes.workload;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.Variant;
import dev.tasuki.catalogue.kubernetes.Kind;
import dev.tasuki.catalogue.kubernetes.Times;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * {@code kubernetes.restart}: replaces the failing pods of a workload, and then, if asked for,
 * those that serve. {@code ROLLOUT_STOPPED} as soon as a fresh pod fails.
 *
 * <p>It can be repeated after a lost attempt: pods are deleted by UID, the heartbeat says which
 * pods are the old ones, and a Deployment's template is stamped with a value made of the step.
 */
public final class Restart {
  /** Approval fact: UID of the workload. */
  public static final String UID = "uid";

  /**
   * Approval fact: one entry if serving pods would be replaced, else none. Their number is no fact,
   * since an autoscaler or a crash changes it at any time.
   */
  public static final String AT_STAKE = "atStake";

  /** The annotation that saves a workload's original rollout settings during a canary test. */
  public static final String BEFORE_TRIAL = "tasuki.dev/before-trial";

  public static final Duration LONGEST_TRIAL = Duration.ofMinutes(10);

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("kubernetes.restart", Input.class, Output.class)
          .summary(
              "Replaces the pods of a workload, the failing ones first, and stops if a fresh pod fails.")
          .onCluster()
          .risk(Risk.DISRUPTIVE)
          .repeat(Repeat.SAFE)
          .timing(Times.OF_RESTART)
          .permissions(kinds().flatMap(Restart::permissions).distinct().toList())
          .approvalRestsOn(UID, AT_STAKE)
          .manual(
              "kubectl rollout restart ${input.kind}/${input.name} --namespace=${input.namespace}")
          .variants(
              "kind",
              kinds()
                  .map(kind ->
                      Variant.when("kind", kind.word())
                          .permissions(permissions(kind).toArray(Permission[]::new)))
                  .toList())
          .build();

  private Restart() {}

  private static Stream<Kind> kinds() {
    return Stream.of(Kind.DEPLOYMENT, Kind.STATEFUL_SET, Kind.DAEMON_SET);
  }

  private static Stream<Permission> permissions(Kind kind) {
    List<String> verbs = kind == Kind.DEPLOYMENT ? List.of("get", "patch") : List.of("get");
    return Stream.concat(
        Stream.of(
            new Permission.Rbac("apps", kind.resource(), verbs),
            new Permission.Rbac("", "pods", List.of("delete"))),
        toWatch(kind));
  }

  /** What it takes to watch fresh pods, and to say why one fails. */
  static Stream<Permission> toWatch(Kind kind) {
    String revisions = kind == Kind.DEPLOYMENT ? "replicasets" : "controllerrevisions";
    return Stream.of(
        new Permission.Rbac("apps", revisions, List.of("list")),
        new Permission.Rbac("", "pods", List.of("list")),
        new Permission.Rbac("", "pods/log", List.of("get")),
        new Permission.Rbac("", "configmaps", List.of("get")));
  }

  public record Input(
      @SameAs(Scale.Input.class) String kind,
      @SameAs(Rollout.Input.class) String namespace,
      @SameAs(Rollout.Input.class) String name,
      @Describe(
              value =
                  "Also replace the pods that serve, such as those that hold an old Secret; else only the failing ones.",
              example = "false")
          @Preset("true")
          boolean all,
      @Describe(
              value = "How long the first fresh pod must stay Ready before more pods are replaced.",
              example = "2m")
          @Preset("1m")
          @Bounds(min = "1s", max = "10m")
          Duration trial,
      @Describe(value = "How long a fresh pod may take to become Ready.", example = "5m")
          @Preset("10m")
          @Bounds(min = "5s", max = "1h")
          Duration within,
      @Describe(
              value =
                  "Accept that serving pods stop before a fresh one runs, even if none is left meanwhile.",
              example = "false")
          @Preset("false")
          boolean downtime) {}

  @TypeName("kubernetes.Restart.Output")
  public record Output(
      @Describe(value = "False if there was no pod to replace.", example = "true") boolean changed,
      @Describe(value = "The pods that it deleted; the first 100.", example = "[ api-7c9d8-x2x4z ]")
          @Bounds(max = "100")
          List<String> deleted,
      @Describe(value = "A rollout replaced the other pods of the Deployment.", example = "true")
          boolean rolledOut,
      @Describe(value = "Pods that serve now.", example = "3") long serving) {
    public Output {
      deleted = List.copyOf(deleted);
    }
  }
}

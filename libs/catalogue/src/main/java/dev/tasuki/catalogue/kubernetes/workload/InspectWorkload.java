package dev.tasuki.catalogue.kubernetes.workload;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.kubernetes.ManagedBy;
import java.time.Instant;
import java.util.List;

/**
 * {@code kubernetes.workload}: the workload behind what an alert names, with what is needed to
 * decide about it. A pod of no Deployment, StatefulSet or DaemonSet is answered as its own
 * workload.
 */
public final class InspectWorkload {
  /** Annotation of a pod template. Revisions with different values cannot replace each other. */
  public static final String SCHEMA_ANNOTATION = "tasuki.dev/schema-version";

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("kubernetes.workload", Input.class, Output.class)
          .summary(
              "Finds a workload, and says why its pods fail, what its last release changed and who manages it.")
          .onCluster()
          .rbac("", "pods", "get", "list")
          .rbac("", "events", "list")
          .rbac("apps", "deployments", "get", "list")
          .rbac("apps", "statefulsets", "get", "list")
          .rbac("apps", "daemonsets", "get", "list")
          .rbac("apps", "replicasets", "get", "list")
          .rbac("apps", "controllerrevisions", "list")
          .rbac("policy", "poddisruptionbudgets", "list")
          .manual("kubectl describe ${input.of} --namespace=${input.namespace}")
          .build();

  private InspectWorkload() {}

  public record Input(
      @Describe(
              value = "Namespace of the workload; may be left out for a node or an Application.",
              example = "shop")
          @Preset("")
          @Bounds(pattern = Patterns.NAMESPACE_OR_NONE)
          String namespace,
      @Describe(
              value =
                  "Kind and name. `Pod/NAME` means the pod's workload, `Node/NAME` that of the newest pod evicted there, `Application/NAME` one of that Argo CD Application, preferably one that has not rolled out.",
              example = "Deployment/api")
          @Bounds(
              pattern = "(Deployment|StatefulSet|DaemonSet|Pod|Node|Application)/" + Patterns.NAME)
          String of,
      @Describe(value = "The revision to compare with; 0 for the release before.", example = "0")
          @Preset("0")
          @Bounds(max = "1000000")
          long toRevision) {}

  @TypeName("kubernetes.InspectWorkload.Output")
  public record Output(
      @Describe(value = "Its namespace.", example = "shop") @Bounds(max = "63") String namespace,
      @Describe(
              value =
                  "Its kind and name; those of the pod if that belongs to no Deployment, StatefulSet or DaemonSet.",
              example = "Deployment/api")
          @Bounds(max = "320")
          String workload,
      @Describe(value = "Selects its pods; empty for a single pod.", example = "app=api")
          @Bounds(max = "4000")
          String selector,
      @Describe(value = "Its controller has seen its last change.", example = "true")
          boolean observed,
      @Describe(
              value = "It has rolled out: all pods are of the present template and available.",
              example = "false")
          boolean done,
      @Describe(
              value =
                  "A new template replaces its pods: it is not paused, `OnDelete` or a single pod.",
              example = "true")
          boolean rolls,
      @Describe(value = "Pods that it wants.", example = "3") long desired,
      @Describe(value = "Pods that are available.", example = "3") long available,
      @Describe(
              value = "The fewest available pods during a rollout, by its strategy.",
              example = "3")
          long kept,
      @Describe(
              value =
                  "Pods that its disruption budget asks for; without one 75 %, and at least one.",
              example = "2")
          long needed,
      @Describe(value = "Pods that are not Ready.", example = "1") long failing,
      @Describe(value = "Ready pods of earlier revisions.", example = "3") long olderReady,
      @Describe(value = "Pods of earlier revisions that are not Ready.", example = "0")
          long olderFailing,
      @Describe(value = "Evicted pods that are still listed.", example = "0") long evicted,
      @Describe(
              value =
                  "The node of all failing pods, if they are several, none is Ready there and some are Ready elsewhere; else empty.",
              example = "n1")
          @Bounds(max = "253")
          String onlyNode,
      @Describe(
              value = "When a container last ended and was restarted; the epoch if none was.",
              example = "2026-11-22T08:01:30Z")
          Instant lastRestart,
      @Describe(
              value =
                  "Failing pods of an earlier revision that a StatefulSet waits for and does not replace.",
              example = "[ { name: db-2, uid: 0b7a4f9e } ]")
          @Bounds(max = "20")
          List<Blocking> blocking,
      @Describe(
              value =
                  "The worst pod: one that fails, else the one that was restarted or evicted last.",
              example = "{ pod: api-7c9d8-x2x4z, exitCode: 137 }")
          Symptom fault,
      @Describe(
              value = "Its present release and the one before. A restart is no release.",
              example = "{ revision: 41, previous: 40 }")
          Release release,
      @Describe(value = "What would take a change back.", example = "{ tool: argocd, name: shop }")
          ManagedBy managedBy) {
    public Output {
      blocking = List.copyOf(blocking);
    }
  }

  /** A pod that holds up a rollout. */
  @TypeName("kubernetes.InspectWorkload.Blocking")
  public record Blocking(
      @Describe(value = "Its name.", example = "db-2") @Bounds(max = "253") String name,
      @Describe(value = "Its UID.", example = "0b7a4f9e") @Bounds(max = "64") String uid) {}

  /** What is wrong with one container. */
  @TypeName("kubernetes.InspectWorkload.Symptom")
  public record Symptom(
      @Describe(value = "Name of the pod; empty if there is none.", example = "api-7c9d8-x2x4z")
          @Bounds(max = "253")
          String pod,
      @Describe(value = "Its node.", example = "n1") @Bounds(max = "253") String node,
      @Describe(value = "Name of the container.", example = "api") @Bounds(max = "63")
          String container,
      @Describe(value = "It is an init container.", example = "false") boolean init,
      @Describe(
              value = "Why it waits, or else the pod's reason or phase.",
              example = "CrashLoopBackOff")
          @Bounds(max = "128")
          String status,
      @Describe(value = "What Kubernetes says of that, masked.", example = "back-off 5m0s")
          @Bounds(max = "512")
          String message,
      @Describe(value = "Why it ended last; empty if it never did.", example = "OOMKilled")
          @Bounds(max = "128")
          String ended,
      @Describe(value = "Its exit code then.", example = "137") long exitCode,
      @Describe(value = "How often it was restarted.", example = "6") long restarts,
      @Describe(value = "Memory that it requests; 0 for none.", example = "134217728")
          long memoryRequestBytes,
      @Describe(value = "Memory that it may use; 0 for no limit.", example = "268435456")
          long memoryLimitBytes) {}

  /** The present template, compared with an earlier one. */
  @TypeName("kubernetes.InspectWorkload.Release")
  public record Release(
      @Describe(value = "The present revision.", example = "41") long revision,
      @Describe(value = "When its template was first rolled out.", example = "2026-11-22T08:00:00Z")
          Instant at,
      @Describe(
              value =
                  "The last revision that worked, to go back to; 0 if it is not kept, or if the last change was itself a rollback.",
              example = "40")
          long previous,
      @Describe(
              value = "Later revisions that are passed over, since their pods did not serve.",
              example = "[ 39 ]")
          @Bounds(max = "20")
          List<Long> passedOver,
      @Describe(value = "The images of that revision.", example = "[ registry.example/api:1.7 ]")
          @Bounds(max = "50")
          List<String> previousImages,
      @Describe(
              value = "What changed since then, without values of the environment.",
              example = "[ spec.containers.api.env differs ]")
          @Bounds(max = "10")
          List<String> differences,
      @Describe(
              value = "The two templates differ in the annotation `tasuki.dev/schema-version`.",
              example = "false")
          boolean forwardOnly) {
    public Release {
      passedOver = List.copyOf(passedOver);
      previousImages = List.copyOf(previousImages);
      differences = List.copyOf(differences);
    }
  }
}

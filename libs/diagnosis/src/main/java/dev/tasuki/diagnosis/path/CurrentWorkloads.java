package dev.tasuki.diagnosis.path;

import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.CustomResource;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Tells the workloads that matter now from the Jobs and single pods that are history. */
record CurrentWorkloads(Cluster cluster, List<Workload> all, WorkloadControllers controllers) {
  /** These replace their failed pods, and are judged as a whole. */
  private static final Pattern REPLACING =
      Pattern.compile("(ReplicaSet|ReplicationController|StatefulSet|DaemonSet|Job)/.*");

  /** Argo Workflows, Tekton, Spark and Airflow give these to every run of the same task. */
  private static final List<String> TASK_LABELS =
      List.of(
          "workflows.argoproj.io/cron-workflow",
          "tekton.dev/pipeline",
          "tekton.dev/pipelineTask",
          "tekton.dev/task",
          "sparkoperator.k8s.io/scheduled-app-name",
          "dag_id",
          "task_id");

  List<Workload> in(String namespace) {
    return all.stream().filter(one -> one.namespace().equals(namespace) && isCurrent(one)).toList();
  }

  private boolean isCurrent(Workload workload) {
    if (!workload.live().isEmpty()) {
      return true;
    }
    if (workload.isJob()) {
      return all.stream().noneMatch(later -> follows(later.resource(), workload.resource()));
    }
    return !workload.resource().is("Pod") || isAnOpenFailure(workload);
  }

  private static boolean follows(ApiObject later, ApiObject job) {
    return !job.owner().isEmpty()
        && later.owner().equals(job.owner())
        && later.created().isAfter(job.created());
  }

  private boolean isAnOpenFailure(Workload single) {
    Pod pod = single.pods().getFirst();
    ApiObject object = pod.resource();
    if (!pod.failed()
        || object.deleted().isPresent()
        || REPLACING.matcher(object.owner()).matches()) {
      return false;
    }
    Instant ended = pod.ended();
    boolean wasAShell = object.owner().isEmpty() && pod.worst().spec().path("stdin").asBoolean();
    return ended.plus(cluster.snapshot().asked().recent()).isAfter(cluster.snapshot().at())
        && !wasAShell
        && !ownerHasCoped(object)
        && all.stream().noneMatch(later -> repeats(later, single, ended));
  }

  /** A pod that owns pods, as a Spark driver does, fails itself if it cannot do without one. */
  private boolean ownerHasCoped(ApiObject pod) {
    if (pod.owner().startsWith("Pod/")) {
      return cluster
          .find(pod.namespace(), pod.owner())
          .filter(owner -> !new Pod(owner).failed())
          .isPresent();
    }
    return controllers.owning(pod).stream().anyMatch(CustomResource::hasEndedAsWanted);
  }

  /** Whether a pod is a retry of the failed one, its replacement, or a later run of its task. */
  private static boolean repeats(Workload later, Workload failed, Instant ended) {
    ApiObject next = later.resource();
    ApiObject pod = failed.resource();
    if (!next.is("Pod")
        || !next.namespace().equals(pod.namespace())
        || next.created().isBefore(ended)
        || !next.created().isAfter(pod.created())
        || !later.programs().equals(failed.programs())) {
      return false;
    }
    if (!pod.owner().isEmpty() && next.owner().equals(pod.owner())) {
      return later.agreesWith(failed, "name", "command", "args");
    }
    return task(next).equals(task(pod));
  }

  /** Without labels, the runs of a task differ in the generated ends of their names. */
  private static List<String> task(ApiObject pod) {
    Map<String, String> labels = pod.labels();
    if (TASK_LABELS.stream().anyMatch(labels::containsKey)) {
      return TASK_LABELS.stream().map(label -> labels.getOrDefault(label, "")).toList();
    }
    String run = pod.owner().isEmpty() ? pod.id() : pod.owner();
    return List.of(run.replaceFirst("-([0-9]+|[b-df-hj-np-tv-z0-9]{5})$", ""));
  }
}

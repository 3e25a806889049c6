package dev.tasuki.activities.kubernetes.workload;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.kubernetes.view.Tree;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Records the pods and progress of a restart in each heartbeat, so that a retry does not replace
 * the new pods again.
 */
final class RestartLedger {
  private static final int NAMED = 100;

  private final Attempt attempt;
  private final Map<String, Object> noted;

  RestartLedger(Attempt attempt, WorkloadPods pods) {
    this.attempt = attempt;
    String uid = pods.workload().getMetadata().getUid();
    this.noted = new TreeMap<>(attempt.lastProgress());
    if (resumes(attempt, uid)) {
      return;
    }
    Instant newest =
        pods.all().stream()
            .map(PodHealth::created)
            .max(Comparator.naturalOrder())
            .orElse(Instant.EPOCH);
    noted.clear();
    noted.put("uid", uid);
    noted.put("token", attempt.call().token());
    noted.put("pods", pods.live().size());
    noted.put("newest", newest.getEpochSecond());
    // Kubernetes keeps times to the second.
    noted.put(
        "ofThatSecond",
        pods.all().stream()
            .filter(pod -> PodHealth.created(pod).equals(newest))
            .map(pod -> pod.getMetadata().getUid())
            .toList());
    Map<String, Object> template = Workloads.template(pods.workload());
    noted.put("stamp", RestartRun.stamp(template));
  }

  /** Whether a lost attempt has begun it. A user's retry has another token, and begins anew. */
  static boolean resumes(Attempt attempt, String uid) {
    Map<String, Object> noted = attempt.lastProgress();
    return uid.equals(noted.get("uid")) && attempt.call().token().equals(noted.get("token"));
  }

  /** Whether it was there when the restart began. */
  boolean old(Pod pod) {
    return PodHealth.created(pod).getEpochSecond() < Tree.number(noted, "newest")
        || Tree.texts(noted, "ofThatSecond").contains(pod.getMetadata().getUid());
  }

  /** How many pods there were then. */
  long pods() {
    return Tree.number(noted, "pods");
  }

  /** What the template said then about its last restart; empty for nothing. */
  String stamp() {
    return Tree.text(noted, "stamp");
  }

  /** The first hundred. */
  List<String> deleted() {
    return Tree.texts(noted, "deleted");
  }

  /** Whether the pod whose deletion was noted last is still there, untouched. */
  boolean notSent(WorkloadPods pods) {
    String uid = Tree.text(noted, "asked");
    return pods.live().stream().anyMatch(pod -> pod.getMetadata().getUid().equals(uid));
  }

  /** Noted before it is sent. */
  void deleting(Pod pod) {
    List<String> names = new ArrayList<>(deleted());
    String name = pod.getMetadata().getName();
    if (names.size() < NAMED && !names.contains(name)) {
      names.add(name);
    }
    noted.put("deleted", names);
    noted.put("asked", pod.getMetadata().getUid());
    save();
  }

  /** Whether the canary test failed, so the template is being rolled back. */
  boolean takenBack() {
    return Tree.yes(noted, "takenBack");
  }

  void takingBack() {
    noted.put("takenBack", true);
    save();
  }

  void save() {
    attempt.progress(new TreeMap<>(noted));
  }
}

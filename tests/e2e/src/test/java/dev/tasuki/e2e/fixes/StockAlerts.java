package dev.tasuki.e2e.fixes;

import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Container;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The workload alerts of kube-prometheus, and the usual one for OOM kills, that fire if the state
 * of a snapshot lasts.
 */
final class StockAlerts {
  private final List<SortedMap<String, String>> firing = new ArrayList<>();

  private StockAlerts() {}

  /** Returns the labels of each alert. */
  static List<SortedMap<String, String>> of(Snapshot snapshot) {
    StockAlerts alerts = new StockAlerts();
    snapshot.objects().stream()
        .filter(one -> one.namespace().equals(snapshot.asked().namespace()))
        .forEach(alerts::check);
    return alerts.firing;
  }

  private void check(ApiObject object) {
    if (object.is("Pod") && object.deleted().isEmpty()) {
      check(new Pod(object));
    }
    if (object.is("Deployment") && object.number("/status/unavailableReplicas") > 0) {
      boolean lacksPods =
          object.number("/status/availableReplicas") < object.number("/spec/replicas");
      fire(
          lacksPods ? "KubeDeploymentReplicasMismatch" : "KubeDeploymentRolloutStuck",
          "deployment",
          object);
    }
    if (object.is("Job") && object.number("/status/succeeded") == 0) {
      fire(
          object.number("/status/active") > 0 ? "KubeJobNotCompleted" : "KubeJobFailed",
          "job_name",
          object);
    }
    if (object.is("ResourceQuota") && object.at("/status/used").equals(object.at("/status/hard"))) {
      fire("KubeQuotaFullyUsed", "resourcequota", object);
    }
  }

  private void check(Pod pod) {
    if (!pod.ready() && !pod.workload().startsWith("Job/")) {
      fire("KubePodNotReady", "pod", pod.resource());
    }
    for (Container container : pod.containers()) {
      if (container.restarts() > 0) {
        fire("KubePodCrashLooping", "pod", pod.resource());
      } else if (!container.waiting().isEmpty()) {
        fire("KubeContainerWaiting", "pod", pod.resource());
        firing.getLast().put("reason", container.waiting());
      }
      if (container.outOfMemory()) {
        fire("KubernetesContainerOomKiller", "pod", pod.resource());
      }
    }
  }

  private void fire(String name, String label, ApiObject object) {
    firing.add(
        new TreeMap<>(
            Map.of("alertname", name, "namespace", object.namespace(), label, object.name())));
  }
}

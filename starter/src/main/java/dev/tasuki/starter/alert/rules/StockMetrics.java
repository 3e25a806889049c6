package dev.tasuki.starter.alert.rules;

import com.google.common.base.Splitter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The labels that metrics have when kube-prometheus-stack scrapes them with its defaults. */
final class StockMetrics {
  /** The labels that identify objects. A metric has them only if its entry lists them. */
  private static final Set<String> OF_OBJECTS =
      Set.of(
          "cluster",
          "namespace",
          "pod",
          "node",
          "service",
          "deployment",
          "statefulset",
          "daemonset",
          "job_name",
          "cronjob",
          "persistentvolumeclaim",
          "horizontalpodautoscaler");

  /**
   * Metrics and their labels. A label without a value gets a made-up one.
   *
   * @param names matches the names of the metrics; of a target also its job
   */
  private record Family(String names, String labels) {
    Map<String, String> values() {
      Map<String, String> values = new TreeMap<>();
      for (String label : Splitter.on(',').split(labels)) {
        String[] pair = label.split("=", 2);
        values.put(pair[0], pair.length == 2 ? pair[1] : SamplePost.valueOf(label));
      }
      return values;
    }
  }

  private static final List<Family> TARGETS =
      List.of(
          new Family(
              "kube_.*|kube-state-metrics",
              "job=kube-state-metrics,namespace=monitoring,service=kube-state-metrics,pod=kube-state-metrics-0,instance=10.0.9.9:8080"),
          new Family(
              "node_[^:]*|node-exporter",
              "job=node-exporter,namespace=monitoring,service=node-exporter,pod=node-exporter-0,instance=10.0.1.17:9100"),
          new Family(
              "kubelet.*|container_.*",
              "job=kubelet,namespace=kube-system,service=kubelet,node,instance=10.0.1.17:10250"),
          new Family(
              "apiserver.*|aggregator_.*|kubernetes_build_info",
              "job=apiserver,namespace=default,service=kubernetes,instance=10.0.0.1:443"),
          new Family(
              "awscni_.*",
              "job=aws-node,namespace=kube-system,pod=aws-node-0,instance=10.0.1.17:61678"),
          new Family(
              "coredns_.*",
              "job=coredns,namespace=kube-system,service=coredns,pod=coredns-0,instance=10.0.9.9:9153"),
          new Family(
              "istio_.*|response_(total|latency.*)", "job,namespace,pod,instance=10.0.9.9:15090"),
          new Family(
              "argocd_.*",
              "job=argocd-metrics,namespace=argocd,service=argocd-metrics,pod=argocd-0"),
          new Family(
              "certmanager_.*",
              "job=cert-manager,namespace=cert-manager,service=cert-manager,pod=cert-manager-0"));

  private static final List<Family> OWN =
      List.of(
          new Family("kube_pod_(info|container_resource_.*)", "namespace,pod,node"),
          new Family("kube_pod_.*|container_.*", "namespace,pod,container"),
          new Family("kube_job_.*", "namespace,job_name"),
          new Family("kube_node_.*", "node"),
          new Family("kube_persistentvolume_.*", "persistentvolume"),
          new Family("kube_namespace_.*", "namespace"),
          new Family("kubelet_volume_stats_.*", "namespace,persistentvolumeclaim"),
          new Family(
              "istio_.*",
              "destination_service_name,destination_service_namespace,destination_workload,destination_workload_namespace"),
          new Family("response_(total|latency.*)", "deployment"),
          new Family("argocd_app_(info|sync_total)", "name,dest_namespace"),
          new Family("certmanager_certificate_.*", "name,exported_namespace"));

  private static final Family APPLICATION =
      new Family("", "job,namespace,service,pod,instance=10.0.9.9:8080");

  private StockMetrics() {}

  /**
   * A metric that is not known is taken to be an application's, with any label that a rule names.
   */
  static RuleSeries of(String metric, String job) {
    Optional<Family> target = find(TARGETS, metric).or(() -> find(TARGETS, job));
    if (target.isEmpty()) {
      return new RuleSeries(
          APPLICATION.values(), label -> !label.equals("cluster"), List.of(metric));
    }
    Map<String, String> labels = target.get().values();
    find(OWN, metric).or(() -> ofKind(metric)).ifPresent(own -> labels.putAll(own.values()));
    return new RuleSeries(labels, label -> !OF_OBJECTS.contains(label), List.of());
  }

  /** kube-state-metrics names an object by a label that is called like its kind. */
  private static Optional<Family> ofKind(String metric) {
    return metric.matches("kube_(?!state_)[a-z]+(_.*)?")
        ? Optional.of(new Family("", "namespace," + metric.split("_", -1)[1]))
        : Optional.empty();
  }

  private static Optional<Family> find(List<Family> families, String name) {
    return families.stream().filter(family -> name.matches(family.names())).findFirst();
  }
}

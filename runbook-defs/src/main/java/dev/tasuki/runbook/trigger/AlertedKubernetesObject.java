package dev.tasuki.runbook.trigger;

import dev.tasuki.runbook.trigger.AlertFailure.About;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/** Reads from the labels of an alert what in a cluster it is about. */
final class AlertedKubernetesObject {
  private static final List<String> KINDS =
      List.of("Deployment", "StatefulSet", "DaemonSet", "Job", "CronJob", "Ingress");
  private static final Pattern OF_A_NODE =
      Pattern.compile("(kube)?node(?!js|pool|group)|host|kubelet");
  private static final Pattern OF_THE_PLATFORM =
      Pattern.compile("kube|etcd|istio|linkerd|cilium|calico|certmanager|argocd|keda");
  private static final Pattern ADDRESS_OR_ID = Pattern.compile("[0-9.]+|.*:.*|i-[0-9a-f]+");

  private final ObjectLabels labels;
  private final String name;
  private final boolean scraped;
  private final Optional<AlertFailure> failure;
  private final BiConsumer<String, String> field;

  /**
   * Nothing is read yet.
   *
   * @param field takes the name and value of each field; an empty value is none
   */
  AlertedKubernetesObject(
      String source,
      Map<String, String> given,
      Optional<AlertFailure> failure,
      BiConsumer<String, String> field) {
    this.labels = new ObjectLabels(source, given);
    this.name = AlertFailure.plainName(given);
    this.scraped = source.equals("alertmanager") || source.equals("grafana");
    this.failure = failure;
    this.field = field;
  }

  /** Gives the fields, and returns the kind of object; empty if the labels name none. */
  String read() {
    field.accept("nodepool", labels.first("nodepool", "nodegroup"));
    Optional<About> about = failure.map(AlertFailure::about);
    String kind =
        switch (about.orElse(About.WORKLOAD)) {
          case MONITORING -> "monitoring";
          case CLUSTER -> "cluster";
          case AWS -> "";
          case NODE -> node() ? "node" : "";
          case APPLICATION -> named("application", "destnamespace");
          case CERTIFICATE -> named("certificate", "exportednamespace", "namespace");
          case POD, WORKLOAD -> inNamespaceOrNode();
        };
    boolean ofCluster =
        about
            .map(one -> one != About.AWS)
            .orElse(scraped && OF_THE_PLATFORM.matcher(name).lookingAt());
    return kind.isEmpty() && ofCluster ? "cluster" : kind;
  }

  private String named(String what, String... namespaces) {
    String own = labels.first(what, "name");
    field.accept(what, own);
    field.accept("namespace", labels.first(namespaces));
    return own.isEmpty() ? "" : what;
  }

  private String inNamespaceOrNode() {
    String pod = pod();
    String owner = owner();
    String claim = labels.first("persistentvolumeclaim", "exportedpersistentvolumeclaim");
    String autoscaler = labels.first("horizontalpodautoscaler", "kubehpa", "hpa");
    String budget = labels.first("poddisruptionbudget", "kubepdb");
    String named = owner + pod + claim + autoscaler + budget + labels.first("resourcequota");
    boolean namedAsNode = scraped && OF_A_NODE.matcher(name).lookingAt();
    boolean namesWorkload = !owner.isEmpty() && !owner.startsWith("Ingress/");
    String url = failure.isEmpty() && !namesWorkload ? ProbeTarget.of(labels, scraped) : "";
    if (failure.isEmpty()
        && !url.contains("://")
        && named.isEmpty()
        && (namedAsNode || labels.reportedByNode() || namespace(false).isEmpty())
        && (namedAsNode || labels.reportedByNode() || !nodeLabel().isEmpty())
        && node()) {
      return "node";
    }
    field.accept("url", url);
    // A probe has the labels of its target, unless it was scraped through the exporter's Service.
    boolean ofProbed = !url.isEmpty() && !labels.nameTheExporter();
    String namespace =
        namespace(ofProbed || !named.isEmpty() || is("target-down") || is("quota-full"));
    String destination =
        labels.first(
            "destinationservicename",
            "destinationcanonicalservice",
            "kubeservice",
            "exportedservice");
    boolean mesh = failure.filter(one -> one.word().startsWith("mesh-")).isPresent();
    String service = firstOf(destination, mesh ? labels.first("workload") : service());
    String workload =
        failure.filter(one -> one.about() == About.POD).isPresent() && !pod.isEmpty()
            ? "Pod/" + pod
            : firstOf(
                mesh ? prefixed("Service/", service) : "",
                owner,
                prefixed("Service/", service),
                prefixed("Pod/", pod));
    field.accept("namespace", namespace);
    field.accept("workload", workload);
    field.accept("pod", pod);
    field.accept("job", owner.startsWith("Job/") ? owner.substring("Job/".length()) : "");
    field.accept("claim", claim);
    field.accept("autoscaler", autoscaler);
    field.accept("budget", budget);
    // In a mesh, a Service is taken to have the name of its workload.
    field.accept("service", mesh ? firstOf(service, owner.replaceFirst(".*/", "")) : "");
    field.accept("node", nodeLabel());
    if (namespace.isEmpty()) {
      return "";
    }
    return !workload.isEmpty() ? "workload" : claim.isEmpty() ? "namespace" : "claim";
  }

  private String namespace(boolean objectIsNamed) {
    String sure =
        labels.first(
            "destinationservicenamespace",
            "destinationworkloadnamespace",
            "exportednamespace",
            "kubenamespace",
            "k8snamespacename",
            "kubernetesnamespace");
    return sure.isEmpty() && (objectIsNamed || !labels.namespaceIsTheExporters())
        ? labels.first("namespace")
        : sure;
  }

  private String pod() {
    // An exporter can crash too. Then its own pod is the object.
    boolean aboutPod = failure.filter(one -> one.about() == About.POD).isPresent();
    String scrapedPod =
        !labels.first("exportednamespace").isEmpty()
            ? ""
            : aboutPod ? labels.first("pod") : labels.own("pod");
    return firstOf(
        labels.first("exportedpod", "podname", "fullpodname", "k8spodname", "kubernetespodname"),
        scrapedPod);
  }

  private String owner() {
    for (String kind : KINDS) {
      String key = AlertFailure.plain(kind);
      // "job" is the scrape job of Prometheus.
      String owner =
          labels.first(key.equals("job") ? "jobname" : key, "kube" + key, "k8s" + key + "name");
      if (!owner.isEmpty()) {
        return kind + "/" + owner;
      }
    }
    String type = AlertFailure.plain(labels.first("workloadtype", "workloadkind"));
    String workload = labels.first("workload", "destinationworkload");
    if (!workload.isEmpty() && !type.startsWith("pod")) {
      return KINDS.stream()
              .filter(kind -> type.startsWith(AlertFailure.plain(kind)))
              .findFirst()
              .orElse("Deployment")
          + "/"
          + workload;
    }
    return prefixed(
        "Deployment/",
        labels.first("replicaset", "kubereplicaset").replaceFirst("-[a-z0-9]+$", ""));
  }

  /** Only Prometheus and Container Insights mean a Service of Kubernetes by this label. */
  private String service() {
    if (is("target-down")) {
      return labels.first("service");
    }
    boolean ofObject =
        (scraped || !labels.first("clustername").isEmpty())
            && !labels.reportedByExporter()
            && labels.first("exportednamespace").isEmpty()
            && !(labels.first("service").endsWith("-metrics") && !labels.own("pod").isEmpty());
    return ofObject ? labels.first("service") : "";
  }

  private boolean node() {
    String instance =
        labels.reportedByStateMetrics()
            ? ""
            : labels.first("instance").replaceFirst("^\\[(.*)](:\\d+)?$|^([^:]*):\\d+$", "$1$3");
    String other = firstOf(labels.first("instanceid"), instance, labels.first("host"));
    field.accept("node", firstOf(nodeLabel(), other));
    field.accept(
        "nodeName",
        firstOf(nodeLabel(), ADDRESS_OR_ID.matcher(instance).matches() ? "" : instance));
    return !firstOf(nodeLabel(), other).isEmpty();
  }

  private String nodeLabel() {
    return labels.first(
        "exportednode", "node", "nodename", "kubenode", "k8snodename", "kubernetesnode");
  }

  private boolean is(String word) {
    return failure.filter(one -> one.word().equals(word)).isPresent();
  }

  private static String prefixed(String kind, String name) {
    return name.isEmpty() ? "" : kind + name;
  }

  static String firstOf(String... values) {
    for (String value : values) {
      if (!value.isEmpty()) {
        return value;
      }
    }
    return "";
  }
}

package dev.tasuki.catalogue.kubernetes.diagnosis;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.ContractBuilder;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;

/** {@code kubernetes.diagnose}: at most three causes of a failure, each with a proposed fix. */
public final class Diagnose {
  public static final ActionContract<Input, Output> CONTRACT =
      gathering(ActionContract.read("kubernetes.diagnose", Input.class, Output.class))
          .summary(
              "Follows a failure through pods, Services, configuration, logs and metrics, names its cause and proposes a fix.")
          .manual("kubectl get pods,services,endpointslices,events --namespace=${input.namespace}")
          .build();

  private Diagnose() {}

  /** With the rights that it takes to gather a snapshot. */
  static <I extends Record, O> ContractBuilder<I, O> gathering(ContractBuilder<I, O> action) {
    return action
        .onCluster()
        .rbac("", "configmaps", "get", "list")
        .rbac("", "events", "list")
        .rbac("", "limitranges", "list")
        .rbac("", "namespaces", "get")
        .rbac("", "nodes", "get", "list")
        .rbac("", "persistentvolumeclaims", "list")
        .rbac("", "persistentvolumes", "get", "list")
        .rbac("", "pods", "list")
        .rbac("", "pods/log", "get")
        .rbac("", "resourcequotas", "list")
        .rbac("", "services", "get", "list")
        .rbac("admissionregistration.k8s.io", "mutatingwebhookconfigurations", "list")
        .rbac("admissionregistration.k8s.io", "validatingwebhookconfigurations", "list")
        .rbac("apps", "controllerrevisions", "list")
        .rbac("apps", "daemonsets", "list")
        .rbac("apps", "deployments", "get", "list")
        .rbac("apps", "replicasets", "list")
        .rbac("apps", "statefulsets", "list")
        .rbac("autoscaling", "horizontalpodautoscalers", "list")
        .rbac("batch", "jobs", "list")
        .rbac("batch", "cronjobs", "list")
        .rbac("discovery.k8s.io", "endpointslices", "list")
        .rbac("gateway.networking.k8s.io", "gatewayclasses", "list")
        .rbac("gateway.networking.k8s.io", "gateways", "list")
        .rbac("gateway.networking.k8s.io", "httproutes", "list")
        .rbac("metrics.k8s.io", "pods", "list")
        .rbac("networking.istio.io", "virtualservices", "list")
        .rbac("networking.k8s.io", "ingressclasses", "list")
        .rbac("networking.k8s.io", "ingresses", "list")
        .rbac("networking.k8s.io", "networkpolicies", "list")
        .rbac("policy", "poddisruptionbudgets", "list")
        .rbac("rbac.authorization.k8s.io", "rolebindings", "list")
        .rbac("rbac.authorization.k8s.io", "roles", "list")
        .rbac("storage.k8s.io", "storageclasses", "list");
  }

  public record Input(
      @Describe(value = "Its namespace.", example = "shop")
          @Bounds(pattern = "[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?")
          String namespace,
      @Describe(
              value =
                  "Kind and name of what fails; empty for the whole namespace. `Pod/NAME` means the pod's workload, even if the pod is gone.",
              example = "Service/frontend")
          @Preset("")
          @Bounds(
              pattern =
                  "((Deployment|StatefulSet|DaemonSet|Pod|Job|CronJob|Service|Ingress|PodDisruptionBudget)/"
                      + Patterns.NAME
                      + ")?")
          String of,
      @Describe(
              value = "A change within this time is a suspect if other evidence points at it.",
              example = "2h")
          @Preset("2h")
          @Bounds(min = "1m", max = "30d")
          Duration recent) {}

  @TypeName("kubernetes.Diagnose.Output")
  public record Output(
      @Describe(
              value = "The workload behind `of`; empty if there is none, or several.",
              example = "Deployment/frontend")
          @Bounds(max = "320")
          String workload,
      @Describe(value = "Pods that it wants.", example = "3") long desired,
      @Describe(value = "Pods that are available.", example = "2") long available,
      @Describe(
              value =
                  "The likeliest first. Never empty while that workload lacks pods, unless they are within their start-up time. An empty list does not prove health.",
              example = "[ { kind: service-selector, object: Service/api } ]")
          @Bounds(max = "3")
          List<Cause> causes,
      @Describe(
              value = "The causes with their evidence and fixes, to be shown as it is.",
              example = "{ en: Service/api selects no pod. }")
          @BothLanguages
          Text finding,
      @Describe(
              value =
                  "What was ruled out, what changed and what was checked, to be shown as it is.",
              example = "{ en: Checked 3 workloads. }")
          @BothLanguages
          Text details,
      @Describe(
              value = "Recent changes of the objects on the path, the latest first.",
              example = "[ { object: Service/api, field: spec.selector } ]")
          @Bounds(max = "20")
          List<Change> changes,
      @Describe(value = "The workloads and Services on the path.", example = "[ shop/Service/api ]")
          @Bounds(max = "50")
          List<String> checked,
      @Describe(
              value = "What could not be read. Rules that need it did not judge.",
              example = "[ { what: shop/Role } ]")
          @Bounds(max = "20")
          List<Unread> unread,
      @Describe(
              value =
                  "The AWS resources on the path, for `aws.diagnose`; first those that errors point at.",
              example = "[ { type: rds, id: orders } ]")
          @Bounds(max = "10")
          List<AwsResource> aws,
      @Describe(value = "How many more causes were found than `causes` has.", example = "2")
          long moreCauses,
      @Describe(value = "The objects of the first of those.", example = "[ Deployment/cart ]")
          @Bounds(max = "20")
          List<String> moreObjects,
      @Describe(
              value =
                  "Access logs or metrics show requests that fail or are slow, or a workload on the path has no pod available.",
              example = "true")
          boolean harmed,
      @Describe(
              value = "What fails for users and since when, or that no failed request was seen.",
              example = "{ en: POST /cart has answered 500 for 3m. }")
          @BothLanguages
          Text harm,
      @Describe(
              value = "What no rule explains, the likeliest first.",
              example = "[ { object: Deployment/api } ]")
          @Bounds(max = "8")
          List<Lead> leads,
      @Describe(
              value = "The series that the harm and the causes rest on.",
              example = "[ { signal: latency, object: Deployment/api } ]")
          @Bounds(max = "4")
          List<KeptSeries> series,
      @Describe(
              value = "The signals for which no series was found.",
              example = "[ latency, retransmits ]")
          @Bounds(max = "20")
          List<String> missingSignals,
      @Describe(
              value = "Metrics and kinds of custom resources that could not be read.",
              example = "[ { what: shop/metrics } ]")
          @Bounds(max = "10")
          List<Unread> unchecked,
      @Describe(
              value =
                  "The way of requests from their entry to the object of the first related cause.",
              example = "[ Deployment/web, Deployment/api ]")
          @Bounds(max = "8")
          List<String> route,
      @Describe(
              value =
                  "The one offer to show for the related causes; pass it to `offer` of a `finish`.",
              example = "{ runbook: gitops-fix }")
          Offer offer,
      @Describe(
              value =
                  "What was diagnosed exists and was read, and shows neither a related cause nor harm.",
              example = "false")
          boolean clear,
      @Describe(
              value =
                  "No runbook fixes a related cause, and a database lock would explain them all.",
              example = "false")
          boolean mayBeLock) {
    public Output {
      route = List.copyOf(route);
      series = List.copyOf(series);
      missingSignals = List.copyOf(missingSignals);
      unchecked = List.copyOf(unchecked);
      causes = List.copyOf(causes);
      changes = List.copyOf(changes);
      checked = List.copyOf(checked);
      unread = List.copyOf(unread);
      aws = List.copyOf(aws);
      moreObjects = List.copyOf(moreObjects);
      leads = List.copyOf(leads);
    }
  }
}

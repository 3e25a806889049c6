package dev.tasuki.catalogue.kubernetes.diagnosis;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.TypeName;
import java.util.List;

/**
 * {@code kubernetes.symptoms}: counts visibly unhealthy objects from a single listing, without
 * looking for causes.
 */
public final class FindSymptoms {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("kubernetes.symptoms", Input.class, Output.class)
          .summary(
              "Counts the nodes, pods or volume claims that are visibly unhealthy, by symptom.")
          .onCluster()
          .rbac("", "nodes", "list")
          .rbac("", "persistentvolumeclaims", "list")
          .rbac("", "pods", "list")
          .manual("kubectl get nodes,pods,persistentvolumeclaims --all-namespaces")
          .build();

  private FindSymptoms() {}

  public record Input(
      @Describe(
              value =
                  "What to check. `network` is CoreDNS, the VPC CNI and kube-proxy; `jobs` is the pods of Jobs that were created within a day.",
              example = "pods")
          Area of,
      @Describe(
              value = "For `pods`, `claims` and `jobs`: only this namespace; empty for all.",
              example = "shop")
          @Preset("")
          @Bounds(pattern = "([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)?")
          String namespace) {}

  @TypeName("kubernetes.FindSymptoms.Output")
  public record Output(
      @Describe(
              value = "How many objects were checked. With more than 5,000 the step fails.",
              example = "12")
          long total,
      @Describe(
              value = "The symptoms that were found.",
              example = "[ { kind: node-not-ready, count: 2, name: n1 } ]")
          @Bounds(max = "10")
          List<Symptom> symptoms) {
    public Output {
      symptoms = List.copyOf(symptoms);
    }
  }

  /** One symptom, and the first of the objects that have it. */
  @TypeName("kubernetes.FindSymptoms.Symptom")
  public record Symptom(
      @Describe(
              value = "What is wrong with the object that is named. Later releases may add kinds.",
              example = "crash-loop")
          @Bounds(max = "32")
          Kind kind,
      @Describe(value = "How many objects show it.", example = "3") long count,
      @Describe(value = "The namespace of the first of them; empty for a node.", example = "shop")
          @Bounds(max = "63")
          String namespace,
      @Describe(value = "Its name; for `job-failed`, that of its Job.", example = "api-1")
          @Bounds(max = "253")
          String name,
      @Describe(
              value = "The symptom in the terms of Kubernetes, for readers of any language.",
              example = "Pod CrashLoopBackOff 3 (shop/api-1)")
          @Bounds(max = "400")
          String summary) {}

  /** The group of objects to check. */
  public enum Area {
    @JsonProperty("nodes")
    NODES,
    @JsonProperty("pods")
    PODS,
    @JsonProperty("network")
    NETWORK,
    @JsonProperty("claims")
    CLAIMS,
    @JsonProperty("jobs")
    JOBS
  }

  /** The kinds of symptom. */
  public enum Kind {
    @JsonProperty("node-not-ready")
    NODE_NOT_READY,
    @JsonProperty("crash-loop")
    CRASH_LOOP,
    @JsonProperty("out-of-memory")
    OUT_OF_MEMORY,
    @JsonProperty("image-pull")
    IMAGE_PULL,
    @JsonProperty("unscheduled")
    UNSCHEDULED,
    @JsonProperty("dns-down")
    DNS_DOWN,
    @JsonProperty("cni-down")
    CNI_DOWN,
    @JsonProperty("kube-proxy-down")
    KUBE_PROXY_DOWN,
    @JsonProperty("claim-unbound")
    CLAIM_UNBOUND,
    @JsonProperty("job-failed")
    JOB_FAILED
  }
}

package dev.tasuki.catalogue.kubernetes.diagnosis;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Timing;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.Text;
import java.time.Duration;

/** {@code kubernetes.node-load}: what uses up a node's CPU or memory. */
public final class DiagnoseNodeLoad {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("kubernetes.node-load", Input.class, Output.class)
          .summary(
              "Finds which pods use up the CPU or memory of a node, compared with what they request.")
          .onCluster()
          .timing(Timing.ofRead().lasting(Duration.ofMinutes(1), Duration.ofMinutes(2)))
          .rbac("", "events", "list")
          .rbac("", "nodes", "list")
          .rbac("", "pods", "list")
          .rbac("metrics.k8s.io", "nodes", "list")
          .rbac("metrics.k8s.io", "pods", "list")
          .manual("kubectl describe node ${input.node}")
          .build();

  private DiagnoseNodeLoad() {}

  public record Input(
      @Describe(
              value = "The name, IP address or EC2 instance id of the node.",
              example = Patterns.NODE_EXAMPLE)
          @Bounds(pattern = Patterns.NAME)
          String node,
      @Describe(
              value = "What the alert is about: `cpu`, `memory`, `disk` or `io`; empty if unknown.",
              example = "memory")
          @Preset("")
          @Bounds(pattern = "(cpu|memory|disk|io)?")
          String resource,
      @Describe(
              value =
                  "The percentage of allocatable CPU or memory from which the node counts as overloaded.",
              example = "90")
          @Preset("80")
          @Bounds(min = "10", max = "100")
          int high) {}

  @TypeName("kubernetes.DiagnoseNodeLoad.Output")
  public record Output(
      @Describe(value = "The name of the node.", example = Patterns.NODE_EXAMPLE)
          @Bounds(max = "253")
          String node,
      @Describe(
              value = "`calm` only if CPU and memory were measured. Later releases may add kinds.",
              example = "workload")
          @Bounds(max = "16")
          Kind cause,
      @Describe(
              value = "The cause with what to do, to be shown as it is.",
              example = "{ en: n1 uses 95 % of its memory. }")
          @BothLanguages
          Text finding,
      @Describe(value = "The namespace of `deployment`.", example = "shop") @Bounds(max = "63")
          String namespace,
      @Describe(
              value =
                  "The Deployment that causes the load, if another node has room for it; otherwise empty.",
              example = "api")
          @Bounds(max = "253")
          String deployment,
      @Describe(
              value = "The same finding in parts, which the run keeps and shows as a card.",
              example = "{ causes: [ { object: Node/n1 } ] }")
          FindingDetails details) {}

  /** The kinds of cause. */
  public enum Kind {
    @JsonProperty("unmeasured")
    UNMEASURED,
    @JsonProperty("calm")
    CALM,
    @JsonProperty("not-ready")
    NOT_READY,
    @JsonProperty("disk")
    DISK,
    @JsonProperty("io")
    IO,
    @JsonProperty("workload")
    WORKLOAD,
    @JsonProperty("system")
    SYSTEM,
    @JsonProperty("crowded")
    CROWDED
  }
}

package dev.tasuki.catalogue.kubernetes.traffic;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.kubernetes.DebugPod;
import dev.tasuki.catalogue.kubernetes.Times;
import java.util.List;

/**
 * {@code kubernetes.connect}: an ephemeral container has the address and the labels of its pod, so
 * the same policies and security groups apply to it. It runs no program of the pod.
 *
 * <p>Kubernetes cannot remove the container from the pod, so the action needs an approval in every
 * run, unlike others of its risk.
 */
public final class TestConnection {
  public static final String NAME = "kubernetes.connect";

  /** The name under {@code pods.images} of the image that it runs. */
  public static final String IMAGE = "netcheck";

  public static final String ADDRESS = Patterns.NAME + ":[1-9][0-9]{0,4}";

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change(NAME, Input.class, Output.class)
          .summary("Tests TCP connections from within a running pod.")
          .onCluster()
          .risk(Risk.REVERSIBLE)
          .repeat(Repeat.SAFE)
          .timing(Times.OF_CHECK)
          .needsNoUndo("Its container only connects, and then ends.")
          .dryRun(Fidelity.FULL)
          .rbac("", "pods", "get")
          .rbac("", "pods/ephemeralcontainers", "patch")
          .approvalRestsOn(DebugPod.UID, DebugPod.IMAGE)
          .manual(
              "kubectl debug ${input.pod} --namespace=${input.namespace} --image=busybox --profile=restricted --stdin --tty -- nc -w 5 HOST PORT")
          .build();

  private TestConnection() {}

  public record Input(
      @Describe(value = "Its namespace.", example = "shop")
          @Bounds(pattern = Patterns.DNS_LABEL)
          @Targets
          String namespace,
      @Describe(value = "The pod that connects.", example = "web-0")
          @Targets
          @Bounds(pattern = Patterns.NAME)
          String pod,
      @Describe(value = "Each as `HOST:PORT`.", example = "[ \"api:8080\" ]")
          @Bounds(min = "1", max = "5")
          List<String> addresses,
      @Describe(
              value =
                  "With `open` or `closed`, it tries up to six times until all are so, since a new rule takes seconds to apply.",
              example = "open")
          @Preset("")
          @Bounds(pattern = "(open|closed)?")
          String await) {
    public Input {
      addresses = List.copyOf(addresses);
    }
  }

  @TypeName("kubernetes.TestConnection.Output")
  public record Output(
      @Describe(
              value = "False if a lost attempt of this step had started the test.",
              example = "true")
          boolean changed,
      @Describe(value = "The addresses that accepted a connection.", example = "[ \"api:8080\" ]")
          @Bounds(max = "5")
          List<String> open,
      @Describe(
              value = "The others. If the test itself cannot run, the step fails.",
              example = "[]")
          @Bounds(max = "5")
          List<String> closed,
      @Describe(value = "How many TCP connections to other hosts the pod still has.", example = "0")
          long established) {
    public Output {
      open = List.copyOf(open);
      closed = List.copyOf(closed);
    }
  }
}

package dev.tasuki.activities.kubernetes.container;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.ObjectHandler;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.catalogue.kubernetes.traffic.TestConnection;
import dev.tasuki.catalogue.kubernetes.traffic.TestConnection.Input;
import dev.tasuki.catalogue.kubernetes.traffic.TestConnection.Output;
import dev.tasuki.configuration.targets.PodWork;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.EphemeralContainerBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.SecurityContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Runs {@code connect.sh} in the network of a pod, without access to the pod's files. */
public record TestConnectionHandler(KubernetesClients clients, PodWorks works)
    implements ObjectHandler<Input, Output> {
  private static final String SCRIPT = NetTarget.script("connect.sh");

  /** Short, since a quarantine waits for its first test. */
  private static final Duration TO_START = Duration.ofMinutes(1);

  private static final Duration TO_END = Duration.ofMinutes(5);

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    input.addresses().forEach(address -> NetTarget.of("tcp://" + address));
    PodWork.Image image = works.debugImage(TestConnection.IMAGE, input.namespace());
    Pod pod =
        RunningContainer.podToEnter(
            clients, attempt.call(), contract().name(), input.namespace(), input.pod());
    SecurityContext security = Containers.restricted();
    security.setRunAsUser(Containers.UNPRIVILEGED);
    AddedContainer added =
        new AddedContainer(
            clients,
            attempt,
            pod,
            new EphemeralContainerBuilder()
                .withName(Containers.nameFor(attempt.call()))
                .withImage(image.reference())
                .withCommand("sh", "-c", SCRIPT, "connect", NetTarget.SCRIPT)
                .withArgs(input.await())
                .addAllToArgs(input.addresses())
                .withTerminationMessagePolicy("FallbackToLogsOnError")
                .withSecurityContext(security)
                .build());
    return added.prepare(
        List.of(
            Text.of(
                "connect.adds",
                image.reference(),
                input.namespace() + "/" + input.pod(),
                String.join(", ", input.addresses())),
            Text.of("connect.stays")),
        now -> result(input.addresses(), added, now));
  }

  private static Output result(List<String> addresses, AddedContainer added, boolean changed) {
    added.awaitStart(TO_START);
    ContainerStateTerminated end = added.awaitEnd(TO_END);
    String message = FlatFields.message(end.getMessage()).strip();
    if (end.getExitCode() != 0
        || !message.matches("((open|closed) ){" + addresses.size() + "}\\d{1,9}")) {
      throw added.failure(Text.of("connect.no-result", end.getExitCode(), message));
    }
    String[] words = message.split(" ", -1);
    List<String> open = new ArrayList<>();
    List<String> closed = new ArrayList<>();
    for (int i = 0; i < addresses.size(); i++) {
      (words[i].equals("open") ? open : closed).add(addresses.get(i));
    }
    return new Output(changed, open, closed, Long.parseLong(words[addresses.size()]));
  }
}

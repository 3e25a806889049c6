package dev.tasuki.activities.kubernetes.container;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.view.AnswerLimits;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.catalogue.kubernetes.Exec;
import dev.tasuki.catalogue.kubernetes.Exec.Input;
import dev.tasuki.catalogue.kubernetes.Exec.Output;
import dev.tasuki.catalogue.kubernetes.Written;
import dev.tasuki.configuration.targets.PodWork;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.WebSocket;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;

/** Runs an allowed command in a container. */
public record ExecHandler(KubernetesClients clients, PodWorks works, InstantSource clock)
    implements PreparingHandler<Input, Output> {
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(250);

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    List<String> argv = argv(input);
    RunningContainer container =
        RunningContainer.find(
            clients,
            attempt.call(),
            contract().name(),
            input.namespace(),
            input.pod(),
            input.container());
    return Prepared.change(
        Map.of(Exec.UID, container.uid(), Exec.ARGV, argv),
        List.of(
            Text.of("exec.runs", argv).cut(FlatFields.TEXT),
            Text.of(
                "exec.where",
                container.container(),
                input.namespace() + "/" + input.pod(),
                input.within().toSeconds()),
            Text.of("exec.untried")),
        () -> send(input, container, argv, attempt));
  }

  private Output send(Input input, RunningContainer container, List<String> argv, Attempt attempt) {
    attempt.progress(Map.of(), AnswerLimits.text(Text.of("exec.running", argv, input.pod())));
    ExecSocket.Ended ended = run(input, container, argv, attempt);
    refuseAnother(input, container, attempt);
    return new Output(
        ended.exitCode() == 0,
        ended.exitCode(),
        FlatFields.text(ended.reason(), FlatFields.TEXT),
        kept(ended.output()),
        kept(ended.errors()),
        container.uid());
  }

  private List<String> argv(Input input) {
    PodWork.Command command = works.command(input.command(), input.args(), input.namespace());
    if (input.again().equals(Exec.SAFE) && !command.safe()) {
      throw PodWorks.refused(Text.of("command.not-safe", input.command()));
    }
    return command.with(input.args());
  }

  private ExecSocket.Ended run(
      Input input, RunningContainer container, List<String> argv, Attempt attempt) {
    KubernetesClient client = clients.changing(attempt.call());
    Duration most = contract().timing().request();
    ExecSocket exec = new ExecSocket();
    attempt.fence();
    Instant until = clock.instant().plus(input.within());
    WebSocket socket =
        ExecSocket.agreed(
            exec.open(client, input.namespace(), input.pod(), container.container(), argv), most);
    try {
      while (!exec.ended().isDone()) {
        if (clock.instant().isAfter(until)) {
          throw unknown(Text.of("command.timeout", input.within().toSeconds()));
        }
        waitABit(attempt);
      }
    } finally {
      ExecSocket.leave(socket);
    }
    ExecSocket.Ended ended = exec.ended().join();
    if (ended.neverBegan()) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of(
              "command.no-program",
              argv.getFirst(),
              FlatFields.text(ended.reason(), FlatFields.TEXT)));
    }
    if (!ended.known() || ended.exitCode() < 0) {
      // The reason may be the server's or Tasuki's own, so it has no key.
      String reason = FlatFields.text(ended.reason(), FlatFields.TEXT);
      throw new RunbookException(
          RunbookError.OUTCOME_UNKNOWN, Text.of("command.no-exit-code", reason));
    }
    return ended;
  }

  private static void waitABit(Attempt attempt) {
    try {
      attempt.pause(BETWEEN_LOOKS);
    } catch (RunbookException e) {
      // The command is under way: that nobody waits for it any more does not take it back.
      throw new RunbookException(
          RunbookError.OUTCOME_UNKNOWN, Text.of("command.abandoned", e.text()), e);
    }
  }

  private static RunbookException unknown(Text what) {
    return new RunbookException(RunbookError.OUTCOME_UNKNOWN, what);
  }

  /**
   * Fails if the pod was replaced, because the exec API accepts no UID. A pod that is gone does not
   * count as replaced.
   */
  private void refuseAnother(Input input, RunningContainer container, Attempt attempt) {
    boolean another =
        RunningContainer.pod(clients, attempt.call(), input.namespace(), input.pod())
            .filter(pod -> !pod.getMetadata().getUid().equals(container.uid()))
            .isPresent();
    if (another) {
      throw unknown(Text.of("command.pod-replaced", input.pod()));
    }
  }

  private Written kept(ExecSocket.Printed text) {
    return works.kept(text.text(), text.cut());
  }
}

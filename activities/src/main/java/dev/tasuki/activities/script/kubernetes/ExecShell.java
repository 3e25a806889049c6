package dev.tasuki.activities.script.kubernetes;

import dev.tasuki.activities.kubernetes.container.ExecSocket;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.activities.script.shell.RemoteShell;
import dev.tasuki.activities.script.shell.ShellResult;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.WebSocket;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs {@code sh} in a container. The URL, which audit logs record, names nothing but {@code sh}.
 */
record ExecShell(ScriptNamespace namespace, ContainerInstance instance) implements RemoteShell {
  private static final Duration TO_CONNECT = Duration.ofSeconds(15);

  @Override
  public ShellResult run(byte[] program, Duration timeout, Runnable beforeSending) {
    // The exec API takes no UID, and would enter whichever container has the name now.
    Optional<Text> gone = instance.whyGone(namespace.pod(instance.pod()));
    if (gone.isPresent()) {
      throw new RunbookException(RunbookError.TARGET_NOT_FOUND, gone.get());
    }
    ExecSocket exec = ExecSocket.withInput(MOST_BYTES);
    WebSocket socket = connect(exec);
    try {
      beforeSending.run();
      exec.write(socket, program);
      return result(exec.ended().get(timeout.toMillis(), TimeUnit.MILLISECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RunbookException(RunbookError.OUTCOME_UNKNOWN, Text.of("attempt.stopping"), e);
    } catch (TimeoutException | ExecutionException e) {
      throw new RunbookException(
          RunbookError.OUTCOME_UNKNOWN,
          Text.of("script-pod.silent", instance.pod(), timeout.toSeconds()),
          e);
    } finally {
      ExecSocket.leave(socket);
    }
  }

  private WebSocket connect(ExecSocket exec) {
    KubernetesClient client = namespace.changing();
    try {
      return ExecSocket.agreed(
          exec.open(client, namespace.name(), instance.pod(), instance.container(), List.of("sh")),
          TO_CONNECT);
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN
          || e.getCode() == HttpURLConnection.HTTP_UNAUTHORIZED) {
        throw new RunbookException(
            RunbookError.TARGET_DENIED,
            Text.of("script-pod.denied", instance.pod(), e.getCode(), namespace.name()),
            e);
      }
      // A kubelet that has just restarted answers 404 too, so only the pod's status proves a loss.
      throw unreachable(e.getCode() > 0 ? "HTTP " + e.getCode() : CauseText.of(e), e);
    } catch (RunbookException e) {
      throw e.error() == RunbookError.OUTCOME_UNKNOWN ? unreachable(e.text(), e) : e;
    }
  }

  private RunbookException unreachable(Object why, Exception cause) {
    return new RunbookException(
        RunbookError.TARGET_UNSENT, Text.of("script-pod.unreachable", instance.pod(), why), cause);
  }

  private ShellResult result(ExecSocket.Ended ended) {
    String reason = FlatFields.message(ended.reason());
    if (ended.neverBegan()) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID, Text.of("command.no-program", "sh", reason));
    }
    if (!ended.known() || ended.exitCode() < 0) {
      Text cut = Text.of("script-pod.cut", instance.pod());
      throw new RunbookException(
          RunbookError.OUTCOME_UNKNOWN,
          reason.isEmpty() ? cut : Text.join(": ", cut, Text.literal(reason)));
    }
    return new ShellResult(
        Math.toIntExact(ended.exitCode()), ended.output().text(), ended.errors().text());
  }
}

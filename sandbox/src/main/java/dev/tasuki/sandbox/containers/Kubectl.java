package dev.tasuki.sandbox.containers;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/**
 * kubectl for one cluster. An object is {@code KIND/NAME}, or a kind for the list of all; the
 * namespace of one that has none is empty. What fails throws with kubectl's output.
 */
public record Kubectl(Path program, Path kubeconfig) {
  private static final Duration PATIENCE = Duration.ofMinutes(4);

  /** Runs it, and gives what it has printed. */
  public String run(String... arguments) {
    return ProgramOutput.of(command(arguments)).ofSuccess();
  }

  /** Applies YAML in a namespace, which is created if it is not there. */
  public void apply(String namespace, String yaml) {
    if (!namespace.isEmpty() && get("", "namespace/" + namespace).isMissingNode()) {
      run("create", "namespace", namespace);
      await(namespace, "serviceaccount/default", account -> !account.isMissingNode());
    }
    try {
      Path file = Files.createTempFile(kubeconfig.getParent(), "applied", ".yaml");
      Files.writeString(file, yaml);
      run("apply", "--namespace=" + namespace, "--filename=" + file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The object as it is now; a missing node if there is none, or if a list is empty. */
  public JsonNode get(String namespace, String object) {
    String said =
        run("get", "--namespace=" + namespace, object, "--output=json", "--ignore-not-found");
    // Warnings come before it.
    int start = said.indexOf('{');
    return start < 0
        ? Json.mapper().missingNode()
        : Json.read(said.substring(start), JsonNode.class);
  }

  /** Waits until the object is as wanted, and gives it as it was then. */
  public JsonNode await(String namespace, String object, Predicate<JsonNode> wanted) {
    AtomicReference<JsonNode> seen = new AtomicReference<>(Json.mapper().missingNode());
    if (!Await.until(PATIENCE, () -> wanted.test(seen.updateAndGet(_ -> get(namespace, object))))) {
      throw new IllegalStateException(
          "%s is not as wanted after %d s: %s".formatted(object, PATIENCE.toSeconds(), seen.get()));
    }
    return seen.get();
  }

  /** Waits for a condition such as {@code Available} or {@code DiskPressure=False}. */
  public void awaitCondition(String namespace, String object, String condition) {
    run(
        "wait",
        "--namespace=" + namespace,
        object,
        "--for=condition=" + condition,
        "--timeout=" + PATIENCE.toSeconds() + "s");
  }

  /** The whole command line, for a call that may fail or goes on running. */
  public List<String> command(String... arguments) {
    return ClusterScript.join(
        List.of(
            program.toString(),
            "--kubeconfig=" + kubeconfig,
            "--cache-dir=" + kubeconfig.resolveSibling("kubectl-cache")),
        List.of(arguments));
  }
}

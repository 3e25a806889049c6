package dev.tasuki.configuration.runner;

import dev.tasuki.configuration.secret.SecretReference;
import java.util.Optional;

/** Where the value of a runner's secret is. Clusters and accounts are those of the step. */
public sealed interface RunnerSecret {
  /** What a runbook writes before the name of a runner's secret. */
  String PREFIX = "secret:runner/";

  /** The beginning of a reference to a secret that an earlier script of the run has written. */
  String OUTPUT_PREFIX = "secret:run/";

  /** {@code env:NAME} or {@code file:PATH}, on the worker. */
  record OnWorker(SecretReference reference) implements RunnerSecret {}

  /** {@code kubernetes:NAMESPACE/NAME/KEY}. */
  record InKubernetes(String namespace, String name, String key) implements RunnerSecret {}

  /** {@code aws-secretsmanager:ID}, with {@code #FIELD} for one field of a JSON value. */
  record InSecretsManager(String id, Optional<String> field) implements RunnerSecret {}

  /** {@code aws-parameter:NAME}. */
  record InParameterStore(String name) implements RunnerSecret {}
}

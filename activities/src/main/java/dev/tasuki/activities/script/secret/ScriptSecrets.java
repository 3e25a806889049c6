package dev.tasuki.activities.script.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.configuration.runner.RunnerSecret;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Resolves a step's references to secrets. A reference names a secret that the runner lists, or one
 * that an earlier step has handed on, so a runbook cannot reach the worker's other secrets.
 */
public record ScriptSecrets(
    Secrets secrets, AwsCalls aws, KubernetesClients clusters, HandedSecrets handed) {
  private static final int LARGEST_BYTES = 64 * 1024;

  /** Checks the references, which are given by variable, without reading any secret. */
  public void check(Map<String, String> references, Runner runner, Attempt attempt) {
    references.forEach((variable, reference) -> {
      if (reference.startsWith(HandedSecrets.PREFIX)) {
        handed.checkConfigured();
      } else {
        checkTarget(variable, listed(variable, reference, runner), attempt);
      }
    });
  }

  /** Reads the secrets. {@link StepSecrets#values} throws if any could not be read. */
  public StepSecrets resolve(Map<String, String> references, Runner runner, Attempt attempt) {
    Map<String, String> values = new TreeMap<>();
    List<RuntimeException> failures = new ArrayList<>();
    references.forEach((variable, reference) -> {
      try {
        values.put(variable, usable(variable, find(variable, reference, runner, attempt)));
      } catch (RuntimeException e) {
        failures.add(e);
      }
    });
    return new StepSecrets(values, failures.stream().findFirst());
  }

  private String find(String variable, String reference, Runner runner, Attempt attempt) {
    if (reference.startsWith(HandedSecrets.PREFIX)) {
      return handed.find(reference, attempt);
    }
    RunnerSecret source = listed(variable, reference, runner);
    checkTarget(variable, source, attempt);
    return switch (source) {
      case RunnerSecret.OnWorker local -> secrets.find(local.reference());
      case RunnerSecret.InKubernetes stored -> inKubernetes(variable, stored, attempt);
      case RunnerSecret.InSecretsManager stored -> {
        String text =
            aws.read(
                    attempt,
                    regional(
                        AwsCall.of(
                            "secretsmanager", "GetSecretValue", Map.of("secretId", stored.id())),
                        stored.id()))
                .text("secretString");
        yield stored.field().map(field -> field(text, field, stored.id())).orElse(text);
      }
      case RunnerSecret.InParameterStore stored ->
          aws.read(
                  attempt,
                  regional(
                      AwsCall.of(
                          "ssm",
                          "GetParameter",
                          Map.of("name", stored.name(), "withDecryption", true)),
                      stored.name()))
              .text("parameter.value");
    };
  }

  /** AWS finds a secret only in the region that its ARN names. */
  private static AwsCall regional(AwsCall call, String id) {
    String[] parts = id.split(":", -1);
    return id.startsWith("arn:") && parts.length > 3 ? call.inRegion(parts[3]) : call;
  }

  /** The message does not quote the reference, in case an author has written a value there. */
  private static RunnerSecret listed(String variable, String reference, Runner runner) {
    RunnerSecret source =
        reference.startsWith(RunnerSecret.PREFIX)
            ? runner.secrets().get(reference.substring(RunnerSecret.PREFIX.length()))
            : null;
    if (source == null) {
      throw unresolved(Text.of("script-secret.unlisted", variable, runner.name()));
    }
    return source;
  }

  private static void checkTarget(String variable, RunnerSecret source, Attempt attempt) {
    Target target = attempt.call().target();
    switch (source) {
      case RunnerSecret.OnWorker _ -> {}
      case RunnerSecret.InKubernetes _ -> {
        if (!target.kind().equals("cluster")) {
          throw unresolved(Text.of("script-secret.no-cluster", variable));
        }
      }
      case RunnerSecret.InSecretsManager _, RunnerSecret.InParameterStore _ -> {
        if (target.account().isEmpty()) {
          throw unresolved(Text.of("script-secret.no-account", variable));
        }
      }
    }
  }

  private String inKubernetes(String variable, RunnerSecret.InKubernetes at, Attempt attempt) {
    String name = at.namespace() + "/" + at.name();
    Secret secret =
        clusters
            .reading(attempt.call())
            .secrets()
            .inNamespace(at.namespace())
            .withName(at.name())
            .get();
    if (secret == null) {
      throw unresolved(
          Text.of("script-secret.not-in-cluster", name, attempt.call().target().name()));
    }
    String encoded = secret.getData().get(at.key());
    if (encoded == null) {
      throw unresolved(
          Text.of("secret.no-key", name, at.key(), String.join(", ", secret.getData().keySet())));
    }
    byte[] bytes = Base64.getDecoder().decode(encoded);
    String text = new String(bytes, UTF_8);
    if (!Arrays.equals(bytes, text.getBytes(UTF_8))) {
      throw unresolved(Text.of("script-secret.unusable", variable));
    }
    return text;
  }

  private static String field(String json, String field, String id) {
    JsonNode value;
    try {
      value = Json.mapper().readTree(json).path(field);
    } catch (JsonProcessingException _) {
      // The parser's message quotes the secret, so it must not become the cause.
      throw unresolved(Text.of("script-secret.not-json", id, field));
    }
    if (value.isMissingNode() || value.isNull()) {
      throw unresolved(Text.of("script-secret.no-field", id, field));
    }
    return value.isValueNode() ? value.asText() : value.toString();
  }

  private static String usable(String variable, String value) {
    if (value.isEmpty() || value.contains("\0") || value.getBytes(UTF_8).length > LARGEST_BYTES) {
      throw unresolved(Text.of("script-secret.unusable", variable));
    }
    return value;
  }

  private static RunbookException unresolved(Text why) {
    return new RunbookException(RunbookError.SECRET_UNRESOLVED, why);
  }
}

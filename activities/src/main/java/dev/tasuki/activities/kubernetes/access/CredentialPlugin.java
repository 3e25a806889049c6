package dev.tasuki.activities.kubernetes.access;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.Cluster;
import io.fabric8.kubernetes.api.model.ExecConfig;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Runs the {@code exec} plugin of a kubeconfig as kubectl does: it has the terminal for its prompts
 * and errors. The Kubernetes client mixes these into the answer, and goes on without a login if the
 * plugin fails.
 *
 * @param kubeconfig a relative command is found from its folder
 */
record CredentialPlugin(ExecConfig exec, Path kubeconfig, Map<String, String> environment) {
  private static final int MOST_BYTES = 1024 * 1024;

  /** Gives the user the token or the client certificate that the plugin prints. */
  void logIn(AuthInfo user, Cluster cluster) {
    JsonNode status = status(run(cluster));
    if (status.hasNonNull("token")) {
      user.setToken(status.path("token").asText());
    } else if (status.hasNonNull("clientCertificateData") && status.hasNonNull("clientKeyData")) {
      user.setClientCertificateData(base64(status.path("clientCertificateData")));
      user.setClientKeyData(base64(status.path("clientKeyData")));
    } else {
      throw UserKubeconfig.unusable(Text.of("user-kubeconfig.plugin-answer", command()));
    }
  }

  private String command() {
    return Objects.requireNonNullElse(exec.getCommand(), "");
  }

  private String run(Cluster cluster) {
    List<String> words = new ArrayList<>();
    words.add(
        command().contains("/") ? kubeconfig.resolveSibling(command()).toString() : command());
    words.addAll(Objects.requireNonNullElse(exec.getArgs(), List.of()));
    boolean interactive =
        Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent()
            && !"Never".equals(exec.getInteractiveMode());
    ProcessBuilder builder =
        new ProcessBuilder(words)
            .redirectError(Redirect.INHERIT)
            .redirectInput(interactive ? Redirect.INHERIT : Redirect.PIPE);
    builder.environment().putAll(environment);
    if (exec.getEnv() != null) {
      exec.getEnv()
          .forEach(
              one ->
                  builder
                      .environment()
                      .put(one.getName(), Objects.requireNonNullElse(one.getValue(), "")));
    }
    builder.environment().put("KUBERNETES_EXEC_INFO", request(cluster, interactive));
    try {
      Process process = builder.start();
      process.getOutputStream().close();
      byte[] answer;
      try (InputStream out = process.getInputStream()) {
        answer = out.readNBytes(MOST_BYTES);
      }
      int code = process.onExit().join().exitValue();
      if (code != 0) {
        throw UserKubeconfig.unusable(Text.of("user-kubeconfig.plugin-failed", command(), code));
      }
      return new String(answer, StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw UserKubeconfig.unusable(Text.of("user-kubeconfig.plugin-missing", command()));
    }
  }

  private String request(Cluster cluster, boolean interactive) {
    ObjectNode request = Json.mapper().createObjectNode();
    request.put("apiVersion", exec.getApiVersion()).put("kind", "ExecCredential");
    ObjectNode spec = request.putObject("spec").put("interactive", interactive);
    if (Boolean.TRUE.equals(exec.getProvideClusterInfo())) {
      spec.set("cluster", Json.mapper().valueToTree(cluster));
    }
    return request.toString();
  }

  private JsonNode status(String answer) {
    try {
      return Json.mapper().readTree(answer).path("status");
    } catch (JsonProcessingException mayQuoteAToken) {
      throw UserKubeconfig.unusable(Text.of("user-kubeconfig.plugin-answer", command()));
    }
  }

  private static String base64(JsonNode pem) {
    return Base64.getEncoder().encodeToString(pem.asText().getBytes(StandardCharsets.UTF_8));
  }
}

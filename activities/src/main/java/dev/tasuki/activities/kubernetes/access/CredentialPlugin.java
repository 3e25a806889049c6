package dev.tasuki.activities.kubernetes.access;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.Cluster;
import io.fabric8.kubernetes.api.model.ExecConfig;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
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
 * @param fileOfCluster a relative certificate authority is found from its folder
 */
record CredentialPlugin(
    ExecConfig exec, Path kubeconfig, Path fileOfCluster, Map<String, String> environment) {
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
      throw Kubeconfigs.unusable(Text.of("user-kubeconfig.plugin-answer", command()));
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
    if (!interactive && "Always".equals(exec.getInteractiveMode())) {
      throw Kubeconfigs.unusable(Text.of("user-kubeconfig.plugin-terminal", command()));
    }
    ProcessBuilder builder =
        new ProcessBuilder(words)
            .redirectError(Redirect.INHERIT)
            .redirectInput(interactive ? Redirect.INHERIT : Redirect.PIPE);
    builder.environment().putAll(environment);
    if (exec.getEnv() != null) {
      exec.getEnv()
          .forEach(one ->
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
        throw Kubeconfigs.unusable(Text.of("user-kubeconfig.plugin-failed", command(), code));
      }
      return new String(answer, StandardCharsets.UTF_8);
    } catch (IOException e) {
      Text missing = Text.of("user-kubeconfig.plugin-missing", command());
      throw Kubeconfigs.unusable(
          exec.getInstallHint() == null
              ? missing
              : Text.join(". ", missing, Text.literal(exec.getInstallHint()).oneLine().cut(400)));
    }
  }

  private String request(Cluster cluster, boolean interactive) {
    ObjectNode request = Json.mapper().createObjectNode();
    request.put("apiVersion", exec.getApiVersion()).put("kind", "ExecCredential");
    ObjectNode spec = request.putObject("spec").put("interactive", interactive);
    if (Boolean.TRUE.equals(exec.getProvideClusterInfo())) {
      spec.set("cluster", described(cluster));
    }
    return request.toString();
  }

  /**
   * As kubectl describes it: with the authority's data, and with the extension that is meant for
   * plugins.
   */
  private ObjectNode described(Cluster cluster) {
    ObjectNode described = Json.mapper().valueToTree(cluster);
    for (JsonNode extension : described.path("extensions")) {
      if (extension.path("name").asText().equals("client.authentication.k8s.io/exec")) {
        described.set("config", extension.path("extension"));
      }
    }
    if (cluster.getCertificateAuthorityData() == null
        && cluster.getCertificateAuthority() != null) {
      Path authority = fileOfCluster.resolveSibling(cluster.getCertificateAuthority());
      try {
        described.put(
            "certificate-authority-data",
            Base64.getEncoder().encodeToString(Files.readAllBytes(authority)));
      } catch (IOException e) {
        throw Kubeconfigs.unusable(
            Text.of("user-kubeconfig.unreadable", authority, CauseText.ofFile(e)));
      }
    }
    return described.remove(List.of("extensions", "certificate-authority"));
  }

  private JsonNode status(String answer) {
    try {
      return Json.mapper().readTree(answer).path("status");
    } catch (JsonProcessingException mayQuoteAToken) {
      throw Kubeconfigs.unusable(Text.of("user-kubeconfig.plugin-answer", command()));
    }
  }

  private static String base64(JsonNode pem) {
    return Base64.getEncoder().encodeToString(pem.asText().getBytes(StandardCharsets.UTF_8));
  }
}

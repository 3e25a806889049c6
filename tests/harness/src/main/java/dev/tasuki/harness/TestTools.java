package dev.tasuki.harness;

import dev.tasuki.sandbox.tools.GoProgram;
import dev.tasuki.sandbox.tools.GoTool;
import dev.tasuki.sandbox.tools.ToolsCache;
import dev.tasuki.values.message.Text;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * Fetches or builds the programs that only tests and benchmarks need. Each method fails with {@code
 * TOOL_MISSING} and what to do.
 */
public final class TestTools {
  private static final GoTool HELM =
      new GoTool(
          "helm",
          Text.literal("Helm"),
          List.of("v4"),
          List.of(new GoProgram("helm", "v4", "helm.sh/helm/v4", List.of("version", "--short"))));

  private static final GoTool KUBE_STATE_METRICS =
      new GoTool(
          "kube-state-metrics",
          Text.literal("kube-state-metrics"),
          List.of("exporter"),
          List.of(
              new GoProgram(
                  "kube-state-metrics",
                  "exporter",
                  "k8s.io/kube-state-metrics/v2",
                  List.of("version"))));

  private TestTools() {}

  /** Helm from the {@code PATH} if its version fits; otherwise it is built. */
  public static Path fetchHelm(ToolsCache tools) {
    return Objects.requireNonNull(tools.programs(HELM).get("helm"));
  }

  public static Path fetchKubeStateMetrics(ToolsCache tools) {
    return Objects.requireNonNull(tools.programs(KUBE_STATE_METRICS).get("kube-state-metrics"));
  }

  public static Path fetchAmtool(ToolsCache tools) {
    return tools
        .onPath("amtool")
        .orElseGet(() -> tools.fetchAlertmanagerPackage().resolve("amtool"));
  }

  public static Path fetchNginx(ToolsCache tools) {
    return tools
        .onPath("nginx")
        .orElseGet(
            () -> tools.fetchedByScript("nginx", "nginx").resolve("packages/usr/sbin/nginx"));
  }

  public static Path fetchActionlint(ToolsCache tools) {
    return tools
        .onPath("actionlint")
        .orElseGet(() -> tools.fetchedByScript("actionlint", "actionlint").resolve("actionlint"));
  }

  /** Version 2 of the AWS CLI. The one on the {@code PATH} is often version 1. */
  public static Path fetchAwsCli(ToolsCache tools) {
    return tools.fetchedByScript("aws", "the AWS CLI").resolve("env/bin/aws");
  }

  public static Path fetchGitea(ToolsCache tools) {
    return tools
        .onPath("gitea")
        .orElseGet(() -> tools.fetchedByScript("gitea", "Gitea").resolve("gitea"));
  }

  public static Path fetchOpenTofu(ToolsCache tools) {
    return tools.fetchedByScript("opentofu", "OpenTofu").resolve("tofu");
  }

  public static Path fetchTerraform(ToolsCache tools) {
    return tools.fetchedByScript("terraform", "Terraform").resolve("terraform");
  }

  /** A Python environment with {@code bin/ansible-playbook}. */
  public static Path fetchAnsible(ToolsCache tools) {
    return tools.builtByScript(
        "ansible", "ansible/build", List.of("requirements.txt", ".python-version"));
  }

  /** The released Temporal server. Building it takes ten minutes or more. */
  public static Path fetchTemporalServer(ToolsCache tools) {
    return tools
        .builtByScript("temporal-server", "temporal/server", List.of("go.mod", "go.sum"))
        .resolve("server");
  }

  /** The folder of Keycloak's distribution. */
  public static Path fetchKeycloak(ToolsCache tools) {
    return tools.fetchedByScript("keycloak", "Keycloak").resolve("keycloak");
  }

  public static Path fetchChromium(ToolsCache tools) {
    return tools.fetchedByScript("chromium", "Chromium").resolve("chromium");
  }

  public static Path fetchSystemdAnalyze(ToolsCache tools) {
    return tools.fetchedByScript("systemd", "systemd").resolve("systemd-analyze");
  }

  public static Path fetchTinyproxy(ToolsCache tools) {
    return tools.fetchedByScript("tinyproxy", "tinyproxy").resolve("tinyproxy");
  }

  /** The library that shows another time to a process which preloads it. */
  public static Path fetchFaketime(ToolsCache tools) {
    return tools.fetchedByScript("faketime", "libfaketime").resolve("libfaketime.so");
  }

  /** A folder with OpenSSH and sudo, for {@code tools/programs/openssh/host}. */
  public static Path fetchOpenssh(ToolsCache tools) {
    return tools.fetchedByScript("openssh", "OpenSSH");
  }

  /** A folder with {@code mariadbd} and {@code lib}. */
  public static Path fetchMariadb(ToolsCache tools) {
    return tools.fetchedByScript("mariadb", "MariaDB");
  }

  /** A folder with {@code redis-server} and {@code lib}. */
  public static Path fetchRedis(ToolsCache tools) {
    return tools.fetchedByScript("redis", "Redis");
  }

  /** A folder with buildah, for {@code tools/programs/buildah/image}. */
  public static Path fetchBuildah(ToolsCache tools) {
    return tools.fetchedByScript("buildah", "buildah");
  }

  /** A Python with the official MCP client; ruff lies beside it. */
  public static Path fetchMcpClient(ToolsCache tools) {
    return tools.pythonWith("mcp").resolve("bin/python");
  }

  /** A folder with {@code bin} and {@code crds}. Building it takes ten minutes or more. */
  public static Path fetchController(ToolsCache tools, String name) {
    return tools.builtByScript(
        name, "controllers/build", List.of(name + "/go.mod", name + "/go.sum"), name);
  }

  /** A commit of this checkout, built: {@code lib}, and each application's class path. */
  public static Path fetchRelease(ToolsCache tools, String commit) {
    return tools.builtByScript("released-" + commit, "tasuki/build", List.of(), commit);
  }
}

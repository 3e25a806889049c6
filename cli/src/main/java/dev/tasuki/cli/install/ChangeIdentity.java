package dev.tasuki.cli.install;

import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.TerminalCommand;
import dev.tasuki.configuration.targets.ClusterAccess;
import dev.tasuki.processes.SearchPath;
import dev.tasuki.runbook.runner.RunnerRoles;
import dev.tasuki.values.json.Json;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The service account that changes a cluster. Each runbook or set has a ClusterRole of its own, so
 * that allowing one takes nothing from another.
 */
record ChangeIdentity(ClusterAccess.Login.Kubeconfig administrator, TerminalCommand command) {
  static final String NAMESPACE = "tasuki";
  static final String ACCOUNT = "tasuki-server";

  static String roleOf(String runbook) {
    return "tasuki-change-" + runbook;
  }

  /** Applies the account and its roles with kubectl, and gives the account's token. */
  String apply(Map<String, List<Permission.Rbac>> rights, Map<String, List<RunnerRoles>> ofRunners)
      throws IOException, InterruptedException {
    List<Object> objects = new ArrayList<>();
    objects.add(object("Namespace", Map.of("name", NAMESPACE), Map.of()));
    objects.add(
        object(
            "ServiceAccount",
            Map.of("name", ACCOUNT, "namespace", NAMESPACE),
            Map.of("automountServiceAccountToken", false)));
    objects.add(
        object(
            "Secret",
            Map.of(
                "name",
                ACCOUNT,
                "namespace",
                NAMESPACE,
                "annotations",
                Map.of("kubernetes.io/service-account.name", ACCOUNT)),
            Map.of("type", "kubernetes.io/service-account-token")));
    rights.forEach((runbook, rules) -> {
      objects.add(ClusterRoles.manifest(roleOf(runbook), rules));
      objects.add(binding("ClusterRole", roleOf(runbook), Map.of("name", roleOf(runbook))));
    });
    ofRunners.forEach((runbook, all) ->
        all.forEach(roles ->
            roles
                .changeRole(roleOf(runbook))
                .ifPresent(role -> {
                  objects.add(role);
                  objects.add(
                      binding(
                          "Role",
                          roleOf(runbook),
                          Map.of("name", roleOf(runbook), "namespace", roles.namespace())));
                })));
    command
        .terminal()
        .print(
            kubectl(
                Json.write(Map.of("apiVersion", "v1", "kind", "List", "items", objects)),
                "apply",
                "--filename=-"));
    var _ =
        kubectl(
            "",
            "wait",
            "--namespace=" + NAMESPACE,
            "secret/" + ACCOUNT,
            "--for=jsonpath={.data.token}",
            "--timeout=2m");
    return new String(
        Base64.getDecoder()
            .decode(
                kubectl(
                        "",
                        "get",
                        "--namespace=" + NAMESPACE,
                        "secret/" + ACCOUNT,
                        "--output=jsonpath={.data.token}")
                    .strip()),
        StandardCharsets.UTF_8);
  }

  private static Map<String, Object> binding(
      String kind, String role, Map<String, Object> metadata) {
    return Map.of(
        "apiVersion",
        "rbac.authorization.k8s.io/v1",
        "kind",
        kind + "Binding",
        "metadata",
        metadata,
        "roleRef",
        Map.of("apiGroup", "rbac.authorization.k8s.io", "kind", kind, "name", role),
        "subjects",
        List.of(Map.of("kind", "ServiceAccount", "name", ACCOUNT, "namespace", NAMESPACE)));
  }

  private static Map<String, Object> object(
      String kind, Map<String, Object> metadata, Map<String, Object> more) {
    Map<String, Object> object = new TreeMap<>(more);
    object.putAll(Map.of("apiVersion", "v1", "kind", kind, "metadata", metadata));
    return object;
  }

  /** Runs kubectl and returns its standard output. Its errors go to the terminal. */
  private String kubectl(String input, String... arguments)
      throws IOException, InterruptedException {
    Path program =
        SearchPath.find(command.terminal().variable("PATH").orElse(""), "kubectl")
            .orElseThrow(() ->
                new CliException(ExitCode.CANNOT_REACH, command.text("cli.allow.no-kubectl")));
    List<String> line = new ArrayList<>(List.of(program.toString()));
    administrator.context().ifPresent(context -> line.add("--context=" + context));
    line.addAll(List.of(arguments));
    ProcessBuilder builder =
        new ProcessBuilder(line).redirectError(ProcessBuilder.Redirect.INHERIT);
    nameKubeconfig(builder);
    Process process = builder.start();
    try (OutputStream in = process.getOutputStream()) {
      in.write(input.getBytes(StandardCharsets.UTF_8));
    }
    String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new CliException(ExitCode.NO, command.text("cli.allow.refused", arguments[0]));
    }
    return printed;
  }

  /** kubectl merges only the files of its variable, and silently skips those that are missing. */
  private void nameKubeconfig(ProcessBuilder kubectl) {
    List<Path> files = administrator.files();
    if (files.size() == 1) {
      kubectl.command().add(1, "--kubeconfig=" + files.getFirst());
    } else if (!files.isEmpty()) {
      for (Path file : files) {
        if (!Files.isReadable(file) || file.toString().contains(File.pathSeparator)) {
          throw command.wrongUsage("cli.kubeconfig.not-merged", file);
        }
      }
      kubectl
          .environment()
          .put(
              "KUBECONFIG",
              files.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
    }
  }
}

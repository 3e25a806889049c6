package dev.tasuki.e2e.repository;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.e2e.Cli;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.starter.run.ConfiguredTargets;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Gives the same files to {@code tasuki check} and to the starter's code. No secret exists. */
final class CheckAgreesWithServerIT {
  private static final String SETTINGS =
      """
      runbooks: [runbooks]
      shipped: []
      temporal: { database: temporal.db }
      people: { members: { aiko: {}, ben: {} }, groups: { "@sre": [aiko, ben] } }
      policy: { gates: [{ approvers: ["@sre"] }] }
      clusters:
        prod-a: { owner: "@sre", kubeconfig: /absent/prod-a.kubeconfig }
        prod-b: { owner: "@sre", kubeconfig: /absent/prod-b.kubeconfig }
      systems:
        metrics: { kind: prometheus, url: "https://metrics.example.com", token: "env:ABSENT", targets: [prod-b] }
        hub: { kind: github, token: "file:/absent/token", projects: { ops: acme/ops } }
        hub-2: { kind: github, token: "file:/absent/token", projects: { ops: acme/other } }
      runners:
        hosts:
          ssh: { hosts: [app-1], known-hosts: /absent/known_hosts }
          identities: { look: { user: look, key: "file:/absent/key", reads: true } }
          runbooks: [good-script, ungated-script]
      """;

  private static final String SCRIPT = "action: script.read, with: { runner: hosts, script: df }";
  private static final String METRIC = "action: prometheus.query, with: { query: up }";

  @TempDir Path folder;

  @Test
  void checkRefusesExactlyTheRunbooksThatTheStarterWouldNotExecute() throws IOException {
    runbook("good-script", "none", SCRIPT + ", gate: Look");
    runbook("good-on-one-cluster", "cluster", METRIC);
    runbook("good-without-its-system", "none", "action: alert.state, on-failure: continue");
    runbook("broken", "none", "action: kubernetes.lisst");
    runbook("no-account", "account", "wait: 1s");
    runbook("no-system", "none", "action: alert.state");
    runbook("system-elsewhere", "none", METRIC);
    runbook("two-systems", "none", "action: ticket.find, with: { project: ops }");
    runbook("child-lacks-system", "none", "run: no-system");
    runbook("ungated-script", "none", SCRIPT);
    runbook("unlisted-runbook", "none", SCRIPT + ", gate: Look");
    runbook("local-runner", "none", SCRIPT.replace("hosts", "local") + ", gate: Look");
    Files.writeString(folder.resolve("runbooks/no-kind.yaml"), "title: Something\n");
    Path settings = Files.writeString(folder.resolve("tasuki.yml"), SETTINGS);

    Cli.Said check = Cli.run(List.of("check", "--config", settings.toString(), "-o", "json"));

    Set<String> refused = new TreeSet<>();
    for (JsonNode problem : Json.mapper().readTree(check.text()).get("problems")) {
      if (problem.get("severity").asText().equals("error")) {
        refused.add(problem.get("file").asText().replaceAll(".*/|\\.yaml$", ""));
      }
    }
    assertThat(refused).hasSize(10).noneMatch(id -> id.startsWith("good"));
    assertThat(refused).isEqualTo(refusedByStarter(settings));
  }

  private Set<String> refusedByStarter(Path settings) throws IOException {
    TasukiConfiguration configuration =
        ConfigurationReader.read(settings, new TreeMap<>()).configuration().orElseThrow();
    Library library = Library.load(configuration);
    ConfiguredTargets targets = new ConfiguredTargets(configuration);
    try (Stream<Path> files = Files.list(folder.resolve("runbooks"))) {
      return files
          .map(file -> String.valueOf(file.getFileName()).replace(".yaml", ""))
          .filter(
              id -> library.find(id).filter(runbook -> startsSomewhere(runbook, targets)).isEmpty())
          .collect(Collectors.toSet());
    }
  }

  private static boolean startsSomewhere(CheckedRunbook runbook, ConfiguredTargets targets) {
    return Stream.of(Optional.<String>empty(), Optional.of("prod-a"), Optional.of("prod-b"))
        .anyMatch(name -> starts(runbook, targets, name));
  }

  private static boolean starts(
      CheckedRunbook runbook, ConfiguredTargets targets, Optional<String> name) {
    try {
      targets.checkStart(runbook.pin(), targets.choose(runbook.definition(), name), Mode.EXECUTE);
      return true;
    } catch (RunbookException _) {
      return false;
    }
  }

  private void runbook(String id, String target, String step) throws IOException {
    Files.writeString(
        Files.createDirectories(folder.resolve("runbooks")).resolve(id + ".yaml"),
        "runbook: %s\ntitle: A sample\ncategory: pod\nowner: '@sre'\ntarget: %s\nsteps: [{ id: one, %s }]\n"
            .formatted(id, target, step));
  }
}

package dev.tasuki.starter.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.api.PlanAnswer.PlannedGate;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.start.Target;
import dev.tasuki.starter.run.ConfiguredTargets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PlannedGatesTest {
  private static final PinnedRunbook RUNBOOK =
      Library.load(List.of(), StandardCatalogue.get()).find("node-replace").orElseThrow().pin();
  private static final Target PLACE = new Target("prod-a", "cluster", "", "", "production", "@sre");

  @TempDir Path folder;

  private PlannedGate first(String policy) throws IOException {
    return first(policy, RUNBOOK);
  }

  private PlannedGate first(String policy, PinnedRunbook runbook) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("tasuki.yml"),
            """
            people:
              members: { hanako: {}, taro: {}, ben: {} }
              groups: { "@sre": [hanako, taro], "@dba": [ben] }
            """
                + policy);
    TasukiConfiguration configuration =
        ConfigurationReader.read(file, new TreeMap<>()).configuration().orElseThrow();
    return new PlannedGates(configuration, new ConfiguredTargets(configuration))
        .of(runbook, PLACE, "hanako", Template::text)
        .getFirst();
  }

  @Test
  void aPlanNamesTheGroupsThePeopleAndTheTimeOfAGateAndWhoAsksIsNotAmongThem() throws IOException {
    PlannedGate gate =
        first(
            """
            policy:
              gates:
                - { approvers: ["@owner", "@dba"], number: 2, expires: 30m }
            """);
    assertThat(gate.approvals()).containsExactly(List.of("@sre", "@dba"), List.of("@sre", "@dba"));
    assertThat(gate.people()).containsExactly("ben", "taro");
    assertThat(gate.expires()).isEqualTo(Optional.of(Duration.ofMinutes(30)));
    assertThat(gate.nobodyText()).isEmpty();
    assertThat(gate.target()).isEqualTo("prod-a");
  }

  @Test
  void whereNobodyMayPassThePlanSaysWhy() throws IOException {
    PlannedGate gate = first("policy:\n  gates:\n    - { risks: [read], approvers: [\"@sre\"] }\n");
    assertThat(gate.nobodyText().orElseThrow().english()).contains("no rule fits");
    assertThat(gate.approvals()).isEmpty();
  }

  @Test
  void aPlanNamesTheFormsWhoseAnswersKeepPeopleFromApproving() throws IOException {
    Files.writeString(
        folder.resolve("restart.yaml"),
        """
        runbook: restart
        title: Restart what is chosen
        category: pod
        owner: "@sre"
        target: cluster
        lock: pods
        steps:
          - id: chosen
            ask:
              text: Which Deployment?
              who: ["@sre"]
              fields: { name: { type: string, description: Its name } }
          - id: seen
            ask: { text: What did you see?, who: ["@sre"] }
          - id: restart
            gate: Restart it?
            action: kubernetes.scale
            with: { kind: Deployment, namespace: shop, name: "${steps.chosen.name}", replicas: 3 }
            undo: { none: It may stay larger. }
          - id: ready
            action: kubernetes.get
            with: { kind: Deployment, namespace: shop, name: "${steps.chosen.name}" }
            until: result.readyReplicas == 3
            within: 10m
        """);
    PinnedRunbook restart =
        Library.load(List.of(folder), StandardCatalogue.get()).find("restart").orElseThrow().pin();
    assertThat(first("policy:\n  gates:\n    - { approvers: [\"@sre\"] }\n", restart).forms())
        .containsExactly("chosen");
  }
}

package dev.tasuki.runbook.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.TriggerStart;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.trigger.TriggerMatcher;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CustomisedTest {
  private static final String INSTALLATION =
      """
      runbooks: [.]
      shipped: [node-replace, node-retire]
      people:
        members: { aiko: {}, ben: {}, chie: {} }
        groups: { "@sre": [aiko, ben, chie] }
      clusters:
        prod-a: { owner: "@sre" }
        prod-b: { owner: "@sre" }
        stage-a: { owner: "@sre", environment: staging }
      runbook-settings:
      """;
  private static final String PARENT =
      """
      runbook: parent
      title: Parent
      category: node
      owner: "@sre"
      target: cluster
      premise: [nodes-mostly-ready]
      steps: [{ id: child, run: node-replace, with: { node: n1 } }]
      """;
  private static final String BY_TARGET =
      """
      node-replace:
        limits: { notReadyPercent: 40 }
        environments: { staging: { limits: { notReadyPercent: 50 } } }
        targets: { prod-a: { limits: { notReadyPercent: 10 } } }
      """;

  @TempDir Path folder;

  private Loaded read(String settings) throws IOException {
    Path file = Files.writeString(folder.resolve("tasuki.yml"), INSTALLATION + settings.indent(2));
    return ConfigurationReader.read(file, new TreeMap<>());
  }

  private Library load(String settings) throws IOException {
    Files.writeString(folder.resolve("parent.yaml"), PARENT);
    return Library.load(read(settings).configuration().orElseThrow());
  }

  private static Target cluster(String name) {
    return new Target(
        name, "cluster", "", "", name.startsWith("stage") ? "staging" : "production", "@sre");
  }

  private static String guard(PinnedRunbook runbook) {
    return Json.write(Objects.requireNonNull(runbook.guards().get("nodes-mostly-ready")));
  }

  @Test
  void oneLineChangesALimitInTheRunbookItsGuardAndBothLanguages() throws IOException {
    Library library = load("node-replace: { limits: { notReadyPercent: 40 } }");

    for (String language : List.of("en", "ja")) {
      PinnedRunbook pinned = library.find("node-replace").orElseThrow().pin(language);
      assertThat(Json.write(pinned.definition())).contains("40 %", "* 40").doesNotContain("20 %");
      assertThat(guard(pinned)).contains("40 %", "* 40").doesNotContain("20 %");
    }
    assertThat(library.find("node-retire").orElseThrow().pin().digest())
        .isEqualTo(load("").find("node-retire").orElseThrow().pin().digest());
  }

  @ParameterizedTest
  @CsvSource({
    "pod-pending-resolve,params.percent > 20 && steps.it.waiting > 0",
    "pod-crashloop-recover,steps.trace.way.hasValue()",
    "image-pull-recover,steps.trace.way.hasValue()"
  })
  void ownStepsCanReadReleasedParametersAndOutputs(String runbook, String condition)
      throws IOException {
    String settings =
        "  %s: { steps: { before-change: [{ run: preflight, when: '%s' }] } }"
            .formatted(runbook, condition);
    Path file =
        Files.writeString(
            folder.resolve("tasuki.yml"),
            INSTALLATION.replace("node-replace, node-retire", runbook) + settings);
    Library library =
        Library.load(ConfigurationReader.read(file, new TreeMap<>()).configuration().orElseThrow());

    assertThat(Json.write(library.find(runbook).orElseThrow().definition())).contains(condition);
  }

  @Test
  void theNarrowestSettingHoldsAlsoForAChildOnItsOwnTarget() throws IOException {
    Library library = load(BY_TARGET + "parent: { limits: { notReadyPercent: 33 } }");
    PinnedRunbook parent =
        Json.read(Json.write(library.find("parent").orElseThrow().pin()), PinnedRunbook.class);

    assertThat(guard(parent)).contains("33 %");
    Map.of("prod-a", "10 %", "prod-b", "40 %", "stage-a", "50 %")
        .forEach((name, value) -> {
          CheckedRunbook alone = library.find("node-replace").orElseThrow().on(cluster(name));
          assertThat(guard(alone.pin())).contains(value);
          assertThat(guard(parent.child("node-replace", cluster(name)))).contains(value);
        });
  }

  @Test
  void aFailureOrASourceIsSwitchedOffAndTheOthersStartLess() throws IOException {
    CheckedRunbook runbook =
        load("node-replace: { triggers: { start: propose, sources: { datadog: off }, alerts: { kubelet-down: off } } }")
            .find("node-replace")
            .orElseThrow();

    assertThat(starts(runbook, "alertmanager", "node-not-ready"))
        .containsExactly(TriggerStart.PROPOSE);
    assertThat(starts(runbook, "datadog", "node-not-ready")).isEmpty();
    assertThat(starts(runbook, "alertmanager", "kubelet-down")).isEmpty();
  }

  private static List<TriggerStart> starts(CheckedRunbook runbook, String source, String failure) {
    Map<String, Object> object = Map.of("cluster", "prod-a", "nodeName", "n1");
    return TriggerMatcher.match(
            runbook.definition(),
            source,
            new TreeMap<>(Map.of("source", source, "failure", failure, "object", object)))
        .matches()
        .stream()
        .map(TriggerMatcher.Match::start)
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "limits: { notReadyPercnt: 40 }       | has no limit \"notReadyPercnt\"",
        "limits: { notReadyPercent: 90 }      | expected at most 50",
        "parameters: { patiense: 1m }         | has no parameter \"patiense\"",
        "parameters: { patience: 2h }         | the default is \"2h\"",
        "triggers: { alerts: { Kubelet: off } } | names \"Kubelet\"",
        "triggers: { add: [{ source: sns }] } | the trigger does not",
        "steps: { on-failure: [nobody] }      | there is no block \"nobody\"",
        "steps: { finally: [node-survey] }    | node"
      })
  void wrongSettingsLeaveTheRunbookAndItsParentOut(String setting, String message)
      throws IOException {
    Library library = load("node-replace: { " + setting + " }");

    assertThat(library.runbooks()).containsOnlyKeys("node-retire");
    assertThat(library.problemsOfSettings().get("node-replace"))
        .anyMatch(
            one -> one.message().contains(message) && one.place().file().endsWith("tasuki.yml"));
  }

  @Test
  void theSettingsOfARunbookThatIsLeftOutAnywayAreSaidToBeUnchecked() throws IOException {
    Files.writeString(
        folder.resolve("broken.yaml"),
        PARENT.replace("parent", "broken").replace("node-replace", "nobody"));

    assertThat(load("broken: { limits: { any: 1 } }").problemsOfSettings().get("broken"))
        .singleElement()
        .matches(one -> one.message().contains("not checked"))
        .matches(one -> one.hint().orElseThrow().contains("\"nobody\""));
  }

  @Test
  void aFormLeavesOutADefaultThatDependsOnTheTarget() throws IOException {
    CheckedRunbook runbook =
        load("node-replace: { parameters: { steady: 1m }, targets: { prod-a: { parameters: { patience: 9m } } } }")
            .find("node-replace")
            .orElseThrow();

    assertThat(runbook.definition().parameters().stream().map(runbook::onAnyTarget))
        .filteredOn(field -> field.defaultValue().isPresent() || field.required())
        .extracting(Parameter::name)
        .containsExactly("node", "steady");
  }

  @Test
  void aMisspeltRunbookTargetOrEnvironmentIsAnsweredWithTheNearest() throws IOException {
    assertThat(load("node-replac: { owner: '@sre' }").problemsOfSettings().get("node-replac"))
        .flatExtracting(one -> one.hint().stream().toList())
        .containsExactly("did you mean \"node-replace\"?");
    Loaded loaded =
        read("node-replace: { targets: { prod-aa: {} }, environments: { stagin: {} } }");
    assertThat(loaded.configuration()).isEmpty();
    assertThat(loaded.problems())
        .extracting(Problem::hint)
        .extracting(hint -> hint.orElse(""))
        .containsExactly("did you mean \"prod-a\"?", "did you mean \"staging\"?");
  }
}

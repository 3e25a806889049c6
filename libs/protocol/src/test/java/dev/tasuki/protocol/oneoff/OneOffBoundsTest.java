package dev.tasuki.protocol.oneoff;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.OneOffRule;
import dev.tasuki.configuration.policy.Verb;
import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.protocol.approval.GateRequest;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.protocol.policy.GatePolicies;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.draft.pasted.PastedCommands;
import dev.tasuki.runbook.draft.pasted.ScriptPlaces;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OneOffBoundsTest {
  private static final String SETTINGS =
      """
      people:
        members: { aiko: {}, ben: {}, chie: {}, dai: {} }
        groups: { "@sre": [aiko, ben], "@dba": [chie], "@dev": [dai] }
      accounts:
        prod: { id: "111111111111", regions: [ap-northeast-1], owner: "@sre" }
        other: { id: "222222222222", regions: [ap-northeast-1], owner: "@sre" }
      api:
        clients:
          holmes:
            tokens: []
            runbooks: []
            targets: [prod]
            modes: []
            agent: { acts-for: ["@sre", "@dev"] }
      runners:
        hosts:
          ssm: { instances: [i-0123456789abcdef0] }
          identities:
            root: { run-as: root }
            app: { run-as: app, approved-reads: true, secrets: [db, vault] }
          secrets: { db: env:DB, vault: env:VAULT }
          runbooks: []
          targets: [prod]
      policy:
        gates: [{ approvers: ["@owner"] }]
        may: [{ verbs: [execute, view, decide], who: ["@dev"] }]
        break-glass: { group: "@sre", review: "@dba" }
        contain-first: { actions: [kubernetes.cordon], review: "@sre" }
        standing: [{ runbooks: [node-replace], targets: [prod] }]
      """;

  private static final String RULES =
      """
        one-off:
          - who: ["@sre", "api:holmes"]
            targets: [prod]
            actions: [kubernetes.*, aws.iam.*]
            operations: [autoscaling SetDesiredCapacity, ec2 Describe*]
            runners: { hosts: { identity: app, secrets: [db] } }
            approvers: ["@sre", "@dba"]
            break-glass: true
          - { who: [aiko], targets: [prod], operations: [sqs List*], approvers: ["@dba"] }
      """;

  private static final Person AIKO = new Person("aiko", List.of("@sre"));
  private static final Person CHIE = new Person("chie", List.of("@dba"));
  private static final Person DAI = new Person("dai", List.of("@dev"));
  private static final Person HOLMES = new Person("api:holmes", List.of());
  private static final Target PROD =
      new Target("prod", "account", "prod", "ap-northeast-1", "production", "@sre");

  private static final String READ =
      "- { id: look, action: aws.call, with: { service: ec2, operation: DescribeInstances } }\n";

  @TempDir Path folder;

  private Loaded loaded(String rules) throws IOException {
    return ConfigurationReader.read(
        Files.writeString(folder.resolve("tasuki.yml"), SETTINGS + rules), new TreeMap<>());
  }

  private TasukiConfiguration configuration(String rules) throws IOException {
    Loaded loaded = loaded(rules);
    assertThat(loaded.configuration())
        .as("%s", loaded.problems().stream().map(Problem::message).toList())
        .isPresent();
    return loaded.configuration().orElseThrow();
  }

  private PinnedRunbook made(Proposer proposer, String steps) throws IOException {
    return OneOffRunbook.of(
            OneOffBounds.of(configuration(RULES)), proposer, PROD, steps, Locale.ENGLISH)
        .pin(List.of());
  }

  private PinnedRunbook made(String steps) throws IOException {
    return made(Proposer.of(AIKO), steps);
  }

  private static String script(String inputs) {
    return "- { id: it, action: script.run, undo: { none: Gone. }, with: { runner: hosts, %s } }"
        .formatted(inputs);
  }

  private static Step.Action firstAction(PinnedRunbook runbook) {
    return (Step.Action) Outline.of(runbook.definition()).placedSteps().get(1).step();
  }

  private GatePolicy policyOf(PinnedRunbook runbook) throws IOException {
    Step.Group gated = OneOffShape.gatedSteps(runbook);
    return new GatePolicies(configuration(RULES))
        .of(
            new GateRequest(
                OneOff.ID,
                gated.name(),
                Risk.DISRUPTIVE,
                PROD,
                gated.gate().orElseThrow().approvers()));
  }

  @Test
  void withoutARuleTheRefusalShowsOneToWrite() throws IOException {
    OneOffBounds bounds = OneOffBounds.of(configuration(""));
    assertThatThrownBy(
            () -> OneOffRunbook.of(bounds, Proposer.of(AIKO), PROD, READ, Locale.ENGLISH))
        .hasMessageContainingAll(
            "switched off", "policy.one-off", "who: [\"aiko\"], targets: [prod]");
  }

  @Test
  void theRefusalOfAPastedUncordonSaysWhyTheActionOfThatNameIsNotEnough() throws IOException {
    OneOffRule rule =
        OneOffBounds.of(configuration(RULES.replace("kubernetes.*", "kubernetes.uncordon")))
            .rules()
            .getFirst();
    AllowedCalls calls = new AllowedCalls(rule, Map.of(), "the line");

    assertThatThrownBy(() ->
            calls.check(
                "kubernetes.set-field", new TreeMap<>(Map.of("field", "/spec/unschedulable"))))
        .hasMessageContainingAll("needs \"kubernetes.set-field\"", "is not enough", "dangerous");
    assertThatThrownBy(() ->
            calls.check("kubernetes.set-field", new TreeMap<>(Map.of("field", "/spec/paused"))))
        .hasMessageNotContaining("uncordon");
  }

  @Test
  void aDisruptiveScriptGetsTheIdentityOfTheRuleAndNoLock() throws IOException {
    PinnedRunbook runbook =
        made(script("script: 'echo ${HOME}', secrets: { PASSWORD: secret:runner/db }"));
    assertThat(firstAction(runbook).with())
        .containsEntry("identity", "app")
        .containsEntry("script", "echo $${HOME}")
        .doesNotContainKey("unbound");
    assertThat(Outline.of(runbook.definition()).placedSteps()).noneMatch(PlacedStep::isLocked);
  }

  @Test
  void approversAreToldOfCalledFilesInWordsThatTheAuthorCannotChoose() throws IOException {
    assertThat(firstAction(made(script("script: /opt/fix.sh, unbound: It is reviewed."))).with())
        .containsEntry("unbound", "A one-off run reads no file before its approval.");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          script: id, identity: root | does not run under the identity
          script: id, secrets: { A: secret:runner/vault } | runners.hosts.secrets
          script: id, host: "${target.name}" | The input "host" of "it" is computed
          script: id, env: { A: "${run.id}" } | The input "env" of "it" is computed
          """)
  void aScriptGetsNothingBeyondTheRule(String inputs, String refusal) {
    assertThatThrownBy(() -> made(script(inputs))).hasMessageContaining(refusal);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          { action: aws.call, with: { service: rds, operation: DescribeDBInstances } } | rds DescribeDBInstances
          { action: dns.lookup, with: { name: example.com } } | needs "dns.lookup"
          { action: script.read, with: { runner: hosts, script: id } } | claims to read
          { action: script.read, with: { runner: elsewhere, script: id } } | "runners"
          { action: script.preview, with: { runner: hosts, script: id } } | script.preview
          { id: it, action: script.run, with: { runner: hosts, script: id }, undo: [{ action: dns.lookup, with: { name: example.com } }] } | The undo of "it"
          { id: it, action: script.run, with: { runner: hosts, script: id }, undo: [{ id: back, action: script.run, with: { runner: elsewhere, script: id } }] } | "runners"
          { id: it, action: script.run, with: { runner: hosts, script: [5], env: 5 }, undo: { none: No. } } | Line 2 of the steps
          { when: "true", wait: 5s } | uses "when"
          { id: it, action: script.run, with: { runner: hosts, script: id }, undo: { none: No. }, risk: dangerous } | uses "risk"
          { target: other, steps: [{ wait: 5s }] } | uses "target"
          { id: it, gate: Really?, action: script.run, with: { runner: hosts, script: id }, undo: { none: No. } } | uses "gate"
          { lock: mine, steps: [{ wait: 5s }] } | uses "lock"
          { steps: [{ wait: 5s }], finally: [{ wait: 5s }] } | uses "finally"
          { id: it, foreach: { in: "[1]", as: one }, steps: [{ wait: 5s }] } | uses "foreach"
          { run: node-replace } | uses "run"
          { action: aws.call, with: { service: ec2, operation: DescribeInstances, params: { instanceIds: ["${steps.look.reservations[0].ownerId}"] } } } | is computed
          { action: aws.call, with: { service: ec2, operation: DescribeInstances, params: { instanceIds: [secret:env/KEY] } } } | refers to a secret
          """)
  void aStepOutsideTheRuleIsRefusedWithItsReason(String step, String refusal) {
    assertThatThrownBy(() -> made(READ + "- " + step)).hasMessageContaining(refusal);
  }

  @Test
  void anUndoTakesWhatDiffersFromTheResultOfItsChange() throws IOException {
    String steps =
        """
        - id: up
          action: kubernetes.scale
          with: { kind: Deployment, namespace: shop, name: api, replicas: 6 }
          undo:
            - id: down
              action: kubernetes.scale
              with: { kind: Deployment, namespace: shop, name: NAME, from: 6, replicas: COUNT }
        """;
    OneOffBounds bounds = OneOffBounds.of(configuration(RULES));
    Target cluster = new Target("prod", "cluster", "prod", "", "production", "@sre");
    BiFunction<String, String, OneOffRunbook> made =
        (name, replicas) ->
            OneOffRunbook.of(
                bounds,
                Proposer.of(AIKO),
                cluster,
                steps.replace("NAME", name).replace("COUNT", replicas),
                Locale.ENGLISH);
    String previous = "'${steps.up.previous.value()}'";
    assertThat(made.apply("api", previous).approvers()).contains("@sre");
    assertThatThrownBy(() -> made.apply("orders", previous)).hasMessageContaining("The undo of");
    assertThatThrownBy(() -> made.apply("api", "0")).hasMessageContaining("The undo of");
  }

  /** These become several steps, have an undo that is written out, or read an earlier step. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "kubectl -n shop scale deploy/api --replicas=6",
        "kubectl -n shop set resources deploy/api -c api --limits=memory=1Gi",
        "kubectl -n shop delete pod api-1",
        "kubectl -n shop delete configmap old",
        "kubectl -n shop rollout status deploy/api",
        "kubectl drain n1 --ignore-daemonsets --delete-emptydir-data",
        "aws autoscaling set-desired-capacity --auto-scaling-group-name web --desired-capacity 4",
        "on hosts: cd /srv && ./fix.sh \"${HOME}\""
      })
  void whatAPastedLineBecomesLiesWithinTheBounds(String line) throws IOException {
    Target cluster = new Target("prod", "cluster", "prod", "ap-northeast-1", "production", "@sre");
    ScriptPlaces places = new ScriptPlaces(Optional.empty(), Optional.empty(), Set.of("hosts"));
    String steps = PastedCommands.read(line, cluster, places, Locale.ENGLISH).yaml();
    PinnedRunbook runbook =
        OneOffRunbook.of(
                OneOffBounds.of(configuration(RULES)),
                Proposer.of(AIKO),
                cluster,
                steps,
                Locale.ENGLISH)
            .pin(List.of());
    assertThat(Outline.of(runbook.definition()).placedSteps())
        .extracting(it -> OneOffShape.label(it.step()))
        .contains(line);
  }

  @Test
  void aSecretIsNotPreviewedEvenIfItsActionIsAllowed() throws IOException {
    Target cluster = new Target("prod", "cluster", "prod", "", "production", "@sre");
    String steps =
        "- { id: it, undo: { none: No. }, kubernetes.patch: { kind: Secret, namespace: shop, name: db, patch: { data: { a: b } } } }";
    OneOffBounds bounds = OneOffBounds.of(configuration(RULES));
    assertThatThrownBy(
            () -> OneOffRunbook.of(bounds, Proposer.of(AIKO), cluster, steps, Locale.ENGLISH))
        .hasMessageContaining("changes a Secret");
  }

  @Test
  void oneRuleMustAllowAllStepsAndItsApproversAreAsked() throws IOException {
    String queues = "- { action: aws.call, with: { service: sqs, operation: ListQueues } }\n";
    assertThat(policyOf(made(READ)).approvals()).containsExactly(List.of("@sre"));
    assertThat(policyOf(made(queues)).approvals())
        .containsExactly(List.of("@sre"), List.of("@dba"));
    assertThatThrownBy(() -> made(READ + queues)).hasMessageContaining("sqs ListQueues");
  }

  @Test
  void breakGlassNeedsTheRuleAndNoAgentAndNothingElseOpensTheGate() throws IOException {
    GatePolicy ofMember = policyOf(made(READ));
    assertThat(ofMember.breakGlass()).isPresent();
    assertThat(ofMember.contain()).isEmpty();
    assertThat(ofMember.standing()).isFalse();
    assertThat(
            policyOf(made("- { action: aws.call, with: { service: sqs, operation: ListQueues } }"))
                .breakGlass())
        .isEmpty();
    Proposer agent = new Proposer(AIKO, Optional.of(HOLMES.name()));
    assertThat(policyOf(made(agent, READ)).breakGlass()).isEmpty();
    OneOffBounds bounds = OneOffBounds.of(configuration(RULES));
    assertThatThrownBy(() -> bounds.check(bounds.rules().getFirst(), agent, made(READ)))
        .hasMessageContaining("break-glass");
  }

  @Test
  void anAgentCannotProposeForAMemberWhoMayNot() {
    assertThatThrownBy(() -> made(new Proposer(DAI, Optional.of(HOLMES.name())), READ))
        .hasMessageContaining("No rule lets api:holmes + dai propose");
  }

  @Test
  void proposersAndApproversCanSeeARunThroughButAWildcardStartsNone() throws IOException {
    Allowances may = Allowances.of(configuration(RULES));
    assertThat(may.may(DAI, Verb.EXECUTE, OneOff.ID, PROD)).isFalse();
    assertThat(may.mayCommand(DAI, OneOff.ID, "prod", "production", "execute")).isFalse();
    assertThat(may.mayView(DAI, OneOff.ID, PROD)).isTrue();
    assertThat(may.may(CHIE, Verb.DECIDE, OneOff.ID, PROD)).isTrue();
    assertThat(may.mayCommand(CHIE, OneOff.ID, "prod", "production", "execute")).isTrue();
    assertThat(may.mayView(CHIE, OneOff.ID, "other", "production")).isFalse();
    assertThat(may.mayView(CHIE, "node-replace", PROD)).isFalse();
    assertThat(may.mayView(HOLMES, OneOff.ID, PROD)).isTrue();
    assertThat(may.mayCommand(HOLMES, OneOff.ID, "prod", "production", "execute")).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          actions: [aws.call] | "aws.call" is no action
          actions: [script.*] | "script.*" is no action
          actions: ["*"] | "*" is no action
          actions: [kubernetes.scal] | "kubernetes.scal" is no action
          actions: [kubernetes.patch] | the preview of kubernetes.patch
          operations: ["*"] | "*" is no AWS service
          """)
  void aRuleThatIsWiderThanItLooksIsRefused(String key, String problem) throws IOException {
    Loaded loaded =
        loaded(
            "  one-off: [{ who: [aiko], targets: [prod], approvers: ['@sre'], %s }]"
                .formatted(key));
    assertThat(loaded.configuration()).isEmpty();
    assertThat(loaded.problems()).anyMatch(it -> it.message().contains(problem));
  }
}

package dev.tasuki.starter.ring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.activity.UnitsRequest;
import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.expression.Bindings;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.runbook.iam.LeastRights;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.library.RunbookFiles;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.starter.library.RunbookSnapshot;
import dev.tasuki.starter.library.StartableRunbook;
import dev.tasuki.starter.plan.PlannedGates;
import dev.tasuki.starter.run.ConfiguredTargets;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RingRunbookTest {
  private static final List<String> MANY =
      IntStream.range(10, 50).mapToObj(n -> "workload-number-" + n).toList();
  private static final String FILE =
      """
      runbooks: [own]
      shipped: [cloud-audit-restore, eks-upgrade]
      people: { members: { a: {}, b: {} }, groups: { "@dev": [a], "@sre": [b] } }
      policy:
        gates:
          - { environments: [production], approvers: ["@sre"] }
          - { approvers: ["@dev"] }
      clusters:
        shop: { account: prod, kubeconfig: k }
        lab: { kubeconfig: k }
      rings:
        fleet:
          waves:
            - { targets: [dev], soak: 10m }
            - { targets: [stage, prod], at-most: 2, soak: 1h }
        blind: { watch: false, waves: [{ targets: [dev] }] }
        alone: { waves: [{ targets: [lab] }] }
        early: { waves: [{ environments: [staging] }] }
        by-aws: { organization: prod, except: [stage], waves: [{ units: [Test] }, { units: [Live] }] }
        wide: { waves: [{ units: [Many] }] }
      accounts:
        dev: { id: "111111111111", regions: [us-east-1], environment: staging }
        stage: { id: "222222222222", regions: [us-east-1], environment: staging }
        prod: { id: "333333333333", regions: [us-east-1] }
      """
          + MANY.stream()
              .map("  %s: { id: '444444444444', regions: [us-east-1], unit: Many }\n"::formatted)
              .collect(Collectors.joining());
  private static final String AUDIT = "cloud-audit-restore";

  @TempDir static Path folder;
  private static TasukiConfiguration english;
  private static TasukiConfiguration japanese;
  private static SortedMap<String, StartableRunbook> runbooks;

  @BeforeAll
  static void read() throws IOException {
    Files.writeString(
        Files.createDirectory(folder.resolve("own")).resolve("renamed.yaml"),
        """
        runbook: renamed
        title: Has a renamed parameter
        category: test
        owner: "@sre"
        target: account
        parameters: { replica: { type: string, formerly: reader } }
        steps: [{ assert: params.replica != "", message: It is empty. }]
        """);
    english = configuration(FILE);
    japanese = configuration("language: ja\n" + FILE);
    runbooks =
        RunbookSnapshot.of(Library.load(english), RunbookFiles.NONE, Locale.ENGLISH).runbooks();
  }

  private static TasukiConfiguration configuration(String text) throws IOException {
    var loaded =
        ConfigurationReader.read(
            Files.writeString(folder.resolve("tasuki.yml"), text), new TreeMap<>());
    return loaded.configuration().orElseThrow(() -> new AssertionError(loaded.problems()));
  }

  private static RingRunbook over(String ring, Map<String, Object> given) {
    return over(english, AUDIT, ring, given, Mode.EXECUTE);
  }

  private static RingRunbook over(
      TasukiConfiguration in, String id, String ring, Map<String, Object> given, Mode mode) {
    StartRequest request =
        new StartRequest(
            id,
            Optional.of(ring),
            new TreeMap<>(given),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    return new ConfiguredTargets(in)
        .overRing(Optional.ofNullable(runbooks.get(id)).orElseThrow(), request, mode)
        .orElseThrow();
  }

  private static List<PlanAnswer.PlannedGate> waves(RingRunbook ring) {
    return new PlannedGates(english, new ConfiguredTargets(english))
        .of(ring.pin(), ring.target(), "c", Template::text).stream()
            .filter(approval -> approval.step().startsWith("wave"))
            .toList();
  }

  private static <T extends Step> List<T> steps(RingRunbook ring, Class<T> kind) {
    return Outline.of(ring.definition()).placedSteps().stream()
        .map(PlacedStep::step)
        .filter(kind::isInstance)
        .map(kind::cast)
        .toList();
  }

  @Test
  void aValueForOneTargetWinsOverTheGeneralOneUnderEitherNameOfTheParameter() {
    Map<String, Object> given = Map.of("reader", "a", "stage.replica", "b", "prod.reader", "c");

    assertThat(over(english, "renamed", "fleet", given, Mode.DIAGNOSE).parameters(new TreeMap<>()))
        .containsEntry("dev.replica", "a")
        .containsEntry("stage.replica", "b")
        .containsEntry("prod.replica", "c");
  }

  @Test
  void eachWaveIsAskedWithItsTargetsAndAMixedOneUnderThePolicyOfProduction() {
    assertThat(waves(over("fleet", Map.of())))
        .extracting(approval -> approval.ask() + " " + approval.approvals())
        .containsExactly(
            "Wave 1 of 2: run cloud-audit-restore on dev? [[@dev]]",
            "Wave 2 of 2: run cloud-audit-restore on stage, prod? [[@sre]]");
    assertThat(waves(over(japanese, AUDIT, "fleet", Map.of(), Mode.EXECUTE)).getFirst().ask())
        .isEqualTo("ウェーブ 1/2: dev で cloud-audit-restore を実行しますか？");
  }

  @Test
  void eachChildIsTheRunbookAsItIsOnItsOwnTarget() {
    RingRunbook ring = over("fleet", Map.of());
    assertThat(steps(ring, Step.Run.class))
        .extracting(run -> run.cover().target().orElseThrow().text())
        .containsExactly("dev", "stage", "prod");
    assertThat(ring.pin().child(AUDIT, ring.targets().getFirst()).definition())
        .isEqualTo(ring.each().definition());
    assertThat(steps(ring, Step.Parallel.class))
        .anyMatch(both -> both.name().equals("wave2Part1") && both.branches().size() == 2);
    assertThat(steps(ring, Step.Wait.class))
        .extracting(wait -> wait.time().text())
        .containsExactly("600s");
  }

  @Test
  void aRunbookForClustersTakesThoseOfTheAccountsAndSkipsWavesWithout() {
    assertThat(
            waves(over(english, "eks-upgrade", "fleet", Map.of("version", "1.34"), Mode.EXECUTE)))
        .extracting(PlanAnswer.PlannedGate::ask)
        .containsExactly("Wave 1 of 1: run eks-upgrade on shop?");
  }

  @Test
  void aWaveWithMoreNamesThanAQuestionShowsIsAskedInParts() {
    List<String> asked = waves(over("wide", Map.of())).stream().map(it -> it.ask()).toList();
    assertThat(asked).hasSize(2).allMatch(ask -> ask.length() < 600);
    assertThat(asked.stream().flatMap(ask -> MANY.stream().filter(ask::contains)))
        .containsExactlyElementsOf(MANY);
    assertThat(steps(over("wide", Map.of()), Step.Action.class))
        .filteredOn(read -> read.name().endsWith("After2"))
        .as("watched after the last part")
        .hasSameSizeAs(MANY);
  }

  @Test
  void aQuestionSaysWhereNothingCanBeWatchedAndARingMayWatchNothing() {
    RingRunbook alone =
        over(english, "eks-upgrade", "alone", Map.of("version", "1.34"), Mode.EXECUTE);
    assertThat(waves(alone).getFirst().ask()).endsWith("so watch them yourself.");
    assertThat(steps(alone, Step.Action.class)).isEmpty();
    assertThat(steps(over("blind", Map.of()), Step.Action.class)).isEmpty();
  }

  @Test
  void theReadingRoleOfAnAccountInARingMayReadItsAlarms() {
    assertThat(english.accounts().values())
        .allMatch(account ->
            new LeastRights(english, account, List.of())
                .read().direct().stream()
                    .anyMatch(it -> it.actions().contains("cloudwatch:DescribeAlarms")));
  }

  @Test
  void aRingCountsAsProductionUnlessAllOfItIsElsewhere() {
    assertThat(over("fleet", Map.of()).target().environment()).isEqualTo("production");
    assertThat(over("early", Map.of()).target().environment()).isEqualTo("staging");
  }

  @Test
  void aDiagnosisAsksNobodyAndDoesNotWait() {
    RingRunbook ring = over(english, AUDIT, "fleet", Map.of(), Mode.DIAGNOSE);
    assertThat(steps(ring, Step.class))
        .noneMatch(step -> step.gate().isPresent() || step instanceof Step.Wait);
  }

  @Test
  void aTargetMayHaveItsOwnValueAndNoValueIsEvaluated() {
    RingRunbook ring = over("fleet", Map.of("trail", "main", "prod.trail", "${1+1}$${x}"));
    assertThat(steps(ring, Step.Run.class))
        .extracting(run ->
            Expressions.text(
                new Template(String.valueOf(run.with().get("trail"))), Bindings.of(Map.of())))
        .containsExactly("main", "main", "${1+1}$${x}");
    assertThat(ring.parameters(new TreeMap<>()))
        .containsEntry("dev.trail", "main")
        .containsEntry("baseline", true);
    assertThat(ring.pin().digest())
        .isNotEqualTo(over("fleet", Map.of("trail", "main")).pin().digest());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cloud-audit-restore | fleet | shop.trail    | is for no target of this run            | どの対象
          cloud-audit-restore | fleet | prod.baseline | for the target "prod": parameter baseline | 対象「prod」
          eks-upgrade         | early | version       | has 0 targets of the kind "cluster"     | リング「early」
          """)
  void whatDoesNotFitStartsNothing(String id, String ring, String name, String en, String ja) {
    Text message =
        CauseText.message(
            catchThrowable(() -> over(english, id, ring, Map.of(name, "x"), Mode.EXECUTE)));
    assertThat(message.english()).contains(en);
    assertThat(message.in(Locale.JAPANESE)).contains(ja);
  }

  @Test
  void unitsOfAwsAreResolvedAtEachStartAndAnEmptyWaveIsRefused() {
    List<UnitsRequest.Member> members =
        new ArrayList<>(
            List.of(
                new UnitsRequest.Member("Test", "ou-1", "222222222222"),
                new UnitsRequest.Member("Live", "ou-2", "333333333333")));
    Supplier<RingRunbook> start =
        () ->
            new RingRunbook(
                Objects.requireNonNull(runbooks.get(AUDIT)),
                Objects.requireNonNull(english.rings().get("by-aws")),
                new TargetLookup(english)::find,
                new TreeMap<>(),
                Mode.EXECUTE,
                english,
                (_, _) -> members);
    assertThatThrownBy(start::get)
        .hasMessageContaining("wave 1 of the ring \"by-aws\" has no target");

    members.add(new UnitsRequest.Member("Test", "ou-1", "111111111111"));
    assertThat(start.get().targets()).extracting("name").containsExactly("dev", "prod");
  }
}

package dev.tasuki.runbook.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.incidents.drill.Inject;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.definition.GuardUse;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Trigger;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.runbook.testing.PersonAct;
import dev.tasuki.runbook.testing.RunbookTest;
import dev.tasuki.runbook.testing.RunbookTestAlert;
import dev.tasuki.runbook.testing.RunbookTestCase;
import dev.tasuki.runbook.testing.RunbookTestParser;
import dev.tasuki.runbook.trigger.TriggerMatcher;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.problem.Problems;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each shipped runbook has each kind of case. {@code ShippedRunbookTestsIT} runs them. */
final class ShippedCasesTest {
  private static final Library SHIPPED = Library.load(List.of(), StandardCatalogue.get());
  private static final List<RunbookTest> RUNBOOK_TESTS =
      Library.shippedTests().stream()
          .map(
              file -> RunbookTestParser.parse(file, SHIPPED.tested(), new Problems()).orElseThrow())
          .toList();

  static Stream<Named<RunbookTest>> tests() {
    assertThat(RUNBOOK_TESTS)
        .extracting(RunbookTest::runbook)
        .hasSameElementsAs(SHIPPED.runbooks().keySet());
    // What plants logs for a drill neither diagnoses nor fixes.
    return RUNBOOK_TESTS.stream()
        .filter(test -> !test.runbook().equals(Inject.PLANTS_LOGS))
        .map(test -> Named.of(test.runbook(), test));
  }

  /** Without those that only look, remind or page. */
  static Stream<Named<RunbookTest>> testsOfFixes() {
    return tests()
        .filter(test -> Fixes.is(runbook(test.getPayload())))
        .filter(test -> runbook(test.getPayload()).definition().target() != TargetKind.NONE);
  }

  @ParameterizedTest
  @MethodSource("testsOfFixes")
  void oneDiagnosesOneFixesAndOneTakesBack(RunbookTest test) {
    assertThat(
            names(
                test,
                one ->
                    one.mode() == Mode.DIAGNOSE
                        && changesNothing(one)
                        && one.expect().message().isPresent()))
        .as("diagnoses")
        .isNotEmpty();
    assertThat(
            names(
                test,
                one ->
                    ends(one, RunState.DONE)
                        && one.expect().ran().isPresent()
                        && !changesNothing(one)))
        .as("mends")
        .isNotEmpty();
    assertThat(
            names(
                test,
                one ->
                    !changesNothing(one)
                        && one.people().stream().anyMatch(ShippedCasesTest::takesBack)))
        .as("takes back")
        .isNotEmpty();
  }

  /** A case with {@code holds: false} would pass whatever the guard checks. */
  @ParameterizedTest
  @MethodSource("tests")
  void eachGuardAndPremiseStopsAnApprovedRunByWhatItReads(RunbookTest test) {
    // The runbooks of incidents ask for no approval.
    boolean leads = runbook(test).definition().category().equals("incident");
    for (String guard : ownGuards(runbook(test).definition())) {
      assertThat(
              names(
                  test,
                  one ->
                      one.answers().keySet().stream().anyMatch(key -> key.startsWith(guard + "/"))
                          && !one.answers().containsKey(guard)
                          && differs(test, one, guard)
                          && (leads
                              || one.people().stream()
                                  .anyMatch(act -> act.deed() instanceof PersonAct.Deed.Approve))
                          && ends(one, RunState.NO_ACTION, RunState.ABORTED, RunState.FAILED)))
          .as("cases in which %s does not hold", guard)
          .isNotEmpty();
    }
  }

  @ParameterizedTest
  @MethodSource("tests")
  void eachTriggerHearsTheAlertOfACase(RunbookTest test) {
    RunbookDefinition it = runbook(test).definition();
    for (Trigger trigger : it.triggers()) {
      assertThat(
              names(test, one -> one.alert().filter(alert -> fits(it, trigger, alert)).isPresent()))
          .as("cases for %s", trigger.when().text())
          .isNotEmpty();
    }
  }

  @ParameterizedTest
  @MethodSource("testsOfFixes")
  void evidenceComesBeforeTheFirstQuestion(RunbookTest test) {
    assertThat(
            runbook(test).definition().body().stream()
                .flatMap(phase -> phase.steps().stream())
                .flatMap(ShippedCasesTest::andInside)
                .takeWhile(step -> step.cover().gate().isEmpty())
                .anyMatch(step -> step instanceof Step.Action read && read.evidence().isPresent()))
        .isTrue();
  }

  /** Those of a child runbook are checked by its own tests. */
  private static List<String> ownGuards(RunbookDefinition runbook) {
    Stream<Step> steps =
        runbook.body().stream()
            .flatMap(phase -> phase.steps().stream())
            .flatMap(ShippedCasesTest::andInside);
    return Stream.of(
            runbook.premise().stream(),
            runbook.cover().guards().stream(),
            steps.flatMap(step -> step.cover().guards().stream()))
        .flatMap(uses -> uses)
        .map(GuardUse::guard)
        .distinct()
        .toList();
  }

  /** Whether the case answers the guard otherwise than the first case that fixes. */
  private static boolean differs(RunbookTest test, RunbookTestCase one, String guard) {
    RunbookTestCase mends =
        test.cases().stream()
            .filter(other -> other.mode() == Mode.EXECUTE && ends(other, RunState.DONE))
            .findFirst()
            .orElseThrow();
    return one.answers().entrySet().stream()
        .filter(answer -> answer.getKey().startsWith(guard + "/"))
        .anyMatch(answer -> !answer.getValue().equals(mends.answers().get(answer.getKey())));
  }

  private static boolean fits(RunbookDefinition runbook, Trigger trigger, RunbookTestAlert alert) {
    try {
      return TriggerMatcher.hears(trigger, alert.source())
          && !TriggerMatcher.ask(runbook, trigger, alert.seen(RunbookTestCase.BEGINS)).isEmpty();
    } catch (RunbookException e) {
      if (Expressions.lacksKey(e)) {
        return false;
      }
      throw e;
    }
  }

  private static Stream<Step> andInside(Step step) {
    return Stream.concat(
        Stream.of(step), step.children().stream().flatMap(ShippedCasesTest::andInside));
  }

  private static boolean takesBack(PersonAct act) {
    return act.deed() instanceof PersonAct.Deed.Choose order
        && List.of("undo", "abort").contains(order.way())
        && !order.leave();
  }

  private static boolean changesNothing(RunbookTestCase one) {
    return one.expect().ran().filter(ran -> ran.value().isEmpty()).isPresent();
  }

  private static boolean ends(RunbookTestCase one, RunState... states) {
    return one.expect().outcome().filter(end -> List.of(states).contains(end.value())).isPresent();
  }

  private static List<String> names(RunbookTest test, Predicate<RunbookTestCase> kind) {
    return test.cases().stream().filter(kind).map(RunbookTestCase::name).toList();
  }

  private static CheckedRunbook runbook(RunbookTest test) {
    return SHIPPED.find(test.runbook()).orElseThrow();
  }
}

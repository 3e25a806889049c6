package dev.tasuki.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.dispatch.Switches;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.asked.ApprovalCard;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Both guarantees hold for a plug-in's change, also if its jar is replaced during the run. */
class PluginVersionsTest {
  private static final String SET =
      """
      - id: flip
        action: flags.set
        with: { flag: a, value: new }
        gate: Flip it?
      """;
  private static final String FAIL =
      "- { assert: 'run.drill', message: It did not help., on-failure: undo }\n";
  private static final String CHAINED =
      """
      - id: both
        gate: Flip them?
        steps:
          - { id: first, action: flags.set, with: { flag: a, value: new } }
          - { id: second, action: flags.set, with: { flag: b, value: "${steps.first.previous}" } }
      """;

  private final PluginRun run = new PluginRun();
  private final FlagPlugin plugin = run.plugin;

  @AfterEach
  void close() {
    run.close();
  }

  private static List<DeclaredAction> jar(String version, Repeat repeat) {
    return FlagPlugin.version(version, Risk.REVERSIBLE, repeat);
  }

  private Runnable lostWhileInstalling(List<DeclaredAction> next) {
    return () -> {
      run.install(next);
      throw new RunbookException(RunbookError.OUTCOME_UNKNOWN, "the connection was cut");
    };
  }

  private static void reject() {
    throw new RunbookException(RunbookError.TARGET_INVALID, "the service has failed");
  }

  private void assertEnds(RunState state, String... writes) {
    assertThat(run.atRest().state()).as("%s", run.atRest().open()).isEqualTo(state);
    assertThat(plugin.writes).containsExactly(writes);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "  keep: { length: size(result.previous) }\n",
        "  keep: { broken: int(result.previous) }\n  on-failure: undo\n"
      })
  void aNewJarProbesAndUndoesWithTheOutputWhateverTheStepKeeps(String keep) {
    plugin.afterWrite.add(lostWhileInstalling(jar("v2", Repeat.PROBE)));
    run.start(jar("v1", Repeat.PROBE), SET + keep + FAIL);
    assertThat(run.request().asides().getFirst().input())
        .isEqualTo(Map.of("flag", "a", "previous", "known when it runs"));
    run.approve();

    assertEnds(
        keep.contains("broken") ? RunState.FAILED : RunState.REFUSED, "v1 a=new", "v2 a=old-a");
    assertThat(run.entries)
        .filteredOn(entry -> entry.kind().equals("intent"))
        .extracting(entry -> entry.details().get("implementation"))
        .containsExactly("flags v1", "flags v2");
    assertThat(run.checkedChanges).isNotEmpty().allMatch(Switches.Change::place);
  }

  @Test
  void anUndoAsksForAnOutputThatNobodyKnows() {
    plugin.afterWrite.add(lostWhileInstalling(jar("v1", Repeat.ASK)));
    run.start(jar("v1", Repeat.ASK), SET + FAIL);
    run.approve();
    run.order(WayOn.DONE);

    assertThat(run.held().path()).isEqualTo("flip/undo");
    assertThat(run.held().changeable()).containsExactly("previous");
    assertThatThrownBy(() -> run.order(WayOn.RETRY)).hasStackTraceContaining("needs values");
    assertThatThrownBy(() -> run.order(WayOn.RETRY, Map.of("previous", "x", "flag", "b")))
        .hasStackTraceContaining("takes no others");
    assertThatThrownBy(() -> run.order(WayOn.RETRY, Map.of("previous", List.of(1))))
        .hasStackTraceContaining("previous");
    run.order(WayOn.RETRY, Map.of("previous", "typed"));
    assertEnds(RunState.REFUSED, "v1 a=new", "v1 a=typed");
  }

  @Test
  void anOutputThatAResponderEntersServesTheUndo() {
    plugin.afterWrite.add(lostWhileInstalling(jar("v1", Repeat.ASK)));
    run.start(jar("v1", Repeat.ASK), SET + FAIL);
    run.approve();
    run.order(WayOn.DONE, Map.of("previous", "typed"));

    assertEnds(RunState.REFUSED, "v1 a=new", "v1 a=typed");
  }

  @ParameterizedTest
  @EnumSource(names = {"DONE", "ABORT"})
  void theOutputOfARetryDoesNotUndoAnAttemptThatFailedHalfway(WayOn answer) {
    plugin.afterWrite.add(PluginVersionsTest::reject);
    run.start(jar("v1", Repeat.ASK), SET + FAIL);
    run.approve();
    run.order(WayOn.RETRY);

    assertThat(run.held().code()).isEqualTo(RunbookError.UNDO_VALUES_UNKNOWN.id());
    run.order(answer);
    assertEnds(RunState.REFUSED, "v1 a=new", "v1 a=new", "v1 a=new");
  }

  @Test
  void aNewJarAsksAgainAndSoDoesAFactThatOnlyItHas() {
    run.start(jar("v1", Repeat.ASK), SET);
    assertThat(
            ApprovalCard.of(run.atRest(), run.request(), Locale.ENGLISH, time -> time)
                .changes()
                .getFirst()
                .details()
                .toString())
        .contains("Implementation", "flags v1");
    run.install(jar("v2", Repeat.ASK));
    run.approve();
    assertThat(Text.inEnglish(run.request().differenceTexts()).toString())
        .contains("flags v1", "flags v2");
    plugin.flags.put("owner", "dba");
    run.approve();
    assertThat(Text.inEnglish(run.request().differenceTexts()).toString()).contains("owner-v2");
    assertThat(plugin.writes).isEmpty();
    run.approve();

    assertEnds(RunState.DONE, "v2 a=new");
  }

  @Test
  void inputsThatWereUnknownAtTheGateNeedOneApprovalWithTheSameJar() {
    run.start(jar("v1", Repeat.ASK), CHAINED + FAIL);
    run.approve();

    assertEnds(RunState.REFUSED, "v1 a=new", "v1 b=old-a", "v1 b=old-b", "v1 a=old-a");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        CHAINED,
        """
        - id: all
          gate: Flip them?
          foreach: { in: '[["a", "new"], ["b", "old-a"]]', as: pair }
          steps:
            - { id: flip, action: flags.set, with: { flag: "${pair[0]}", value: "${pair[1]}" } }
        """
      })
  void aJarThatIsReplacedBetweenTwoStepsOfAGateAsksAgain(String steps) {
    plugin.afterWrite.add(() -> run.install(jar("v2", Repeat.ASK)));
    run.start(jar("v1", Repeat.ASK), steps);
    run.approve();
    assertThat(Text.inEnglish(run.request().differenceTexts()).toString())
        .contains("flags v1", "flags v2");
    run.approve();

    assertEnds(RunState.DONE, "v1 a=new", "v2 b=old-a");
  }

  @Test
  void replacingAnInputThatWasApprovedAsAnExpressionAsksAgain() {
    plugin.beforeWrite.addAll(List.of(() -> {}, PluginVersionsTest::reject));
    run.start(jar("v1", Repeat.ASK), CHAINED);
    run.approve();
    run.order(WayOn.RETRY, Map.of("value", "other"));
    run.approve();

    assertEnds(RunState.DONE, "v1 a=new", "v1 b=other");
  }

  @Test
  void aChangeThatDidNotHappenIsRepeatedByANewJarOnlyAfterAnApproval() {
    plugin.beforeWrite.add(lostWhileInstalling(jar("v2", Repeat.PROBE)));
    run.start(jar("v1", Repeat.PROBE), SET);
    run.approve();
    assertThat(run.request().revision()).isEqualTo(2);
    run.approve();

    assertEnds(RunState.DONE, "v2 a=new");
  }

  @ParameterizedTest
  @EnumSource(names = {"SAFE", "TOKEN"})
  void aLostAttemptStaysUnknownUntilANewJarHasRepeatedItWithTheSameToken(Repeat repeat) {
    plugin.afterWrite.add(lostWhileInstalling(jar("v2", repeat)));
    run.start(jar("v1", repeat), SET + FAIL);
    run.approve();
    assertThat(run.held().unknown()).isTrue();
    run.order(WayOn.RETRY);
    run.decide(Verdict.DENY);
    assertThat(run.held().unknown()).isTrue();
    assertThat(run.held().changeable()).isEmpty();
    run.order(WayOn.RETRY);
    assertThat(run.request().revision()).isEqualTo(3);
    run.install(List.of());
    run.approve();
    assertThat(run.held().unknown()).isTrue();
    run.install(jar("v2", repeat));
    run.order(WayOn.RETRY);
    run.approve();

    assertEnds(RunState.REFUSED, "v1 a=new", "v2 a=old-a");
    assertThat(plugin.tokens.get(1)).isEqualTo(plugin.tokens.getFirst());
  }

  @Test
  void aChangeThatDidNotHappenTwiceIsNotUndone() {
    plugin.beforeWrite.add(lostWhileInstalling(jar("v1", Repeat.PROBE)));
    plugin.beforeWrite.add(lostWhileInstalling(jar("v2", Repeat.PROBE)));
    run.start(jar("v1", Repeat.PROBE), SET);
    run.approve();
    run.decide(Verdict.DENY);

    assertEnds(RunState.DENIED);
  }

  @Test
  void writtenUndoAndFinallyStepsRunWithANewJarUnderTheEarlierApproval() {
    plugin.afterWrite.add(() -> run.install(jar("v2", Repeat.ASK)));
    run.start(
        jar("v1", Repeat.ASK),
        """
        - id: all
          gate: Flip it?
          steps:
            - id: flip
              action: flags.set
              with: { flag: a, value: new }
              undo:
                - { id: back, action: flags.set, with: { flag: a, value: undone } }
          finally:
            - { id: tidy, action: flags.set, with: { flag: b, value: tidied } }
        """
            + FAIL);
    run.approve();

    assertEnds(RunState.REFUSED, "v1 a=new", "v2 b=tidied", "v2 a=undone");
  }

  @Test
  void anAbortAtTheApprovalOfARepeatAsksWhatHappened() {
    plugin.beforeWrite.add(lostWhileInstalling(jar("v2", Repeat.TOKEN)));
    run.start(jar("v1", Repeat.TOKEN), SET);
    run.approve();
    run.order(WayOn.RETRY);
    assertThat(Text.inEnglish(run.request().differenceTexts()).toString()).contains("was lost");
    run.abortWithUndo();
    assertThat(run.held().unknown()).isTrue();
    run.order(WayOn.SKIP);

    assertEnds(RunState.ABORTED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"missing", "broken", "incompatible"})
  void aRetryProbesAgainIfTheWorkerLackedTheRightJar(String fault) {
    if (fault.equals("broken")) {
      run.whyUnusable = Optional.of(Text.literal("flags.jar lacks a class"));
    }
    plugin.afterWrite.add(
        lostWhileInstalling(fault.equals("incompatible") ? jar("v2", Repeat.SAFE) : List.of()));
    run.start(jar("v1", Repeat.PROBE), SET);
    run.approve();
    run.order(WayOn.RETRY);
    assertThat(run.held().unknown()).isTrue();
    run.install(jar("v1", Repeat.PROBE));
    run.order(WayOn.RETRY);

    assertEnds(RunState.DONE, "v1 a=new");
    assertThat(plugin.tokens).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"READ, REVERSIBLE", "REVERSIBLE, READ", "REVERSIBLE, DANGEROUS"})
  void anotherRiskChangesNothingUntilTheRightJarIsBack(Risk pinned, Risk other) {
    run.install(FlagPlugin.version("v2", other, Repeat.SAFE));
    run.startPinning(
        FlagPlugin.version("v1", pinned, Repeat.SAFE),
        "- { id: flip, action: flags.set, with: { flag: a, value: new } }");
    assertThat(run.held().why())
        .contains("risk was " + pinned.word() + " and is now " + other.word());
    assertThat(run.atRest().changes()).isEmpty();
    run.install(FlagPlugin.version("v1", pinned, Repeat.SAFE));
    run.order(WayOn.RETRY);

    assertEnds(RunState.DONE, "v1 a=new");
  }

  @Test
  void aChildRunPinsItsContractsAndUndoesItsChange() {
    run.children.put(
        "inner",
        """
        - { id: first, action: flags.set, with: { flag: a, value: new } }
        - { id: second, action: flags.set, with: { flag: b, value: new }, on-failure: undo }
        """);
    // The new jar's change is incompatible, but its undo is not.
    plugin.afterWrite.add(() -> run.install(jar("v2", Repeat.SAFE)));
    run.start(jar("v1", Repeat.ASK), "- { id: child, run: inner, on-failure: undo }");

    assertEnds(RunState.FAILED, "v1 a=new", "v2 a=old-a");
  }

  @Test
  void withoutThePluginNobodyIsAskedAndAnUndoWaitsForIt() {
    plugin.afterWrite.add(() -> run.install(List.of()));
    run.startPinning(jar("v1", Repeat.ASK), SET + FAIL);
    assertThat(run.held().wayWords()).containsExactly("retry", "undo", "abort");
    run.install(jar("v1", Repeat.ASK));
    run.order(WayOn.RETRY);
    run.approve();
    assertThat(run.held().path()).isEqualTo("flip/undo");
    run.install(jar("v1", Repeat.ASK));
    run.order(WayOn.RETRY);

    assertEnds(RunState.REFUSED, "v1 a=new", "v1 a=old-a");
  }

  @Test
  void anAbortInterruptsAWaitingPluginAndProbesBeforeTheUndo() throws InterruptedException {
    CountDownLatch waiting = new CountDownLatch(1);
    CountDownLatch interrupted = new CountDownLatch(1);
    plugin.afterWrite.add(() -> {
      waiting.countDown();
      try {
        new CountDownLatch(1).await();
      } catch (InterruptedException e) {
        interrupted.countDown();
        throw new RunbookException(RunbookError.CANCELLED, "interrupted");
      }
    });
    run.start(jar("v1", Repeat.PROBE), SET);
    run.approve();
    waiting.await();
    run.abortWithUndo();
    interrupted.await();

    assertEnds(RunState.ABORTED, "v1 a=new", "v1 a=old-a");
    assertThat(run.entries).anyMatch(entry -> entry.text().contains("was interrupted after"));
  }
}

package dev.tasuki.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which gates of a schedule's run ask although it has a standing approval, and why. */
final class UnattendedRunsTest {
  private static final String UNCONFIRMED = "The cause in Deployment/api is not confirmed.";
  private static final String NO_CAUSE = "A diagnosis has found no related cause";
  private static final String NO_RESULT = "A diagnosis has given no result";
  private static final String ATTENDED = "A step was held, or a person was asked.";
  private static final String FORM =
      "{ id: form, ask: { text: 'Ready?', who: ['@sre'], checklist: [It is.] } }";
  private static final String CALL = "{ id: call, run: child }";
  private static final String AFTER_THE_DIAGNOSIS = "first why kubernetes.diagnose has acted #1";

  @TempDir Path folder;
  private final Map<String, String> deviations =
      new TreeMap<>(Map.of("the schedule #1", "unattended 4"));

  private static String diagnosis(String id, String namespace, String more) {
    return "{ id: %s, action: kubernetes.diagnose, with: { namespace: '%s' }%s }"
        .formatted(id, namespace, more);
  }

  private static String why(String namespace) {
    return diagnosis("why", namespace, ", on-failure: continue");
  }

  private static String fix(String id, String more) {
    return "{ id: %s, gate: 'Go?', action: store.safe, with: { host: a, value: %s }%s }"
        .formatted(id, id, more);
  }

  private static String fix(String id) {
    return fix(id, "");
  }

  private static String runbook(String id, String... steps) {
    return "%s: { lock: %s, steps: [%s] }".formatted(id, id, String.join(", ", steps));
  }

  private Play play(String... runbooks) throws IOException {
    Path file = folder.resolve("story.yaml");
    Files.writeString(file, "files: { " + String.join(", ", runbooks) + " }\ndeviations: {}");
    Plan plan = new Plan(Story.read(file).files());
    assertThat(plan.errors).isEmpty();
    Play play = Play.of(plan, Choices.of(deviations));
    assertThat(play.violation()).as(play::report).isEmpty();
    assertThat(play.story().deviations()).as(play::report).isEqualTo(deviations);
    assertThat(play.scene().targets.effects).as(play::report).isNotEmpty();
    return play;
  }

  /** Each gate that has asked, with its reasons. */
  private static List<String> asked(Play play) {
    return play.scene().statements.approvals.stream()
        .map(it ->
            it.request().gate()
                + ": "
                + String.join(" ", Text.inEnglish(it.request().differenceTexts())))
        .distinct()
        .toList();
  }

  private static void asksOnly(Play play, String gate, String why) {
    assertThat(asked(play))
        .as(play::report)
        .singleElement()
        .asString()
        .startsWith(gate + ": The standing approval first does not cover this.")
        .contains(why);
  }

  private static void asksNobody(Play play) {
    assertThat(asked(play)).as(play::report).isEmpty();
  }

  @Test
  void aConfirmedCauseIsFixedUnattended() throws IOException {
    asksNobody(play(runbook("first", why("confirmed"), fix("fix"))));
  }

  @ParameterizedTest
  @CsvSource({
    "unconfirmed, " + UNCONFIRMED,
    "mixed, The cause in Deployment/cart is not confirmed.",
    "noisy, The cause in Deployment/cart is not confirmed.",
    "healthy, " + NO_CAUSE,
    "unrelated, " + NO_CAUSE,
    "denied, " + NO_RESULT
  })
  void anyOtherAnswerMakesTheRunAskWithoutUsingTheApproval(String namespace, String why)
      throws IOException {
    Play play = play(runbook("first", why(namespace), fix("fix")));

    asksOnly(play, "fix", why);
    assertThat(play.report()).doesNotContain("uses its standing approval", "suspended");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ", evidence: The diagnosis"})
  void whatARunbookKeepsMakesNoDifference(String more) throws IOException {
    String keep = ", keep: { pods: result.available }" + more;

    asksNobody(play(runbook("first", diagnosis("why", "confirmed", keep), fix("fix"))));
    asksOnly(
        play(runbook("first", diagnosis("why", "unconfirmed", keep), fix("fix"))),
        "fix",
        UNCONFIRMED);
  }

  @Test
  void aConfirmedCauseDoesNotMakeUpForAnotherDiagnosis() throws IOException {
    asksOnly(
        play(runbook("first", why("healthy"), diagnosis("other", "confirmed", ""), fix("fix"))),
        "fix",
        NO_CAUSE);
  }

  @Test
  void thePremiseAfterTheGateHasToConfirmTheCauseToo() throws IOException {
    String runbook =
        "first: { premise: [{ diagnosed: { namespace: %s } }], steps: [" + fix("fix") + "] }";

    asksNobody(play(runbook.formatted("confirmed")));
    Play fading = play(runbook.formatted("fading"));
    asksOnly(fading, "fix", UNCONFIRMED);
    assertThat(fading.report()).contains("uses its standing approval");
  }

  @Test
  void theGuardOfAChangeHasToConfirmTheCauseToo() throws IOException {
    String guarded = fix("fix", ", risk: disruptive, guards: [{ diagnosed: { namespace: %s } }]");
    String verify =
        "{ id: up, action: store.get, with: { host: a }, until: result.ready, within: 1m }";

    asksNobody(play(runbook("first", guarded.formatted("confirmed"), verify)));
    asksOnly(play(runbook("first", guarded.formatted("unconfirmed"), verify)), "fix", UNCONFIRMED);
  }

  @Test
  void aChildRestsOnTheDiagnosisOfItsParent() throws IOException {
    String fixing = runbook("child", fix("fix"));
    // A child's gate needs a second grantor.
    deviations.put(AFTER_THE_DIAGNOSIS, "grant-standing 1");

    asksNobody(play(runbook("first", why("confirmed"), CALL), fixing));
    asksOnly(play(runbook("first", why("unconfirmed"), CALL), fixing), "fix", UNCONFIRMED);
  }

  @Test
  void aParentRestsOnTheDiagnosisOfItsChild() throws IOException {
    String calling = runbook("first", CALL, fix("fix"));

    asksNobody(play(calling, runbook("child", why("confirmed"))));
    asksOnly(play(calling, runbook("child", why("unconfirmed"))), "fix", UNCONFIRMED);
  }

  @Test
  void aChildThatIsStoppedBeforeItReportsConfirmsNothing() throws IOException {
    String late = "{ id: group, timeout: 8s, on-timeout: continue, steps: [" + CALL + "] }";

    asksOnly(
        play(
            runbook("first", late, fix("fix")),
            runbook("child", "{ id: slow, wait: 2m }", why("confirmed"))),
        "fix",
        NO_RESULT);
  }

  @Test
  void aDiagnosisMayFindTheFixedCauseGoneButNoOtherOneUnconfirmed() throws IOException {
    String runbook =
        runbook("first", why("%s"), fix("fix"), diagnosis("again", "%s", ""), fix("more"));

    asksNobody(play(runbook.formatted("curable", "curable")));
    asksOnly(play(runbook.formatted("curable", "healthy")), "more", NO_CAUSE);
    asksOnly(play(runbook.formatted("layered", "layered")), "more", UNCONFIRMED);
  }

  @Test
  void aDoubtAfterTheFixStopsNoUndoAndSuspendsNothing() throws IOException {
    String runbook =
        runbook(
            "first",
            why("layered"),
            fix("fix"),
            diagnosis("again", "layered", ""),
            "{ id: end, finish: { outcome: %s, message: It is over. } }");

    Play done = play(runbook.formatted("done"));
    Play failed = play(runbook.formatted("failed"));

    asksNobody(done);
    assertThat(done.report()).doesNotContain("suspended");
    asksNobody(failed);
    assertThat(failed.scene().targets.effects.getLast().step().path()).isEqualTo("fix/undo");
  }

  @Test
  void eachItemOfALoopRestsOnItsOwnDiagnosis() throws IOException {
    String loop =
        "{ id: each, foreach: { in: \"['healthy', 'confirmed']\", as: space }, steps: [%s, %s] }"
            .formatted(diagnosis("look", "${space}", ""), fix("fix"));

    asksOnly(play(runbook("first", loop)), "each.0/fix", NO_CAUSE);
  }

  @Test
  void aFormAtAnyDepthMakesTheParentAsk() throws IOException {
    String calling = runbook("first", CALL, fix("fix"));

    asksOnly(play(calling, runbook("child", FORM)), "fix", ATTENDED);
    asksOnly(
        play(calling, runbook("child", "{ id: deeper, run: inner }"), runbook("inner", FORM)),
        "fix",
        ATTENDED);
  }

  @Test
  void aFormOfAChildEndsAPassThatCameBeforeIt() throws IOException {
    String change = "{ id: fix, action: store.safe, with: { host: a, value: x } }";
    String group = "{ id: both, gate: 'Go?', steps: [%s, %s] }".formatted(CALL, change);

    asksOnly(play(runbook("first", group), runbook("child", FORM)), "both", ATTENDED);
  }

  @Test
  void aFormOfAChildMakesItsSiblingAsk() throws IOException {
    deviations.put(AFTER_THE_DIAGNOSIS, "grant-standing 1");

    asksOnly(
        play(
            runbook("first", why("confirmed"), "{ id: size, run: inner }", CALL),
            runbook("inner", FORM),
            runbook("child", fix("fix"))),
        "fix",
        ATTENDED);
  }

  @Test
  void aHeldStepOfAChildMakesTheParentAsk() throws IOException {
    String change = "{ id: set, action: store.safe, with: { host: a, value: x } }";
    deviations.put("first:call set store.safe #1", "refused 1");
    deviations.put("first:call set hold #1", "retry-with-other-input 1");

    asksOnly(play(runbook("first", CALL, fix("fix")), runbook("child", change)), "fix", ATTENDED);
  }

  /** The longer ones outlast an ordinary approval. */
  @ParameterizedTest
  @ValueSource(strings = {"freeze 2", "freeze 6", "pause-target 12", "pause-run 12"})
  void waitingOutAFreezeOrAPauseAsksNobody(String stop) throws IOException {
    String changes =
        "{ id: both, gate: 'Go?', steps: [%s, { id: rest, wait: 10s }, %s] }"
            .formatted(
                why("confirmed"), "{ id: set, action: store.safe, with: { host: a, value: x } }");
    deviations.put(AFTER_THE_DIAGNOSIS, stop);

    asksNobody(play(runbook("first", changes, fix("fix"))));
  }

  /** The simulated Temporal has deleted the parent's first execution by then. */
  @Test
  void theChildOfALongRunIsTracedToItsSignedStart() throws IOException {
    deviations.put(AFTER_THE_DIAGNOSIS, "continues-as-new 1");
    String change = "{ id: set, action: store.safe, with: { host: a, value: x } }";

    Play play =
        play(
            runbook("first", why("confirmed"), "{ id: rest, wait: 2m }", CALL, fix("fix")),
            runbook("child", change));

    asksNobody(play);
    assertThat(play.scene().targets.effects).as(play::report).hasSize(2);
  }

  @Test
  void aDoubtIsCarriedIntoTheNextExecution() throws IOException {
    deviations.put(AFTER_THE_DIAGNOSIS, "continues-as-new 1");

    asksOnly(
        play(runbook("first", why("unconfirmed"), "{ id: rest, wait: 2m }", fix("fix"))),
        "fix",
        UNCONFIRMED);
  }
}

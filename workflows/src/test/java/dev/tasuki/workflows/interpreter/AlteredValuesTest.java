package dev.tasuki.workflows.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.script.Preview;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ExecutionReport;
import dev.tasuki.runbook.check.RunbookChecker;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.altered.Alteration;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.type.FileReference;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.workflows.interpreter.protocol.CallKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A value that Tasuki has altered reaches no change, by any construct of the language. */
final class AlteredValuesTest {
  private static final Alterations MASKED =
      Alterations.at(List.of("stdout"), Alteration.Kind.MASKED);
  private static final String READ =
      "{ id: read, action: script.read, with: { runner: a, script: cat app.conf } }";
  private static final String TEXT = "steps.read.stdout";

  private static String script(String value) {
    return "action: script.run, with: { runner: a, script: put, env: { V: \"${%s}\" } }"
        .formatted(value);
  }

  private static String change(String value) {
    return "{ id: put, " + script(value) + ", undo: { none: It is a test. } }";
  }

  private static String undoneBy(String undo) {
    return "{ id: put, " + script("1") + ", undo: [" + undo + "] }";
  }

  private static String gate(String steps) {
    return "{ id: all, gate: Go on, steps: [" + steps + "] }";
  }

  private static String loop(String list, String steps) {
    return "{ id: each, foreach: { in: \"%s\", as: one }, steps: [%s] }".formatted(list, steps);
  }

  private static World world(Alterations altered, String... steps) {
    String runbook =
        """
        runbook: sample
        title: A sample
        category: sample
        owner: "@sre"
        target: cluster
        lock: hosts
        steps: [%s]
        """
            .formatted(String.join(", ", steps));
    var checked = RunbookChecker.check(new SourceText("a.yaml", runbook), StandardCatalogue.get());
    assertThat(checked.runbook()).as("%s", checked.problems()).isPresent();
    ActionAnswer answer =
        new ActionAnswer(new TreeMap<>(Map.of("stdout", "pw=***", "exitCode", 0L)), false);
    return World.of(checked.runbook().orElseThrow().pin())
        .reports("script.read", new ExecutionReport.Succeeded(answer.withAlterations(altered)))
        .reports("script.read", new ExecutionReport.Succeeded(answer));
  }

  private static void assertRefused(World world) {
    assertThat(world.view().open().approvals()).isEmpty();
    assertThat(world.view().open().held())
        .singleElement()
        .satisfies(held -> {
          assertThat(held.code()).isEqualTo(RunbookError.VALUE_ALTERED.id());
          assertThat(held.why()).contains("in stdout of the step", "$TASUKI_OUTPUT");
        });
    assertThat(world.made).noneMatch(call -> call.kind() == CallKind.CHANGE);
  }

  static List<String> uses() {
    String restore = "{ " + script(TEXT) + " }";
    String other =
        "{ id: other, action: script.read, with: { runner: a, script: echo, env: { V: \"${%s}\" } }%s }, ";
    return List.of(
        change(TEXT),
        change(TEXT + ".replace('*', '')"),
        "{ set: { a: " + TEXT + " } }, { set: { b: size(vars.a) } }, " + change("vars.b"),
        other.formatted(TEXT, "") + change("steps.other.stdout"),
        other.formatted("1", ", keep: { a: " + TEXT + " }") + change("steps.other.a"),
        loop(TEXT + ".split('=')", change("1")),
        loop("[{'v': " + TEXT + "}]", change("one.v")),
        undoneBy(restore),
        undoneBy(loop("['a']", restore)),
        undoneBy("{ set: { old: " + TEXT + " } }, { " + script("vars.old") + " }"),
        "{ steps: [" + change("1") + "], finally: [" + restore + "] }");
  }

  private static World previewed(String inputs) {
    String whole = FileReference.of(Preview.WHOLE_NAME, new byte[0]).written();
    Preview preview =
        new Preview(
            "",
            Optional.empty(),
            Optional.empty(),
            Optional.of(1L),
            List.of("(hidden)"),
            0,
            false,
            false,
            "pw=***",
            true,
            whole,
            Optional.empty());
    ActionAnswer answer =
        new ActionAnswer(Json.tree(preview), false)
            .withAlterations(Alterations.at(List.of("text"), Alteration.Kind.MASKED));
    return world(
            Alterations.NONE,
            "{ id: plan, action: script.preview, with: { runner: a, script: plan } }",
            "{ id: put, gate: Go on, action: script.run, with: { runner: a, script: put, %s }, undo: { none: It is a test. } }"
                .formatted(inputs))
        .reports("script.preview", new ExecutionReport.Succeeded(answer))
        .go();
  }

  @Test
  void aMaskedPreviewIsShownAndItsCountsAreUsedButItsTextReachesNoScript() {
    previewed("preview: \"${steps.plan}\", env: { V: \"${steps.plan.destroyed.orValue(0)}\" }")
        .approve(World.HANAKO)
        .ended(RunState.DONE);

    assertThat(previewed("env: { V: \"${steps.plan.text}\" }").view().open().held())
        .singleElement()
        .satisfies(held -> assertThat(held.code()).isEqualTo(RunbookError.VALUE_ALTERED.id()));
  }

  @ParameterizedTest
  @MethodSource("uses")
  void theRunIsHeldBeforeItAsks(String use) {
    assertRefused(world(MASKED, READ, gate(use)).go());
  }

  @ParameterizedTest
  @MethodSource("uses")
  void aValueThatIsReadAfterTheApprovalHoldsTheRunBeforeTheChange(String use) {
    assertRefused(world(MASKED, gate(READ + ", " + use)).go().approve(World.HANAKO));
  }

  @ParameterizedTest
  @MethodSource("uses")
  void theSameTextRunsIfTheScriptReallyPrintedIt(String use) {
    world(Alterations.NONE, READ, gate(use)).go().approve(World.HANAKO).ended(RunState.DONE);
  }

  @Test
  void conditionsMessagesAndRealFieldsMayBeUsed() {
    world(
            MASKED,
            READ,
            "{ assert: \"steps.read.stdout != ''\", message: It is empty. }",
            "{ id: tell, action: people.notify, with: { to: [hanako], text: \"${steps.read.stdout}\" } }",
            gate(loop("[steps.read]", change("one.exitCode"))))
        .go()
        .approve(World.HANAKO)
        .ended(RunState.DONE);
  }

  @Test
  void anUndoThatCannotRunDoesNotHoldItsChange() {
    String undo = "{ when: steps.read.exitCode == 1, " + script(TEXT) + " }";
    world(MASKED, READ, gate(undoneBy(undo))).go().approve(World.HANAKO).ended(RunState.DONE);
  }

  @Test
  void aFinallyAroundTheGateHoldsTheRunBeforeItAsks() {
    String last = "{ action: kubernetes.uncordon, with: { node: \"${steps.read.stdout}\" } }";
    assertRefused(
        world(MASKED, READ, "{ steps: [" + gate(change("1")) + "], finally: [" + last + "] }")
            .go());
  }

  @Test
  void theResultsOfALoopStayAltered() {
    String use = change("steps.each[0].steps.read.value().stdout");
    assertRefused(world(MASKED, loop("['a', 'b']", READ), gate(use)).go());
    world(MASKED, loop("['a', 'b']", READ), gate(use.replace("[0]", "[1]"))).go().askedAt("all", 1);
  }

  @Test
  void anUndoIsRefusedIfItReadsTheValueItself() {
    World world =
        world(
                MASKED,
                gate(undoneBy(READ + ", { " + script(TEXT) + " }")),
                "{ finish: { outcome: failed, message: It did not help. } }")
            .go()
            .approve(World.HANAKO);
    assertThat(world.view().open().held().getFirst().why()).contains("TSK346");
    assertThat(world.lastCall("script.run").step()).isEqualTo("put");
  }

  @Test
  void aRetryNeedsTheRealValue() {
    World world = world(MASKED, READ, gate(change(TEXT))).go().retry("put");
    assertRefused(world);
    Map<String, Object> real = Map.of("env", Map.of("V", "typed"));
    world
        .send(world.order(WayOn.RETRY, "put", new TreeMap<>(real), ""))
        .approve(World.TARO)
        .ended(RunState.DONE);
    assertThat(world.lastCall("script.run").input()).containsAllEntriesOf(real);
  }

  @Test
  void aFormPassesOnItsAlteredDefaultButNotWhatAResponderTypes() {
    assertRefused(answered("pw=***"));
    answered("typed").askedAt("all", 1);
  }

  private static World answered(String text) {
    String form =
        "{ id: form, ask: { who: ['@sre'], text: Which, fields: { v: { type: string, default: \"${steps.read.stdout}\" } } } }";
    World world = world(MASKED, READ, form, gate(change("steps.form.v"))).go();
    return world.send(world.answer(World.HANAKO, "form", new TreeMap<>(Map.of("v", text))));
  }

  @Test
  void aRunOfAnEarlierReleaseDecidesAsItDidThen() {
    world(MASKED, READ, gate(change(TEXT))).goBy(9).askedAt("all", 1);
  }
}

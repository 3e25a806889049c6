package dev.tasuki.workflows.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.runbook.check.RunbookChecker;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.ShownSteps;
import dev.tasuki.runs.view.run.RunCard;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.SourceText;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Which steps of a team's own runbook responders see. */
final class ShownStepsTest {
  private static final Text ABSENT = Text.of("system.none", "alertmanager", "prod-a");
  private static final String RUNBOOK =
      """
      runbook: sample
      title: A sample
      category: sample
      owner: "@sre"
      target: cluster
      lock: hosts
      steps:
        - title: Look around
          steps:
            - { id: extra, title: Optional read, action: script.hosts, with: { runner: a }, on-failure: continue }
        - set: { big: "1 > 2", none: "['a'].filter(x, x == 'b')" }
        - { id: enough, assert: "!vars.big", message: It is too big. }
        - { title: Skipped, when: vars.big, wait: 1s }
        - id: act
          gate: Go on?
          steps:
            - { id: fleet, title: Read, action: script.hosts, with: { runner: a } }
            - { id: one, title: Cordon, action: kubernetes.cordon, with: { node: n1 } }
            - { id: two, title: Ruled out, when: vars.big, action: kubernetes.cordon, with: { node: n2 } }
            - { id: three, title: Perhaps, when: state.fleet != "done", action: kubernetes.cordon, with: { node: n3 } }
        - id: names
          title: Empty loop
          foreach: { in: vars.none, as: name }
          steps: [{ wait: 1s }]
        - choose:
            - when: vars.big
              steps: [{ title: Other case, wait: 1s }]
          otherwise: [{ title: This case, action: script.hosts, with: { runner: a } }]
        - { title: Later, when: now > run.started + duration("1h"), wait: 1s }
        - { id: over, finish: { outcome: done, message: Done. } }
      """;

  private static World world(String runbook, Text failure) {
    var checked = RunbookChecker.check(new SourceText("a.yaml", runbook), StandardCatalogue.get());
    assertThat(checked.runbook()).as("%s", checked.problems()).isPresent();
    return World.of(checked.runbook().orElseThrow().pin())
        .fails("script.hosts", RunbookError.TARGET_UNCONFIGURED, failure)
        .seesUid("kubernetes.cordon", "u1")
        .go();
  }

  private static RunView sent(World world) {
    return Json.read(Json.write(world.view()), RunView.class);
  }

  private static List<String> shown(World world) {
    return ShownSteps.of(sent(world), Locale.ENGLISH, it -> it).stream()
        .map(it -> " ".repeat(it.depth()) + it.text() + " = " + it.step().state().word())
        .toList();
  }

  @Test
  void aDiagnosisShowsNothingFromItsFirstChangeOn() {
    var checked = RunbookChecker.check(new SourceText("a.yaml", RUNBOOK), StandardCatalogue.get());
    World reading = new World(checked.runbook().orElseThrow().pin(), Mode.DIAGNOSE);

    assertThat(shown(reading.hangs("script.hosts").go()))
        .containsExactly("Look around = running", " Optional read = running", "Skipped = pending");
  }

  @Test
  void aWaitingRunShowsOnlyWhatItMayStillDo() {
    assertThat(shown(world(RUNBOOK, ABSENT)))
        .containsExactly(
            "waits for approval: Go on? = waiting",
            " Read = pending",
            " Cordon = pending",
            " Perhaps = pending",
            "This case = pending",
            "Later = pending",
            "Not configured in tasuki.yml: alertmanager = skipped");
  }

  @Test
  void whatApproversWereAskedAboutStaysAlsoIfItDidNotRun() {
    assertThat(shown(world(RUNBOOK, ABSENT).approve(World.HANAKO).ended(RunState.DONE)))
        .containsExactly(
            "Read = done",
            "Cordon = done",
            "Perhaps = skipped",
            "This case = done",
            "Not configured in tasuki.yml: alertmanager = skipped");
    assertThat(shown(world(RUNBOOK, ABSENT).deny(World.HANAKO)))
        .contains(" Cordon = not-run", " Perhaps = not-run")
        .noneMatch(it -> it.contains("Ruled out") || it.contains("Later"));
  }

  @Test
  void aSystemThatIsConfiguredWronglyOrThatTheRunNeedsIsAFailure() {
    assertThat(shown(world(RUNBOOK, Text.of("system.several", "a, b", "prod-a"))))
        .contains(" Optional read = failed");
    World needed = world(RUNBOOK.replace(", on-failure: continue", ""), ABSENT);
    assertThat(shown(needed)).contains(" Optional read = held");
    assertThat(shown(needed.skip("extra"))).contains(" Optional read = skipped");
  }

  @Test
  void aFailedCheckWithoutATitleIsCalledByItsMessage() {
    assertThat(shown(world(RUNBOOK.replace("1 > 2", "2 > 1"), ABSENT)).getFirst())
        .contains("It is too big.");
  }

  @Test
  void aChangeKeepsWhatItsPreviewSaidWithoutCausingAnotherAnnouncement() {
    RunView run = sent(world(RUNBOOK, ABSENT).approve(World.HANAKO));

    assertThat(RunCard.of(run, Locale.ENGLISH).changes().getFirst().effects())
        .containsExactly("evicts 7 pods");
    assertThat(Json.write(run.worthAnnouncing())).doesNotContain("effects", "omitted");
  }

  @Test
  void anUndoIsMarkedAsOneAndAStepThatNeverRanPromisesNothing() {
    String runbook =
        """
        runbook: sample
        title: A sample
        category: sample
        owner: "@sre"
        target: cluster
        lock: hosts
        steps:
          - id: all
            title: All
            gate: Go on?
            steps:
              - id: one
                title: Cordon
                action: kubernetes.cordon
                with: { node: n1 }
                undo: [{ title: Open it, action: kubernetes.uncordon, with: { node: n1 } }]
              - { id: fleet, title: Read, action: script.hosts, with: { runner: a }, on-failure: undo }
              - { id: two, title: Later, action: kubernetes.cordon, with: { node: n2 } }
        """;
    World world = world(runbook, ABSENT).approve(World.HANAKO);

    assertThat(shown(world))
        .contains(" Cordon = done", "  Undo: Open it = done", " Later = not-run");
    assertThat(ShownSteps.of(sent(world), Locale.ENGLISH, it -> it).getLast().step().detail())
        .isEmpty();
  }
}

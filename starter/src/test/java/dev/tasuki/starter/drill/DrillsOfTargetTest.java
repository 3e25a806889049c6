package dev.tasuki.starter.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.incidents.drill.DrillProgress;
import dev.tasuki.incidents.drill.DrillProgress.Ending;
import dev.tasuki.incidents.drill.DrillProgress.Why;
import dev.tasuki.incidents.drill.DrillRecord;
import dev.tasuki.incidents.drill.DrillScenario;
import dev.tasuki.incidents.drill.DrillScore;
import dev.tasuki.incidents.drill.Inject;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.starter.drill.DrillWorkflow.Done;
import dev.tasuki.starter.drill.DrillWorkflow.Step;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.payload.TasukiData;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.client.WorkflowOptions;
import io.temporal.common.WorkflowExecutionHistory;
import io.temporal.testing.TestEnvironmentOptions;
import io.temporal.testing.TestWorkflowEnvironment;
import io.temporal.testing.WorkflowReplayer;
import io.temporal.worker.Worker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The timeline, with time skipped and steps that only record. */
class DrillsOfTargetTest {
  private static final Inject.Start START = new Inject.Start("r", "t", new TreeMap<>());
  private static final DrillScenario SCENARIO =
      new DrillScenario(
          "a",
          "",
          "t",
          "Himawari",
          Duration.ofMinutes(10),
          List.of(
              new Inject.Fault(Duration.ZERO, START, Optional.empty()),
              new Inject.Fault(Duration.ofMinutes(1), START, Optional.of(START)),
              new Inject.Alert(Duration.ofMinutes(2), "down", IncidentSeverity.SEV2, "", false),
              new Inject.Absence(Duration.ofMinutes(8), "ben")),
          new DrillScenario.Expected(Optional.empty(), List.of(), Duration.ofMinutes(10), false));

  private final Recording steps = new Recording();
  private final TestWorkflowEnvironment temporal =
      TestWorkflowEnvironment.newInstance(
          TestEnvironmentOptions.newBuilder()
              .setWorkflowClientOptions(
                  WorkflowClientOptions.newBuilder()
                      .setDataConverter(TasukiData.converter())
                      .build())
              .build());
  private final DrillWorkflow workflow =
      temporal
          .getWorkflowClient()
          .newWorkflowStub(
              DrillWorkflow.class,
              WorkflowOptions.newBuilder().setWorkflowId("d").setTaskQueue("q").build());

  @BeforeEach
  void begin() {
    Worker worker = temporal.newWorker("q");
    worker.registerWorkflowImplementationTypes(DrillsOfTarget.class);
    worker.registerActivitiesImplementations(steps);
    temporal.start();
    var _ = WorkflowClient.start(workflow::run, new DrillWorkflow.Played(List.of()));
  }

  @AfterEach
  void end() {
    temporal.close();
  }

  private void play(String id) {
    workflow.play(
        new Signed<>(
            new DrillRecord(id, SCENARIO, new Person("chie", List.of()), "@o", Instant.EPOCH),
            Optional.empty(),
            Optional.empty()));
  }

  /** Temporal skips time only while no workflow or activity has anything to do. */
  private List<DrillProgress> after(int minutes) {
    temporal.sleep(Duration.ofMinutes(minutes));
    return workflow.drills().drills();
  }

  @Test
  void injectsComeAtTheirTimesAndAllIsPutBackLastFirstWhenTimeIsUp() {
    play("one");
    assertThat(after(5).getFirst().played()).isEqualTo(3);
    play("meanwhile");
    workflow.abort("wrong", "ben");
    DrillProgress drill = after(20).getFirst();
    assertThat(steps.done)
        .containsExactly(
            "inject 0",
            "inject 1",
            "inject 2",
            "inject 3",
            "score 4",
            "stop TIME_UP",
            "undo made-1",
            "restore 1",
            "restored back",
            "undo made-0");
    assertThat(drill.over()).isTrue();
    assertThat(Text.inEnglish(drill.leftTexts())).containsExactly("made-0 stands");
    play("one");
    assertThat(after(20)).containsExactly(drill);
  }

  @Test
  void theAbortWordEndsItAndTheNextDrillKeepsItsScoreBesideIt() {
    play("one");
    var _ = after(5);
    workflow.abort("ＨＩＭＡＷＡＲＩ", "ben");
    assertThat(after(5).getFirst().ending()).contains(new Ending(Why.ABORTED, Text.literal("ben")));
    assertThat(steps.done).doesNotContain("inject 3").endsWith("undo made-0");
    play("two");
    assertThat(after(20))
        .extracting(it -> it.id() + " " + it.score().orElseThrow().total())
        .containsExactly("two 4", "one 3");
  }

  @Test
  void aPersonIsAbsentFromTheInjectToTheEndAndOnlyInThatIncident() {
    play("one");
    var _ = after(5);
    assertThat(workflow.absent("made-2", "ben")).isFalse();
    var _ = after(4);
    assertThat(workflow.absent("made-2", "ben")).isTrue();
    assertThat(workflow.absent("made-2", "aiko") || workflow.absent("real", "ben")).isFalse();
    var _ = after(20);
    assertThat(workflow.absent("made-2", "ben")).isFalse();
  }

  /** Add a history with {@code -Dtasuki.drill-history=FILE}; never replace a stored one. */
  @Test
  void theHistoriesThatEarlierBuildsWroteStillReplay() throws Exception {
    String wanted = System.getProperty("tasuki.drill-history", "");
    if (!wanted.isEmpty()) {
      writeHistory(Path.of(wanted));
    }
    try (Stream<Path> stored = Files.list(Path.of("src/test/resources/drill-histories"))) {
      List<Path> files = stored.toList();
      assertThat(files).isNotEmpty();
      for (Path file : files) {
        WorkflowReplayer.replayWorkflowExecution(
            WorkflowExecutionHistory.fromJson(Files.readString(file)),
            temporal.getWorkerFactory().getWorker("q"));
      }
    }
  }

  /** A drill whose time is up, one that is not admitted, one that is aborted, one that is on. */
  private void writeHistory(Path file) throws IOException {
    play("one");
    var _ = after(11);
    play("forged");
    var _ = after(1);
    play("two");
    var _ = after(3);
    workflow.abort("himawari", "ben");
    var _ = after(1);
    play("three");
    var _ = after(1);
    Files.writeString(file, temporal.getWorkflowClient().fetchHistory("d").toJson(false));
  }

  @Test
  void afterAnInjectThatFailsTheEarlierFaultsArePutBack() {
    steps.failing.set(1);
    play("one");
    assertThat(after(20).getFirst().ending())
        .contains(new Ending(Why.INJECT_FAILED, Text.literal("no")));
    assertThat(steps.done).containsExactly("inject 0", "inject 1", "undo made-0");
  }

  @Test
  void aDrillThatIsNotAdmittedDoesNothing() {
    play("forged");
    assertThat(after(20)).isEmpty();
    assertThat(steps.done).isEmpty();
  }

  private static final class Recording implements DrillWorkflow.Steps {
    final List<String> done = new CopyOnWriteArrayList<>();
    final AtomicInteger failing = new AtomicInteger(-1);

    private Done did(String what, Done answer) {
      done.add(what);
      return answer;
    }

    @Override
    public boolean admit(Signed<DrillRecord> drill) {
      return !drill.body().id().equals("forged");
    }

    @Override
    public Done inject(Step step) {
      return did(
          "inject " + step.inject(),
          step.inject() == failing.get()
              ? Done.ends(Why.INJECT_FAILED, Text.literal("no"))
              : Done.made("made-" + step.inject()));
    }

    @Override
    public Done look(Step step) {
      return Done.NOTHING;
    }

    @Override
    public Done score(Step step) {
      return did(
          "score " + step.inject(),
          new Done(
              "",
              Optional.empty(),
              List.of(),
              Optional.of(new DrillScore(step.inject(), List.of()))));
    }

    @Override
    public Done stop(Step step, DrillProgress progress) {
      return did("stop " + progress.ending().orElseThrow().why(), Done.NOTHING);
    }

    @Override
    public Done undo(Step step, String run) {
      return did("undo " + run, Done.left(List.of(Text.literal(run + " stands"))));
    }

    @Override
    public Done restore(Step step) {
      return did("restore " + step.inject(), Done.made("back"));
    }

    @Override
    public Done restored(Step step, String run) {
      return did("restored " + run, Done.NOTHING);
    }
  }
}

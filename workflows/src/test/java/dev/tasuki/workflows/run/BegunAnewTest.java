package dev.tasuki.workflows.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.runbook.definition.ActionBuilder;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.OnTimeout;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.definition.Until;
import dev.tasuki.runbook.pinned.ActionFacts;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.AnswerRecord;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.workflows.interpreter.SampleRunbooks;
import io.temporal.client.WorkflowStub;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Work by hand, then a change that is accepted, fails later and is begun anew. */
final class BegunAnewTest extends OnTestServer {
  private static final String ID = "node-replace:prod-a:anew";
  private static final String TASK = "people.task";

  private static PinnedRunbook runbook() {
    Step.Action task =
        SampleRunbooks.with(SampleRunbooks.action("move", TASK), "text", "Move the site.");
    Step.Action read = SampleRunbooks.action("seen", "look");
    Until until =
        new Until(
            new Expression("result.ready"),
            new Template("20s"),
            new Template("0s"),
            new Template("10m"),
            Optional.of(new Expression("!result.ready")),
            OnTimeout.HOLD,
            Optional.of(new Template("the update failed")),
            Optional.of("update"),
            Optional.empty());
    Step.Action waits =
        new ActionBuilder(read.head(), read.action())
            .with(read.with())
            .until(Optional.of(until))
            .cover(read.cover())
            .build();
    PinnedRunbook plain =
        SampleRunbooks.of(
            SampleRunbooks.with(task, "who", List.of("@sre")),
            SampleRunbooks.action("update", "tokened"),
            waits);
    SortedMap<String, ActionFacts> actions = new TreeMap<>(plain.actions());
    actions.put(TASK, task());
    return new PinnedRunbook(plain.definition(), actions);
  }

  private static ActionFacts task() {
    return new ActionFacts(
        TASK,
        Risk.REVERSIBLE,
        Repeat.ASK,
        Duration.ofSeconds(45),
        Duration.ofSeconds(10),
        Duration.ofDays(7),
        Duration.ofSeconds(12),
        Optional.empty(),
        new Inverse.NotNeeded("It stays so."),
        Fidelity.NONE,
        List.of("text"),
        List.of(),
        new ValueType.Dyn(),
        List.of());
  }

  @Test
  void whatAPersonDidStaysDoneWhileAChangeIsBegunAnew() throws Exception {
    handlers.answer("look", "ready", false);
    WorkflowStub run = start(runbook(), ID, false);
    RunView asks = await(run, view -> !view.open().forms().isEmpty());
    assertThat(asks.open().forms().getFirst().promptText().english()).isEqualTo("Move the site.");
    AnswerRecord done =
        new AnswerRecord(
            ID,
            asks.start().firstRunId(),
            "move",
            1,
            new TreeMap<>(),
            List.of(),
            HANAKO,
            "done",
            Instant.EPOCH);
    assertThat(run.update(RunOperations.ANSWER, Answer.class, KEYS.signer().sign(done)).counted())
        .isTrue();

    RunView held = await(run, view -> view.state() == RunState.HELD);
    assertThat(held.open().held().getFirst().why()).contains("the update failed");
    handlers.answer("look", "ready", true);
    CommandRecord retry =
        new CommandRecord(
            ID,
            held.start().firstRunId(),
            "seen",
            1,
            WayOn.RETRY,
            false,
            HANAKO,
            "again",
            "retry",
            Instant.EPOCH);
    assertThat(run.update(RunOperations.COMMAND, Answer.class, KEYS.signer().sign(retry)).counted())
        .isTrue();

    assertThat(run.getResult(RunOutcome.class).outcome()).isEqualTo(RunState.DONE);
    assertThat(handlers.acted).containsExactly("update", "seen", "update", "seen");
    replays(ID);
  }
}

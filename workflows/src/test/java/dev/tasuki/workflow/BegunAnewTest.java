package dev.tasuki.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.definition.ActionBuilder;
import dev.tasuki.definition.Expression;
import dev.tasuki.definition.OnTimeout;
import dev.tasuki.definition.Step;
import dev.tasuki.definition.Template;
import dev.tasuki.definition.Until;
import dev.tasuki.interpreter.SampleRunbooks;
import dev.tasuki.pinned.ActionFacts;
import dev.tasuki.pinned.PinnedRunbook;
import dev.tasuki.record.Answer;
import dev.tasuki.record.AnswerRecord;
import dev.tasuki.record.CommandRecord;
import dev.tasuki.record.WayOn;
import dev.tasuki.run.RunState;
import dev.tasuki.run.RunView;
import dev.tasuki.type.ValueType;
import io.temporal.client.WorkflowStub;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Work by hand, then a change that is accepted, fails later and is begun anew. */
@Timeout(60)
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
            Optional.of("update"));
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
    hands.answer("look", "ready", false);
    WorkflowStub run = start(runbook(), ID, false);
    RunView asks = await(run, view -> !view.forms().isEmpty());
    assertThat(asks.forms().getFirst().text()).isEqualTo("Move the site.");
    AnswerRecord done =
        new AnswerRecord(
            ID,
            asks.firstRunId(),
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
    assertThat(held.held().getFirst().why()).contains("the update failed");
    hands.answer("look", "ready", true);
    CommandRecord retry =
        new CommandRecord(
            ID,
            held.firstRunId(),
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
    assertThat(hands.acted).containsExactly("update", "seen", "update", "seen");
    replays(ID);
  }
}

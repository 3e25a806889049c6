package dev.tasuki.activities.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.git.CommitFix;
import dev.tasuki.catalogue.kubernetes.node.CordonNode;
import dev.tasuki.catalogue.kubernetes.node.CordonNode.Input;
import dev.tasuki.catalogue.kubernetes.node.CordonNode.Output;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.protocol.activity.Announced;
import dev.tasuki.protocol.activity.FailureDetails;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.temporal.api.common.v1.Payload;
import io.temporal.payload.codec.PayloadCodec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ActionActivityTest {
  /** Sends no answer of an action if a test says so. */
  private static final class Sending implements PayloadCodec {
    private volatile boolean refusing;

    @Override
    public List<Payload> encode(List<Payload> payloads) {
      if (refusing && payloads.getFirst().getData().toStringUtf8().contains("\"output\"")) {
        throw new RunbookException(RunbookError.VALUE_TOO_LARGE, "set by the test");
      }
      return payloads;
    }

    @Override
    public List<Payload> decode(List<Payload> payloads) {
      return payloads;
    }
  }

  private record Echo() implements EngineActivity<RunReference, Announced> {
    @Override
    public String name() {
      return "tasuki.echo";
    }

    @Override
    public Class<RunReference> input() {
      return RunReference.class;
    }

    @Override
    public Announced run(RunReference input) {
      SortedMap<String, String> messages = new TreeMap<>();
      messages.put("run", input.workflowId());
      return new Announced(messages);
    }
  }

  private final Sending sending = new Sending();
  private final RecordingHandler handler = new RecordingHandler();
  private final RecordingCredentials credentials = new RecordingCredentials();

  @AutoClose private final ThroughTemporal temporal = with(handler);

  private ThroughTemporal with(PreparingHandler<?, ?> only) {
    return new ThroughTemporal(
        new ActionActivity(
            new HandlerList(List.of(only), Set.of("slack.post")).withWarnings(this::warn),
            List.of(new Echo()),
            credentials,
            _ -> {},
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Journal.NONE),
        sending);
  }

  private Look warn(Look look, ContractFacts call, Attempt attempt) {
    return attempt.call().input().containsValue("own")
        ? new Look(look.facts(), List.of("warned of " + call.action()), look.fidelity())
        : look;
  }

  @Test
  void aPreviewGetsTheWarningsOfTheWorker() {
    String look = ActionPhase.LOOK.activityOf("kubernetes.cordon");

    assertThat(temporal.call(look, Calls.of("node", "own"), Look.class).effects())
        .containsExactly("warned of kubernetes.cordon");
  }

  /** An own action that sends without the comparison that its interface would make. */
  private final class OverridesAct implements PreparingHandler<Input, Output> {
    @Override
    public Prepared<Output> prepare(Input input, Attempt attempt) {
      return handler.prepare(input, attempt).afterLoss(Map.of(CordonNode.NODE_UID, handler.uid));
    }

    @Override
    public Outcome<Output> act(Input input, Attempt attempt) {
      handler.acted++;
      return new Outcome<>(new Output(true, "u", input.node()), true);
    }
  }

  private void refused(ActionCall call, RunbookError error) {
    assertThat(temporal.failureOf("kubernetes.cordon", call).code()).isEqualTo(error.id());
    assertThat(handler.acted).isZero();
  }

  @Test
  void anActionIsDoneByItsHandler() {
    ActionAnswer answer =
        temporal.call("kubernetes.cordon", Calls.of("node", "n1"), ActionAnswer.class);

    assertThat(answer.changed()).isTrue();
    assertThat(answer.output()).containsEntry("cordonedBy", "n1");
  }

  @Test
  void theAnswerHasTheAdviceThatItsHandlerNoted() {
    handler.advice =
        List.of(Text.of("helm.more-entries", "Service/api", 2, "shop"), Text.literal("helm list"));

    ActionAnswer answer =
        temporal.call("kubernetes.cordon", Calls.of("node", "n1"), ActionAnswer.class);

    assertThat(answer.advice()).isEqualTo(handler.advice);
  }

  @Test
  void theAnswerListsWhatTheTargetsAuditLogHas() {
    handler.requests = 2;

    ActionAnswer answer =
        temporal.call("kubernetes.cordon", Calls.of("node", "n1"), ActionAnswer.class);

    assertThat(answer.auditIds()).hasSize(2).isEqualTo(handler.sent);
  }

  @Test
  void aFailureListsWhatTheTargetsAuditLogHas() {
    handler.failing = true;

    assertThat(temporal.failureOf("kubernetes.cordon", Calls.of("node", "n1")).auditIds())
        .hasSize(1)
        .isEqualTo(handler.sent);
  }

  private static final class Commits
      implements PreparingHandler<CommitFix.Input, CommitFix.Output> {
    @Override
    public Prepared<CommitFix.Output> prepare(CommitFix.Input input, Attempt attempt) {
      throw new IllegalStateException("the call should have been refused");
    }
  }

  @Test
  void aChangeInGitNeedsTheRightToChangeTheTargetOfItsStep() {
    credentials.mayChangeTarget = false;
    try (ThroughTemporal git = with(new Commits())) {
      assertThat(git.failureOf("git.commit", Calls.of("repository", "deploy")).code())
          .isEqualTo(RunbookError.NOT_ALLOWED.id());
    }
  }

  @Test
  void looksAndProbesGoToTheSameHandler() {
    handler.assertLooksAndProbes(temporal);
  }

  @Test
  void whatIsNotBelievedReachesNoHandler() {
    credentials.refusing = true;
    refused(Calls.of("node", "n1"), RunbookError.RUN_UNPROVEN);
    assertThat(
            temporal
                .failureOf(ActionPhase.LOOK.activityOf("kubernetes.cordon"), Calls.of("node", "n1"))
                .code())
        .isEqualTo(RunbookError.RUN_UNPROVEN.id());
    assertThat(credentials.asked).containsExactly("change by kubernetes.cordon", "run step");
  }

  @Test
  void theEnginesOwnActivitiesAreFoundByName() {
    Announced announced =
        temporal.call("tasuki.echo", new RunReference("w", "r", "node-replace"), Announced.class);

    assertThat(announced.messages()).containsEntry("run", "w");
  }

  @Test
  void anUnknownActionSaysWhatToDo() {
    assertThat(temporal.failureOf("kubernetes.fly", Calls.of("node", "n1")).messageText().english())
        .contains("no action handler for \"kubernetes.fly\"");
  }

  @Test
  void anActionThatHasOnlyAContractSaysThatThisVersionHasNoHandler() {
    String action = "alert.state";
    FailureDetails failure = temporal.failureOf(action, Calls.of("op", "undo"));
    assertThat(failure.code()).isEqualTo(RunbookError.ACTION_WITHOUT_HAND.id());
    assertThat(failure.messageText().english())
        .startsWith(
            "this version of Tasuki has no action handler for \"%s\", only its contract; nothing was done"
                .formatted(action));
  }

  @Test
  void anActionWhoseSystemIsNotConfiguredSaysSo() {
    assertThat(temporal.failureOf("slack.post", Calls.of("text", "x")).code())
        .isEqualTo(RunbookError.TARGET_UNCONFIGURED.id());
  }

  @Test
  void aWrongInputIsRefusedBeforeTheHandlerSeesIt() {
    refused(Calls.of("nod", "n1"), RunbookError.INPUT_INVALID);
  }

  @Test
  void aDiagnosingRunChangesNothing() {
    refused(Calls.diagnosing(Calls.of("node", "n1")), RunbookError.NOT_ALLOWED);
  }

  @Test
  void anApprovalOfAnotherNodeIsRefused() {
    SortedMap<String, Object> facts = new TreeMap<>();
    facts.put(CordonNode.NODE_UID, "u");
    ActionCall approved = Calls.approved(Calls.of("node", "n1"), facts);
    handler.uid = "another";

    refused(approved, RunbookError.APPROVAL_STALE);
    handler.uid = "u";
    assertThat(temporal.call("kubernetes.cordon", approved, ActionAnswer.class).changed()).isTrue();
  }

  @Test
  void anOwnActionThatOverridesActIsComparedWithItsApprovalAllTheSame() {
    ActionCall approved =
        Calls.approved(Calls.of("node", "n1"), new TreeMap<>(Map.of(CordonNode.NODE_UID, "u")));
    try (ThroughTemporal own = with(new OverridesAct())) {
      handler.uid = "another";
      assertThat(own.failureOf("kubernetes.cordon", approved).code())
          .isEqualTo(RunbookError.APPROVAL_STALE.id());
      assertThat(own.failureOf("kubernetes.cordon", Calls.repeated(approved)).code())
          .isEqualTo(RunbookError.APPROVAL_STALE.id());
      assertThat(handler.acted).isZero();

      handler.uid = "u";
      assertThat(own.call("kubernetes.cordon", approved, ActionAnswer.class).changed()).isTrue();
    }
  }

  @Test
  void whatALostAttemptHasChangedIsForTheHandlerToTellApart() {
    SortedMap<String, Object> facts = new TreeMap<>();
    facts.put(CordonNode.NODE_UID, "u");
    ActionCall approved = Calls.approved(Calls.of("node", "n1"), facts);
    handler.uid = "as the lost attempt has left it";

    assertThat(
            temporal
                .call("kubernetes.cordon", Calls.repeated(approved), ActionAnswer.class)
                .changed())
        .isTrue();
  }

  @Test
  void aRunThatWasResetChangesNothingAndSaysWhichResetItWas() {
    ActionCall before =
        Calls.from(
            Calls.of("node", "n1"),
            new Lineage(Optional.of("an-earlier-run"), Instant.EPOCH),
            List.of());

    refused(before, RunbookError.RUN_RESET);
    assertThat(temporal.failureOf("kubernetes.cordon", before).reset().orElseThrow())
        .startsWith("reset, now ");
  }

  @Test
  void aResetCheckFailsOnlyAfterAReset() {
    String check = ActionPhase.RESET_CHECK.activityOf("kubernetes.cordon");
    ActionCall call = Calls.of("node", "n1");
    Lineage earlier = new Lineage(Optional.of("an-earlier-run"), Instant.EPOCH);

    assertThat(temporal.call(check, call, Look.class).effects()).isEmpty();
    assertThat(temporal.failureOf(check, Calls.from(call, earlier, List.of())).reset()).isPresent();
  }

  @Test
  void aRunThatWasResetLooksAndProbesAsEver() {
    ActionCall before =
        Calls.from(
            Calls.of("node", "n1"),
            new Lineage(Optional.of("an-earlier-run"), Instant.EPOCH),
            List.of());

    assertThat(
            temporal
                .call(ActionPhase.LOOK.activityOf("kubernetes.cordon"), before, Look.class)
                .effects())
        .containsExactly("looks at n1");
    assertThat(
            temporal.call(
                ActionPhase.PROBE.activityOf("kubernetes.cordon"), before, ProbeAnswer.class))
        .isEqualTo(new ProbeAnswer.DidNotHappen("nothing at n1"));
  }

  @Test
  void aFailureAfterTheFenceWithoutAnAnswerIsAnUnknownOutcome() {
    handler.failing = true;
    handler.failure = new UncheckedIOException(new IOException("reset"));

    FailureDetails told = temporal.failureOf("kubernetes.cordon", Calls.of("node", "n1"));
    assertThat(told.code()).isEqualTo(RunbookError.OUTCOME_UNKNOWN.id());
    assertThat(told.noted()).as("for the next attempt").containsEntry("node", "n1");
  }

  @Test
  void whatIsNotedBeforeAnythingIsSentIsOfNoUseToTheNextAttempt() {
    handler.failing = true;
    handler.requests = 0;

    assertThat(temporal.failureOf("kubernetes.cordon", Calls.of("node", "n1")).noted()).isEmpty();
  }

  @Test
  void aChangeWhoseAnswerCannotBeSentIsAnUnknownOutcome() {
    sending.refusing = true;

    assertThat(temporal.failureOf("kubernetes.cordon", Calls.of("node", "n1")).code())
        .isEqualTo(RunbookError.OUTCOME_UNKNOWN.id());
    assertThat(handler.acted).isEqualTo(1);
  }
}

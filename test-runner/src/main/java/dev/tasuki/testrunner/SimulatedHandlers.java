package dev.tasuki.testrunner;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.Choice;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.answer.ScriptedAnswer;
import dev.tasuki.catalogue.aws.state.ComposedRead;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.catalogue.value.AnswerCompletion;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.activity.ComparedValues;
import dev.tasuki.protocol.activity.EvidenceReference;
import dev.tasuki.protocol.activity.EvidenceRequest;
import dev.tasuki.protocol.activity.FailureDetails;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.protocol.activity.TargetRequest;
import dev.tasuki.protocol.approval.GateRequest;
import dev.tasuki.protocol.pause.SwitchWait;
import dev.tasuki.protocol.pause.SwitchWaits;
import dev.tasuki.runbook.input.GivenInputs;
import dev.tasuki.runbook.input.Inputs;
import dev.tasuki.runbook.pinned.ActionFacts;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.testing.Reply;
import dev.tasuki.runbook.testing.RunbookTest;
import dev.tasuki.runbook.testing.RunbookTestCase;
import dev.tasuki.runbook.testing.StepPath;
import dev.tasuki.runbook.testing.StepPaths;
import dev.tasuki.runs.start.Target;
import dev.tasuki.testrunner.result.CaseLog;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.type.AbsentFields;
import io.temporal.common.converter.Values;
import io.temporal.failure.ApplicationFailure;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The activities of a case. They answer as the test says, and fail as real handlers fail. */
final class SimulatedHandlers {
  private static final String CHANGED = "changed";

  private final PinnedRunbook runbook;
  private final Catalogue catalogue;
  private final Target target;
  private final StepPaths paths;
  private final OutputsRead read;
  private final Script script;
  private final CaseLog ledger;
  private final RunPaths runs;
  private final Runnable stop;
  private final SimulatedExecutions executions = new SimulatedExecutions();

  /** Attempts whose worker died, by path. */
  private final SortedMap<String, Reply.Crashes> crashed = new TreeMap<>();

  /** The time of the current attempt. */
  private Instant now = Instant.EPOCH;

  /**
   * The handlers of one case.
   *
   * @param stop ends the run at once, since the case has failed
   */
  SimulatedHandlers(
      PreparedRunbook prepared,
      Catalogue catalogue,
      RunbookTestCase test,
      RunPaths runs,
      CaseLog ledger,
      Runnable stop) {
    this.runbook = prepared.runbook();
    this.catalogue = catalogue;
    this.runs = runs;
    this.target = test.target();
    this.paths = prepared.paths();
    this.read = prepared.read();
    this.script = new Script(test, runbook.guards().keySet());
    this.ledger = ledger;
    this.stop = stop;
  }

  synchronized Object execute(String name, Values arguments, Instant at) {
    now = at;
    return switch (name) {
      case ActivityNames.GATE_POLICY ->
          ShippedPolicy.of(
              arguments.get(0, GateRequest.class), RunbookTest.ownerOf(runbook.definition()));
      case ActivityNames.SWITCHES ->
          new SwitchWaits(arguments.get(0, SwitchWait.class).run().workflowId());
      case ActivityNames.TARGET -> named(arguments.get(0, TargetRequest.class).name());
      case ActivityNames.EVIDENCE ->
          new EvidenceReference(Json.digest(arguments.get(0, EvidenceRequest.class)));
      default -> action(name, arguments.get(0, ActionCall.class));
    };
  }

  /** Simulates a configured target other than the run's own. */
  private Target named(String name) {
    if (target.equals(Target.none())) {
      // Without an owner, nobody could pass a gate there.
      return new Target(
          name, "cluster", "", "", "production", RunbookTest.ownerOf(runbook.definition()));
    }
    String kind = name.equals(target.account()) ? "account" : target.kind();
    return new Target(
        name, kind, target.account(), target.region(), target.environment(), target.owner());
  }

  private Object action(String name, ActionCall call) {
    if (ActionPhase.of(name) == ActionPhase.VALUES) {
      return ComparedValues.of(Map.of(), Map.of());
    }
    if (ActionPhase.of(name) == ActionPhase.IDENTIFY
        || ActionPhase.of(name) == ActionPhase.RESET_CHECK) {
      return new Look(new TreeMap<>(), List.of(), Fidelity.NONE);
    }
    ActionFacts facts = runbook.facts(ActionPhase.of(name).actionOf(name), call.input());
    List<Text> refused = new GivenInputs(catalogue).complaints(facts.name(), call.input());
    if (!refused.isEmpty()) {
      throw failure(
          facts,
          RunbookError.INPUT_INVALID,
          Text.of("test.cannot-be-called", facts.name(), Text.sentences(refused)));
    }
    if (ActionPhase.of(name) == ActionPhase.LOOK) {
      return new Look(new TreeMap<>(), List.of(), Fidelity.NONE);
    }
    requireInputs(facts, call);
    String path = path(call);
    if (ActionPhase.of(name) == ActionPhase.PROBE) {
      return probe(path, call, facts);
    }
    if (call.execution().isPresent()) {
      return executions.answer(
          name, path, () -> act(path, call, facts), () -> probe(path, call, facts));
    }
    boolean ownProbe =
        !facts.risk().changes() && paths.find(path).map(StepPath::changes).orElse(false);
    return ownProbe ? ownProbe(path, call, facts) : act(path, call, facts);
  }

  /** The inputs of an own action's undo come from an output, so the check has not seen them. */
  private void requireInputs(ActionFacts facts, ActionCall call) {
    if (facts.declared().isEmpty()) {
      return;
    }
    try {
      var _ = Inputs.decode(catalogue.find(facts.name()).orElseThrow(), call.input());
    } catch (RunbookException e) {
      throw failure(facts, e.error(), e.text());
    }
  }

  private String path(ActionCall call) {
    return runs.of(call.run().workflowId(), call.step());
  }

  /** The runbook's own probe for a lost attempt: a read like any other, under a name of its own. */
  private ActionAnswer ownProbe(String path, ActionCall call, ActionFacts facts) {
    ActionAnswer answer = act(path + "/probe", call, facts);
    Reply.Crashes lost = crashed.get(path);
    if (lost != null && lost.after()) {
      crashed.remove(path);
      ledger.did(path, true, call.input(), Optional.of(now));
    }
    return answer;
  }

  private ActionAnswer act(String path, ActionCall call, ActionFacts facts) {
    Reply.Crashes lost = crashed.remove(path);
    Optional<Reply> reply =
        lost == null
            ? script.next(path, facts.name())
            : Optional.of(lost.then().orElse(new Reply.Says(new TreeMap<>())));
    return switch (reply
        .or(() -> composed(path, call, facts))
        .orElseGet(() -> unsaid(path, call, facts))) {
      case Reply.Says says -> answer(path, call, facts, says);
      case Reply.Holds holds -> {
        SortedMap<String, Object> output = new TreeMap<>();
        output.put("holds", holds.holds());
        yield answer(path, call, facts, new Reply.Says(output));
      }
      case Reply.Fails fails -> throw failure(facts, fails.code(), fails.message());
      case Reply.Crashes crash -> {
        crashed.put(path, crash);
        throw failure(
            facts,
            RunbookError.OUTCOME_UNKNOWN,
            Text.of(crash.after() ? "test.crashed-after" : "test.crashed-before"));
      }
    };
  }

  private ActionAnswer answer(String path, ActionCall call, ActionFacts facts, Reply.Says says) {
    SortedMap<String, String> constants = new TreeMap<>();
    for (String input : facts.chosenBy()) {
      Optional.ofNullable(call.input().get(input))
          .ifPresent(value -> constants.put(input, String.valueOf(value)));
    }
    SortedMap<String, Object> output = new TreeMap<>();
    if (AnswerCompletion.complete(facts.output(), constants, says.output(), now).answer()
        instanceof Map<?, ?> fields) {
      fields.forEach((field, value) -> output.put(String.valueOf(field), value));
    }
    if (paths.find(path).filter(read::judges).isEmpty()) {
      // A change succeeds unless the case says otherwise.
      facts.failureFields().flags().stream()
          .filter(it -> !says.output().containsKey(it))
          .forEach(it -> output.replace(it, false, true));
    }
    Map<String, Object> given = asOfAWorker(path, call, facts, output);
    if (facts.name().equals("aws.call")) {
      given = AbsentFields.noted(given, says.output());
    }
    boolean changes = facts.risk().changes();
    ledger.did(path, changes, call.input(), Optional.of(now));
    return kept(
        new ActionAnswer(
                new TreeMap<>(given), changes && !Boolean.FALSE.equals(output.get(CHANGED)))
            .withAlterations(ScriptedAnswer.alterations(facts.name(), call.input(), given)),
        call,
        facts);
  }

  /** Fails the case if no worker could give this answer. */
  private Map<String, Object> asOfAWorker(
      String path, ActionCall call, ActionFacts facts, SortedMap<String, Object> output) {
    Optional<Choice> known =
        catalogue.find(facts.name()).map(contract -> contract.choose(call.input()));
    if (!(known.orElse(null) instanceof ContractFacts contract)) {
      return output;
    }
    ScriptedAnswer answer = ScriptedAnswer.of(path, contract, call.input(), output);
    if (!answer.refusals().isEmpty()) {
      answer.refusals().forEach(refusal -> ledger.failure(refusal));
      stop.run();
      throw failure(facts, RunbookError.TARGET_INVALID, Text.of("test.unanswered"));
    }
    answer
        .failure()
        .ifPresent(why -> {
          throw failure(
              facts,
              ScriptRules.applyTo(facts.name())
                  ? RunbookError.SCRIPT_FAILED
                  : RunbookError.TARGET_INVALID,
              why);
        });
    return answer.output();
  }

  /**
   * Reduces the result to its kept values, as real handlers do. The run requests evidence itself.
   */
  private static ActionAnswer kept(ActionAnswer whole, ActionCall call, ActionFacts facts) {
    if (call.keeping().filter(k -> !k.keep().isEmpty() && k.evidence().isEmpty()).isEmpty()) {
      return whole;
    }
    return call.keeping().get().reduce(whole, facts.output());
  }

  /** What a composed read makes of the answers to its requests; empty for other actions. */
  private Optional<Reply> composed(String path, ActionCall call, ActionFacts facts) {
    SimulatedAws aws = new SimulatedAws(script, path, now);
    try {
      return ComposedRead.of(facts.name())
          .map(one -> new Reply.Says(aws.output(one, call.input())));
    } catch (RunbookException e) {
      return Optional.of(new Reply.Fails(e.error(), e.text()));
    } catch (SimulatedAws.Unanswered e) {
      ledger.failure(CauseText.message(e));
      stop.run();
      return Optional.of(new Reply.Fails(RunbookError.TARGET_INVALID, Text.of("test.unanswered")));
    }
  }

  /** What is answered where the test says nothing. */
  private Reply unsaid(String path, ActionCall call, ActionFacts facts) {
    boolean needed =
        !AnswerCompletion.needsNothing(facts.output())
            && paths.find(path).map(read::reads).orElse(!facts.risk().changes());
    if (needed) {
      ledger.failure(Text.of("test.answer-missing", path, facts.name(), Json.write(call.input())));
      stop.run();
      return new Reply.Fails(RunbookError.TARGET_INVALID, Text.of("test.unanswered"));
    }
    return new Reply.Says(new TreeMap<>());
  }

  private ProbeAnswer probe(String path, ActionCall call, ActionFacts facts) {
    Reply.Crashes lost = crashed.get(path);
    if (lost == null) {
      return new ProbeAnswer.CannotTell(Text.of("test.outcome-unknown"));
    }
    if (!lost.after()) {
      return new ProbeAnswer.DidNotHappen(Text.of("test.probe-did-not-happen"));
    }
    crashed.remove(path);
    return switch (lost.then().orElse(new Reply.Says(new TreeMap<>()))) {
      case Reply.Says says -> new ProbeAnswer.Happened(answer(path, call, facts, says));
      case Reply.Fails fails -> throw failure(facts, fails.code(), fails.message());
      case Reply.Holds _, Reply.Crashes _ ->
          new ProbeAnswer.CannotTell(Text.of("test.probe-cannot-tell"));
    };
  }

  /**
   * Builds a failure as {@code FailureMapper} does: Temporal retries only reads whose error may be
   * transient.
   */
  private static ApplicationFailure failure(ActionFacts facts, RunbookError code, Text message) {
    boolean again =
        !facts.risk().changes()
            && (code.category().passing() || code == RunbookError.OUTCOME_UNKNOWN);
    ApplicationFailure failure =
        again
            ? ApplicationFailure.newFailure(
                message.english(), code.id(), FailureDetails.of(code, message))
            : ApplicationFailure.newNonRetryableFailure(
                message.english(), code.id(), refusal(code, message));
    failure.setStackTrace(new StackTraceElement[0]);
    return failure;
  }

  /** A scripted failure with a definite error counts as a rejection: nothing was changed. */
  private static FailureDetails refusal(RunbookError code, Text message) {
    return new FailureDetails(
            code.id(), message, Optional.empty(), Optional.empty(), Optional.empty())
        .after(List.of(), new TreeMap<>(), code.category().definite());
  }

  /** A person said that an attempt happened of which nobody knew. */
  synchronized void happenedSaysSomebody(String path) {
    crashed.remove(path);
    boolean change = paths.find(path).map(StepPath::changes).orElse(false);
    if (change) {
      ledger.did(path, true, new TreeMap<>(), Optional.empty());
    }
  }
}

package dev.tasuki.activities.plugin;

import dev.tasuki.activities.dispatch.AuditIds;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.activities.handler.SwitchedOff;
import dev.tasuki.activities.outbound.KnownSecrets;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.declared.ActionOrigin;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.catalogue.declared.DeclaredInput;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.sdk.Change;
import dev.tasuki.sdk.Preview;
import dev.tasuki.sdk.Probe;
import dev.tasuki.sdk.Refusal;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

/** Runs a {@link Change}: it previews, has the facts compared, passes the fence, and applies. */
record SdkChangeHandler(SdkAction action, Change<Record, Record> code)
    implements PreparingHandler<DeclaredInput, Object> {
  private static final int MOST_EFFECTS = 20;

  /** The facts travel with every heartbeat. */
  private static final int MOST_FACT_BYTES = 16 * 1024;

  @Override
  public ActionContract<DeclaredInput, Object> contract() {
    return action.declared().contract();
  }

  @Override
  public Optional<String> settingsDigest() {
    return action.settingsDigest();
  }

  private String name() {
    return action.declared().name();
  }

  /** A shipped action sends only through its context, so its errors say what happened. */
  private boolean isShipped() {
    return action.declared().origin() instanceof ActionOrigin.Bundled;
  }

  @Override
  public Look look(DeclaredInput input, Attempt attempt) {
    ActionContext context = action.context(CallGuard.reading(attempt), Optional.empty());
    Preview preview =
        action.call(input, context, given -> action.returned(code.preview(given, context)));
    SortedMap<String, Object> facts = new TreeMap<>();
    context
        .mask()
        .fields(preview.facts())
        .forEach((name, fact) -> facts.put(context.mask().data(name), fact));
    String json = Json.write(facts);
    if (json.getBytes(StandardCharsets.UTF_8).length > MOST_FACT_BYTES) {
      throw ActionFailures.broken(Text.of("plugin-code.large-facts", name(), MOST_FACT_BYTES));
    }
    List<Text> effects =
        IntStream.range(0, preview.effects().size())
            .mapToObj(
                i -> context.mask().text(preview.effects().get(i), preview.effectsJa().get(i)))
            .toList();
    // Approved facts have been read from a history, which can round a number.
    return Look.of(
        Json.tree(Json.read(json, Object.class)),
        effects.size() > MOST_EFFECTS ? ShortList.ofTexts(effects, MOST_EFFECTS - 1) : effects,
        contract().dryRun());
  }

  @Override
  public Prepared<Object> prepare(DeclaredInput input, Attempt attempt) {
    ActionCall call = attempt.call();
    Repeat repeat = action.declared().repeat();
    // Any other class is repeated only if the lost attempt had no effect.
    Optional<ChangeNote> lost =
        ChangeNote.ofLostAttempt(call, repeat)
            .filter(_ -> repeat == Repeat.SAFE || repeat == Repeat.TOKEN);
    lost.ifPresent(earlier -> earlier.requireSameSettings(action));
    Look now = look(input, attempt);
    if (lost.isPresent() && !Json.write(lost.get().before()).equals(Json.write(now.facts()))) {
      // Only the probe can tell the lost attempt's effect from someone else's change.
      ProbeAnswer found = probe(input, attempt);
      if (found instanceof ProbeAnswer.Happened(ActionAnswer answer)) {
        return Prepared.nothing(
            call.approvedFacts().orElse(now.facts()), now.effectTexts(), answer.output(), true);
      }
      if (found instanceof ProbeAnswer.DidNotHappen && call.made(lost.get().token())) {
        lost = Optional.empty();
      }
    }
    ChangeNote note = ChangeNote.of(action, call, lost.map(ChangeNote::before).orElse(now.facts()));
    boolean repeats = lost.isPresent();
    return Prepared.inSteps(
        now.facts(), () -> now.effectTexts(), () -> apply(input, attempt, note, repeats));
  }

  private Outcome<Object> apply(
      DeclaredInput input, Attempt attempt, ChangeNote note, boolean repeats) {
    requireApplicable(input, attempt);
    CallGuard guard = CallGuard.applying(attempt);
    ActionContext context = action.context(guard, Optional.of(note.before()));
    if (!isShipped()) {
      context.requireIdentity();
    }
    Map<String, Object> earlier = attempt.lastProgress();
    AtomicBoolean refused = new AtomicBoolean();
    note.writeTo(attempt);
    attempt.fence();
    try {
      Object output =
          action.call(
              input,
              context,
              given -> {
                Record result;
                try {
                  result = code.apply(given, context);
                } catch (Refusal e) {
                  refused.set(guard.stop().isEmpty());
                  throw e;
                }
                guard.requireAnswered();
                note.afterReturn().writeTo(guard);
                return action.output(result, context);
              });
      return new Outcome<>(output, repeats || !context.isUnchanged());
    } catch (RuntimeException e) {
      if ((refused.get() || isShipped()) && guard.mayRefuse()) {
        AuditIds.refused();
        attempt.progress(earlier);
        throw e;
      }
      if (stopsBetweenRequests(e)) {
        throw e;
      }
      Text why = e instanceof SwitchedOff off ? off.text() : CauseText.message(e);
      throw new RunbookException(
          RunbookError.OUTCOME_UNKNOWN,
          refused.get() ? Text.of("plugin-code.refused-late", name(), why) : why,
          e);
    }
  }

  /** An idempotent change can end midway, if none of its requests may still be on its way. */
  private boolean stopsBetweenRequests(RuntimeException failure) {
    boolean cutOff =
        failure instanceof RunbookException known && known.error() == RunbookError.TARGET_TRANSIENT;
    return action.declared().repeat() == Repeat.SAFE
        && (failure instanceof SwitchedOff || (isShipped() && !cutOff));
  }

  private void requireApplicable(DeclaredInput input, Attempt attempt) {
    Mode mode = attempt.call().mode();
    if (mode != Mode.EXECUTE) {
      throw new RunbookException(
          RunbookError.NOT_ALLOWED, Text.of("call.read-only", name(), mode.word()));
    }
    if (attempt.proven().aside() && Json.write(input).contains(KnownSecrets.REMOVED)) {
      throw new RunbookException(
          RunbookError.INPUT_INVALID,
          Text.of("plugin-code.masked-input", name(), KnownSecrets.REMOVED));
    }
  }

  @Override
  public ProbeAnswer probe(DeclaredInput input, Attempt lost) {
    ActionCall call = lost.call();
    Optional<ChangeNote> note = ChangeNote.ofLostAttempt(call, action.declared().repeat());
    note.ifPresent(earlier -> earlier.requireSameSettings(action));
    boolean reset = call.group() == ActionCall.ANY_GROUP;

    ActionContext context =
        action.context(
            CallGuard.reading(lost), note.map(ChangeNote::before).or(() -> approvedBefore(call)));
    return action.call(
        input,
        context,
        given -> {
          Probe<Record> found = action.returned(code.probe(given, context));
          if (found.output().isPresent()) {
            return new ProbeAnswer.Happened(
                new ActionAnswer(action.output(found.output().get(), context), true));
          }
          if (found.doubt().isPresent()) {
            return new ProbeAnswer.CannotTell(
                context.mask().text(found.doubt().get(), found.doubtJa().orElseThrow()));
          }
          if (note.filter(ChangeNote::returned).isPresent()) {
            return new ProbeAnswer.CannotTell(Text.of("plugin-code.probe-disagrees", name()));
          }
          return reset && context.gaveToken()
              ? new ProbeAnswer.CannotTell(Text.of("plugin-code.token-unknown", name()))
              : new ProbeAnswer.DidNotHappen(Text.of("plugin-code.not-found", name()));
        });
  }

  /**
   * Returns the approved facts if they can replace a missing note. They must be complete, and not
   * from an approval after a reset, which may have seen the change.
   */
  private Optional<Map<String, Object>> approvedBefore(ActionCall call) {
    Map<String, Object> facts = new TreeMap<>(call.approvedFacts().orElseGet(TreeMap::new));
    facts.remove(DeclaredAction.IMPLEMENTATION);
    boolean complete = !facts.isEmpty() && action.declared().approvalFacts().isEmpty();
    return complete && call.group() != ActionCall.ANY_GROUP ? Optional.of(facts) : Optional.empty();
  }
}

package dev.tasuki.activities.handler;

import com.google.common.base.Splitter;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ComparedValues;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.protocol.approval.FactChange;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Compares the approved facts with the target's current state. */
public final class ApprovedFacts {
  private static final String SETTINGS = ", settings ";

  private static final int SHOWN = 200;

  private ApprovedFacts() {}

  /**
   * An own action that overrides {@link PreparingHandler#act} may leave the comparison out, so it
   * is made here, before each attempt: an earlier one may have failed before it was compared.
   */
  public static <I extends Record> void checkBeforeOverriddenAct(
      ActionHandler<I, ?> handler, I input, Attempt attempt) {
    ActionCall call = attempt.call();
    if (call.approvedFacts().isPresent()
        && handler instanceof PreparingHandler<I, ?> preparing
        && overridesAct(handler)) {
      SortedMap<String, Object> found =
          call.attempt() == 1
              ? handler.look(input, attempt).facts()
              : preparing.prepare(input, attempt).facts(true);
      check(handler.contract(), preparing.facts(input, attempt), call, found);
    }
  }

  /** Refuses to go on if a preview now shows other facts than the approved ones. */
  public static <I extends Record> void checkPreview(
      DetachedHandler<I, ?> handler, I input, Attempt attempt) {
    ActionCall call = attempt.call();
    check(
        handler.contract(),
        handler.contract().facts(call.input()),
        call,
        handler.look(input, attempt).facts());
  }

  private static boolean overridesAct(ActionHandler<?, ?> handler) {
    return Arrays.stream(handler.getClass().getMethods())
        .anyMatch(method ->
            method.getName().equals("act") && method.getDeclaringClass() != PreparingHandler.class);
  }

  /**
   * Refuses to go on where a fact differs; a call that nobody had to approve goes on.
   *
   * @param found what the handler sees now
   * @throws RunbookException {@code APPROVAL_STALE}, which names every fact that differs
   */
  static void check(
      ActionContract<?, ?> contract,
      ContractFacts facts,
      ActionCall call,
      SortedMap<String, Object> found) {
    if (call.approvedFacts().isEmpty()) {
      return;
    }
    List<String> names = facts.approvalFacts();
    SortedMap<String, Object> now = bound(contract, names, Json.tree(found));
    if (ComparedValues.in(call).isPresent()) {
      LaterEdits.checkFacts(bound(contract, names, ComparedValues.factsOf(call)), now);
    } else {
      compare(contract, bound(contract, names, call.approvedFacts().get()), now);
    }
  }

  /**
   * Adds to the preview of a team's action which jar or declaration would run it, and with which
   * settings.
   */
  public static Look withImplementation(ActionHandler<?, ?> handler, Look look) {
    ActionContract<?, ?> contract = handler.contract();
    if (DeclaredAction.ofTeam(contract).isEmpty()) {
      return look;
    }
    SortedMap<String, Object> facts = bound(contract, contract.approvalFacts(), look.facts());
    facts.putAll(implementation(handler));
    return Look.of(facts, look.effectTexts(), look.fidelity());
  }

  /**
   * Refuses an approved step unless approvers saw this jar and its settings, or this declaration.
   * An undo or {@code finally} step is exempt, because nobody can be asked about it again.
   */
  public static void checkImplementation(ActionHandler<?, ?> handler, ActionCall call) {
    if ((call.approvedFacts().isPresent() && ComparedValues.in(call).isEmpty())
        || call.approval().filter(proof -> !proof.aside()).isPresent()) {
      SortedMap<String, Object> approved = call.approvedFacts().orElseGet(TreeMap::new);
      compare(
          handler.contract(),
          only(List.of(DeclaredAction.IMPLEMENTATION), approved),
          implementation(handler));
    }
  }

  /** Whether the approved facts name another jar or other settings than the handler has. */
  public static boolean nameOtherImplementation(ActionHandler<?, ?> handler, ActionCall call) {
    return call.approvedFacts()
        .filter(_ -> ComparedValues.in(call).isEmpty())
        .map(facts -> only(List.of(DeclaredAction.IMPLEMENTATION), facts))
        .filter(approved -> !approved.equals(implementation(handler)))
        .isPresent();
  }

  /** Whether the approved facts name other settings, which may point to another system. */
  public static boolean nameOtherSettings(ActionHandler<?, ?> handler, ActionCall call) {
    return call.approvedFacts()
        .map(facts -> facts.get(DeclaredAction.IMPLEMENTATION))
        .map(approved ->
            Splitter.on(SETTINGS).splitToStream(approved.toString()).skip(1).findFirst())
        .filter(settings -> !settings.equals(handler.settingsDigest()))
        .isPresent();
  }

  private static SortedMap<String, Object> implementation(ActionHandler<?, ?> handler) {
    String settings = handler.settingsDigest().map(digest -> SETTINGS + digest).orElse("");
    SortedMap<String, Object> fact = new TreeMap<>();
    DeclaredAction.ofTeam(handler.contract())
        .map(DeclaredAction::implementation)
        .ifPresent(name -> fact.put(DeclaredAction.IMPLEMENTATION, name + settings));
    return fact;
  }

  /** A team's action that names no facts rests on all that its preview gives. */
  private static SortedMap<String, Object> bound(
      ActionContract<?, ?> contract, List<String> names, SortedMap<String, Object> facts) {
    boolean all = names.isEmpty() && DeclaredAction.ofTeam(contract).isPresent();
    SortedMap<String, Object> bound = only(all ? facts.keySet() : names, facts);
    bound.remove(DeclaredAction.IMPLEMENTATION);
    return bound;
  }

  private static void compare(
      ActionContract<?, ?> contract,
      SortedMap<String, Object> approved,
      SortedMap<String, Object> found) {
    List<FactChange> changes = FactChange.between(approved, found);
    if (!changes.isEmpty()) {
      throw new RunbookException(
          RunbookError.APPROVAL_STALE,
          Text.of(
              "approval.step-differs",
              contract.name(),
              Text.join("; ", changes.stream().map(change -> change.inWords("", SHOWN)).toList())));
    }
  }

  private static SortedMap<String, Object> only(
      Collection<String> names, SortedMap<String, Object> facts) {
    SortedMap<String, Object> some = new TreeMap<>(facts);
    some.keySet().retainAll(names);
    return some;
  }
}

package dev.tasuki.activities.handler;

import dev.tasuki.activities.handler.ActionHandler.Outcome;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A change as a handler would make it, before anything is sent. Only {@link PreparingHandler} can
 * send it.
 *
 * <p>Each has the facts that an approval rests on, as they are now, and its effects as lines for
 * approvers. An effect is a {@link Text}, as in every shipped action, or a {@code String}, which is
 * shown as it is in every language.
 */
public final class Prepared<O> {

  private final SortedMap<String, Object> facts;
  private final SortedMap<String, Object> factsAfterLoss;
  private final Function<Fidelity, Look> looking;
  private final Supplier<Rest<O>> sending;

  /** The work that follows a sent change, outside the retry on conflicts. */
  interface Rest<O> {
    Outcome<O> finish();
  }

  private Prepared(
      Map<String, ?> facts,
      Map<String, ?> factsAfterLoss,
      Function<Fidelity, Look> looking,
      Supplier<Rest<O>> sending) {
    this.facts = new TreeMap<>(facts);
    this.factsAfterLoss = new TreeMap<>(factsAfterLoss);
    this.looking = looking;
    this.sending = sending;
  }

  private static <O> Prepared<O> of(
      Map<String, ?> facts, Supplier<? extends List<?>> effects, Supplier<Rest<O>> sending) {
    return new Prepared<>(
        facts,
        facts,
        fidelity -> Look.of(new TreeMap<>(facts), texts(effects.get()), fidelity),
        sending);
  }

  private static List<Text> texts(List<?> effects) {
    return effects.stream()
        .map(effect -> effect instanceof Text text ? text : Text.literal(effect.toString()))
        .toList();
  }

  /**
   * Prepares a change.
   *
   * @param sending sends the change and returns its output
   */
  public static <O> Prepared<O> change(Map<String, ?> facts, List<?> effects, Supplier<O> sending) {
    return awaited(facts, effects, sending, output -> new Outcome<>(output, true));
  }

  /**
   * Everything is as asked for already.
   *
   * @param ours whether a lost attempt of this step has made it so: then it is this step's change,
   *     and its undo's to take back
   */
  public static <O> Prepared<O> nothing(
      Map<String, ?> facts, List<?> effects, O output, boolean ours) {
    return inSteps(facts, () -> effects, () -> new Outcome<>(output, ours));
  }

  /**
   * Something is to be asked for, and its end waited for.
   *
   * @param waiting gets what {@code sending} returned; a conflict here does not send it again
   */
  public static <S, O> Prepared<O> awaited(
      Map<String, ?> facts, List<?> effects, Supplier<S> sending, Function<S, Outcome<O>> waiting) {
    return of(
        facts,
        () -> effects,
        () -> {
          S sent = sending.get();
          return () -> waiting.apply(sent);
        });
  }

  /**
   * A change of several requests, such as a drain.
   *
   * @param effects worked out for a preview only, so they may take further reads
   * @param steps run once; they handle conflicts themselves
   */
  public static <O> Prepared<O> inSteps(
      Map<String, ?> facts, Supplier<? extends List<?>> effects, Supplier<Outcome<O>> steps) {
    return of(facts, effects, () -> steps::get);
  }

  /** The same, of which a preview asks the target whether it would take the change. */
  public Prepared<O> rehearsedBy(Runnable asking) {
    return lookedAtBy(fidelity -> {
      asking.run();
      return looking.apply(fidelity);
    });
  }

  /** Likewise, where {@code asking} says whether the target could be asked at all. */
  public Prepared<O> rehearsedWherePossible(BooleanSupplier asking) {
    return lookedAtBy(fidelity -> looking.apply(asking.getAsBoolean() ? fidelity : Fidelity.NONE));
  }

  /** Likewise, but a run that only diagnoses asks nothing, and its preview proves nothing. */
  public Prepared<O> rehearsedUnlessDiagnosing(ActionCall call, Runnable asking) {
    return call.mode() == Mode.DIAGNOSE
        ? lookedAtBy(_ -> looking.apply(Fidelity.NONE))
        : rehearsedBy(asking);
  }

  /** The same, whose facts are others once a request of this step may have made the change. */
  public Prepared<O> afterLoss(Map<String, ?> others) {
    return new Prepared<>(facts, others, looking, sending);
  }

  /** The same with further facts, and with one more effect after the first. */
  public Prepared<O> with(Map<String, ?> further, Text effect) {
    return new Prepared<>(
        joined(facts, further),
        joined(factsAfterLoss, further),
        fidelity -> {
          Look look = looking.apply(fidelity);
          List<Text> effects = new ArrayList<>(look.effectTexts());
          effects.add(Math.min(1, effects.size()), effect);
          return Look.of(joined(look.facts(), further), effects, look.fidelity());
        },
        sending);
  }

  private static SortedMap<String, Object> joined(Map<String, ?> some, Map<String, ?> others) {
    SortedMap<String, Object> all = new TreeMap<>(some);
    all.putAll(others);
    return all;
  }

  private Prepared<O> lookedAtBy(Function<Fidelity, Look> other) {
    return new Prepared<>(facts, factsAfterLoss, other, sending);
  }

  SortedMap<String, Object> facts(boolean triedBefore) {
    return triedBefore ? factsAfterLoss : facts;
  }

  Look look(Fidelity promised) {
    return looking.apply(promised);
  }

  Rest<O> send() {
    return sending.get();
  }
}

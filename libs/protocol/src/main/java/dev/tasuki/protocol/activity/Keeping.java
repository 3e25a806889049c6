package dev.tasuki.protocol.activity;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.expression.AlterationTracer;
import dev.tasuki.runbook.expression.Bindings;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.altered.Approximations;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.type.Kept;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.type.Values;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The parts of an action's result that a runbook keeps. The handler drops the rest, so that it
 * never enters the history.
 *
 * @param keep name → expression over {@code result}; empty to keep the whole result
 * @param variables the values other than {@code result} that the expressions read, encoded by
 *     {@link Kept}; {@code now} is the start of the attempt
 * @param evidence the title under which the input and the full result are stored as evidence
 * @param forUndo the fields that are kept in any case: those that the step's undo takes, and those
 *     that report a failure
 * @param altered the altered parts of {@code variables}
 */
public record Keeping(
    SortedMap<String, Expression> keep,
    SortedMap<String, Object> variables,
    Optional<String> evidence,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> forUndo,
    Optional<Alterations> altered) {
  /** The key of the {@link #forUndo} fields in a reduced answer. They stay plain JSON. */
  public static final String FOR_UNDO = "$undo";

  /** The key of the {@link ListedCause}s in the reduced answer of a diagnosis. */
  public static final String CAUSES = "$causes";

  public Keeping {
    keep = Collections.unmodifiableSortedMap(new TreeMap<>(keep));
    variables = Collections.unmodifiableSortedMap(new TreeMap<>(variables));
    forUndo = List.copyOf(forUndo);
  }

  public Keeping(
      SortedMap<String, Expression> keep,
      SortedMap<String, Object> variables,
      Optional<String> evidence) {
    this(keep, variables, evidence, List.of(), Optional.empty());
  }

  /** What is kept of an answer even if an expression fails. */
  private SortedMap<String, Object> essential(SortedMap<String, Object> answer) {
    SortedMap<String, Object> kept = new TreeMap<>();
    if (!forUndo.isEmpty()) {
      SortedMap<String, Object> fields = new TreeMap<>(answer);
      fields.keySet().retainAll(forUndo);
      kept.put(FOR_UNDO, fields);
    }
    return kept;
  }

  /**
   * Reduces an answer to what is kept, as {@link Kept} writes it. If an expression fails, the
   * answer has a flaw, because the action has happened all the same.
   */
  public ActionAnswer reduce(ActionAnswer answer, ValueType type) {
    SortedMap<String, Object> kept = essential(answer.output());
    if (ListedCause.isDiagnosis(type)) {
      ListedCause.in(answer)
          .ifPresent(it -> kept.put(CAUSES, it.stream().map(Json::tree).toList()));
    }
    Alterations ofUndo =
        forUndo.isEmpty() ? Alterations.NONE : answer.alterations().under(FOR_UNDO);
    try {
      SortedMap<String, Object> bound = new TreeMap<>();
      variables.forEach((name, value) -> bound.put(name, Kept.read(value)));
      bound.put("result", Values.fromJson(answer.output(), type));
      Bindings bindings = new Bindings(bound);
      keep.forEach(
          (name, value) -> kept.put(name, Kept.write(Expressions.evaluate(value, bindings))));
      Alterations read = altered.orElse(Alterations.NONE).with("result", answer.alterations());
      boolean approximate =
          Approximations.arePossibleIn(List.of(answer.output(), variables))
              || AlterationTracer.parsesJson(keep);
      return ActionAnswer.kept(kept, answer.changed())
          .withAlterations(
              new AlterationTracer(bindings, read, false, approximate).of(keep).and(ofUndo));
    } catch (RunbookException e) {
      return ActionAnswer.flawed(CauseText.message(e), essential(answer.output()), answer.changed())
          .withAlterations(ofUndo);
    }
  }
}

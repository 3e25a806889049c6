package dev.tasuki.runbook.check;

import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.runbook.check.expression.Assignable;
import dev.tasuki.runbook.check.expression.CloserTypes;
import dev.tasuki.runbook.check.expression.Scope;
import dev.tasuki.runbook.check.expression.TypedDefinition;
import dev.tasuki.runbook.definition.FinishOutcome;
import dev.tasuki.runbook.definition.FormField;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.ExpressionTree;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.type.ValueType.Structure;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The words that a value can be, where it can be nothing else. */
public final class Vocabulary {
  /** As docs/reference/language.md lists them. */
  private static final List<String> STATES =
      List.of("done", "skipped", "failed", "timed-out", "denied", "not-run");

  /** The states of a loop item, which may still be in progress if the loop ended early. */
  private static final List<String> TURN_STATES =
      Stream.concat(STATES.stream(), Stream.of("held", "running")).toList();

  private static final List<String> OUTCOMES =
      Stream.concat(
              Arrays.stream(FinishOutcome.values()).map(FinishOutcome::word),
              Stream.of("denied", "aborted"))
          .toList();

  private final TypedDefinition program;

  /** The possible values of each output field, keyed by {@code record.field}. */
  private final Map<String, List<String>> ofAnswers = new TreeMap<>();

  Vocabulary(TypedDefinition program) {
    this.program = program;
    for (PlacedStep placed : program.outline().placedSteps()) {
      if (placed.step() instanceof Step.Action action) {
        program
            .facts(action)
            .map(facts -> facts.schema())
            .ifPresent(schema -> learn(schema.output(), schema.outputs()));
      }
    }
  }

  private void learn(ValueType type, List<ContractSchema.Output> outputs) {
    if (type instanceof Structure structure) {
      for (ContractSchema.Output output : outputs) {
        if (!output.words().isEmpty()) {
          ofAnswers.put(structure.name() + "." + output.name(), output.words());
        }
        ValueType plain = Assignable.plain(output.type());
        learn(plain instanceof ValueType.Listing list ? list.of() : plain, output.fields());
      }
    }
  }

  /** The words; empty if it can be any text, or is none. */
  public List<String> of(Scope scope, ExpressionTree tree, CloserTypes.Seen types) {
    if (!(tree instanceof ExpressionTree.Field field)) {
      return List.of();
    }
    if (field.of() instanceof ExpressionTree.Name root) {
      Optional<List<String>> known = ofRoot(scope, root.name(), field.name());
      if (known.isPresent()) {
        return known.get();
      }
    }
    if (field.of() instanceof ExpressionTree.Field step
        && step.of() instanceof ExpressionTree.Name root
        && root.name().equals("steps")) {
      List<String> known = ofStep(scope, step.name(), field.name());
      if (!known.isEmpty()) {
        return known;
      }
    }
    if (Assignable.plain(types.of(field.of())) instanceof Structure turn
        && turn.name().startsWith(Outputs.TURN)
        && field.name().equals("state")) {
      return TURN_STATES;
    }
    return Assignable.plain(types.of(field.of())) instanceof Structure structure
        ? ofAnswers.getOrDefault(structure.name() + "." + field.name(), List.of())
        : List.of();
  }

  private Optional<List<String>> ofRoot(Scope scope, String root, String field) {
    return switch (root + "." + field) {
      case "run.mode" -> Optional.of(Arrays.stream(Mode.values()).map(Mode::word).toList());
      case "target.kind" ->
          Optional.of(Arrays.stream(TargetKind.values()).map(TargetKind::word).toList());
      case "state.run" -> Optional.of(OUTCOMES);
      case "alert.status" -> Optional.of(List.of("firing", "resolved"));
      default ->
          switch (root) {
            case "state" -> Optional.of(STATES);
            case "params" ->
                program.parameters(scope.frame()).stream()
                    .filter(parameter -> parameter.name().equals(field))
                    .map(Vocabulary::choices)
                    .findFirst();
            default -> Optional.empty();
          };
    };
  }

  private static List<String> choices(Parameter parameter) {
    return parameter.choices().stream().allMatch(String.class::isInstance)
        ? parameter.choices().stream().map(String.class::cast).toList()
        : List.of();
  }

  private List<String> ofStep(Scope scope, String step, String field) {
    Optional<PlacedStep> placed = program.names().step(step, scope.frame());
    if (placed.isEmpty()) {
      return List.of();
    }
    return switch (placed.get().step()) {
      case Step.Run _ when field.equals("outcome") -> OUTCOMES;
      case Step.Ask ask ->
          ask.fields().stream()
              .filter(one -> one.choices().isEmpty())
              .map(FormField::parameter)
              .filter(parameter -> parameter.name().equals(field))
              .map(Vocabulary::choices)
              .findFirst()
              .orElse(List.of());
      default -> List.of();
    };
  }
}

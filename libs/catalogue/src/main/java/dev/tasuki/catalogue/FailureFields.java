package dev.tasuki.catalogue;

import dev.tasuki.values.type.ValueType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The fields by which a change that has answered says that it has failed. They are recognized by
 * name, so the rule also holds for a team's own actions. Open runs decide by it, so a change of it
 * needs a new number of the interpreter's rules.
 *
 * @param flags each says "failed" if it is false, above zero or not empty
 */
public record FailureFields(List<String> flags) {
  /** The fields that may explain a failure, in the order in which they are shown. */
  public static final List<String> DETAILS =
      List.of(
          "status",
          "exitCode",
          "reason",
          "message",
          "failure",
          "failures",
          "commandId",
          "executionId",
          "job");

  private static final Pattern OF_AWS =
      Pattern.compile("errors?|failures|functionError|(?:failed|unprocessed|unsuccessful)\\w*");

  public FailureFields {
    flags = List.copyOf(flags);
  }

  /** Those of an action with this output. Reads and temporary probes have none. */
  public static FailureFields of(String action, Risk risk, ValueType output) {
    List<ValueType.Field> fields =
        risk.lasts() && output instanceof ValueType.Structure record ? record.fields() : List.of();
    // The start of a pipeline answers before its work has finished.
    boolean unfinished = fields.stream().anyMatch(it -> it.name().equals("finished"));
    return new FailureFields(
        fields.stream()
            .filter(it -> isFlag(action, it) && !(unfinished && it.name().equals("succeeded")))
            .map(ValueType.Field::name)
            .toList());
  }

  private static boolean isFlag(String action, ValueType.Field field) {
    ValueType type = field.type() instanceof ValueType.Maybe maybe ? maybe.of() : field.type();
    return switch (action) {
      case "aws.call" ->
          OF_AWS.matcher(field.name()).matches()
              && !(type instanceof ValueType.Structure || type instanceof ValueType.Bool);
      case "kubernetes.drain-node" -> field.name().equals("blocked");
      default ->
          type instanceof ValueType.Bool && List.of("ok", "succeeded").contains(field.name());
    };
  }

  /** The first flag by which this output says that the change has failed. */
  public Optional<String> raisedIn(Map<String, Object> output) {
    return flags.stream().filter(it -> isRaised(output.get(it))).findFirst();
  }

  private static boolean isRaised(@Nullable Object value) {
    return switch (value) {
      case Boolean succeeded -> !succeeded;
      case Number count -> count.doubleValue() > 0;
      case String error -> !error.isEmpty();
      case List<?> items -> !items.isEmpty();
      case Map<?, ?> items -> !items.isEmpty();
      case null, default -> false;
    };
  }

  /** A runbook that reads one of these fields deals with a failure itself. */
  public List<String> telling() {
    return flags.isEmpty() ? flags : Stream.concat(flags.stream(), Stream.of("exitCode")).toList();
  }
}

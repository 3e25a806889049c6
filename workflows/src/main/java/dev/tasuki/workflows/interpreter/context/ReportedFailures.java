package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.catalogue.FailureFields;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.Keeping;
import dev.tasuki.runbook.outline.FieldUse;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Recognizes a change that has answered, and says in a field of its output that it has failed. */
public record ReportedFailures(RunMemory memory, PinnedRunbook runbook, StepTree tree) {
  private static final int MOST_ENTRIES = 3;
  private static final int LONGEST_DETAIL = 200;

  /** The fields that a handler has to return whatever the runbook keeps. */
  List<String> needed(Node node) {
    List<String> flags = fields(node).flags();
    return flags.isEmpty()
        ? flags
        : Stream.concat(flags.stream(), FailureFields.DETAILS.stream()).distinct().toList();
  }

  /** Why the step fails; empty if it has succeeded, or if the runbook deals with the failure. */
  public Optional<Text> in(Node node, ActionAnswer answer) {
    SortedMap<String, Object> output =
        answer.kept()
            ? StepBindings.byName(answer.output().get(Keeping.FOR_UNDO))
            : answer.output();
    return fields(node)
        .raisedIn(output)
        .filter(_ -> !isDealtWith(node))
        .map(flag -> inWords(node, flag, output));
  }

  private FailureFields fields(Node node) {
    return memory.follows(RuleChange.REPORTED_FAILURE_FAILS_ITS_STEP)
        ? tree.facts(node).failureFields()
        : new FailureFields(List.of());
  }

  private boolean isDealtWith(Node node) {
    return node.role != Node.Role.INVERSE
        && new FieldUse(runbook.definition(), tree.outline())
            .readsOutput(node.placed, fields(node).telling());
  }

  private static Text inWords(Node node, String flag, SortedMap<String, Object> output) {
    List<Text> details = new ArrayList<>();
    Stream.concat(Stream.of(flag, "instances"), FailureFields.DETAILS.stream())
        .distinct()
        .forEach(name -> {
          Text value = shown(output.getOrDefault(name, ""));
          if (!value.isEmpty()) {
            details.add(Text.join(": ", name, value.oneLine().cut(LONGEST_DETAIL)));
          }
        });
    return Text.of("step.reports-failure", node.action().action(), Text.join("; ", details));
  }

  /** Of the instances of a command, it leaves out those on which the command has succeeded. */
  private static Text shown(Object value) {
    if (!(value instanceof List<?> entries)) {
      return Text.literal(flat(value));
    }
    return ShortList.inWords(
        entries.stream()
            .filter(it -> !"Success".equals(StepBindings.byName(it).get("status")))
            .map(ReportedFailures::flat)
            .toList(),
        MOST_ENTRIES);
  }

  private static String flat(@Nullable Object value) {
    if (!(value instanceof Map<?, ?>)) {
      return Objects.toString(value, "");
    }
    SortedMap<String, Object> fields = StepBindings.byName(value);
    fields.remove("output");
    return fields.entrySet().stream()
        .filter(it -> !flat(it.getValue()).isEmpty())
        .map(it -> it.getKey() + "=" + flat(it.getValue()))
        .collect(Collectors.joining(" "));
  }
}

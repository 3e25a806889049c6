package dev.tasuki.runbook.check.safety;

import dev.tasuki.catalogue.aws.operation.AwsOperation;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.runbook.check.Rule;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.ValueType;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Whatever concludes from a list also looks whether it was cut, and whatever concludes from a
 * metric whether there was data. Otherwise "unknown" passes for "none" or 0.
 */
public final class GapsSeen implements Rule {
  private static final List<String> NUMBERS = List.of("value", "min", "max", "average", "sum");
  private static final List<String> DATA = List.of("found", "points", "samples");
  private static final Pattern NAMES = Pattern.compile("(.+?)(Id|Identifier|Name|Arn|ARN)(s?)");

  @Override
  public void check(Subject subject) {
    if (subject.hasErrors()) {
      return;
    }
    for (PlacedStep node : subject.written()) {
      if (node.step() instanceof Step.Action action && !subject.changes(action)) {
        subject
            .facts(action)
            .map(facts -> new Answer(subject, node, action, facts.schema().output()))
            .ifPresent(GapsSeen::check);
      }
    }
  }

  private static void check(Answer answer) {
    Step.Action action = answer.action();
    switch (action.action()) {
      case "aws.metric", "prometheus.query" -> {
        if (NUMBERS.stream().anyMatch(answer::isUsed) && DATA.stream().noneMatch(answer::isUsed)) {
          answer.warn(
              Text.of("answer.found-unread", action.name()), Text.of("answer.found-unread.hint"));
        }
      }
      case "aws.call" ->
          AwsServices.find(given(action, "service"))
              .flatMap(service -> service.findOperation(given(action, "operation")))
              .filter(operation -> mayBeCut(action, operation))
              .flatMap(AwsOperation::paging)
              .filter(paging -> isUsedWithoutItsEnd(answer, paging))
              .ifPresent(_ ->
                  answer.warn(
                      Text.of("answer.truncated-unread", action.name()),
                      Text.of("answer.truncated-unread.hint")));
      default -> {}
    }
  }

  private static boolean isUsedWithoutItsEnd(Answer answer, AwsOperation.Paging paging) {
    return paging.results().stream().anyMatch(answer::isUsed)
        && Stream.concat(Stream.of("truncated"), paging.more().stream())
            .noneMatch(flag -> !flag.contains(".") && answer.isUsed(flag));
  }

  /** A waiter refuses a cut list by itself, and a limit of 1 asks only for the first item. */
  private static boolean mayBeCut(Step.Action action, AwsOperation operation) {
    return given(action, "waiter").isEmpty()
        && List.of("", "false").contains(given(action, "complete"))
        && !given(action, "limit").equals("1")
        && !(action.with().get("params") instanceof Map<?, ?> params
            && params.keySet().stream().anyMatch(key -> namesItems(key.toString(), operation)));
  }

  /**
   * As {@code instanceIds} does, or {@code clusterName} in {@code DescribeClusters}. In {@code
   * ListAddons} the same parameter names only what the items belong to.
   */
  private static boolean namesItems(String parameter, AwsOperation operation) {
    Matcher names = NAMES.matcher(parameter);
    boolean byName = names.matches();
    String plural = byName ? names.group(1) + "s" : parameter;
    return (byName && !names.group(3).isEmpty())
        || (plural.endsWith("s")
            && operation.name().toLowerCase(Locale.ROOT).endsWith(plural.toLowerCase(Locale.ROOT)));
  }

  private static String given(Step.Action action, String input) {
    return String.valueOf(action.with().getOrDefault(input, ""));
  }

  private record Answer(Subject subject, PlacedStep node, Step.Action action, ValueType type) {
    /** What is only kept is not used. Of a path, it looks at the first field. */
    boolean isUsed(String path) {
      String field = path.split("\\.", 2)[0];
      if (action.keep().isEmpty()) {
        return subject.answersRead().has(type, field, action.name());
      }
      Pattern read = Pattern.compile("\\bresult\\b\\s*((?![\\s.])|\\.\\??" + field + "\\b)");
      ValueType kept = subject.scopes().outputs().of(node).orElse(new ValueType.Dyn());
      return action.keep().entrySet().stream()
          .filter(entry -> read.matcher(entry.getValue().text()).find())
          .anyMatch(entry -> subject.answersRead().has(kept, entry.getKey(), action.name()));
    }

    void warn(Text message, Text hint) {
      subject.warning(
          RunbookError.UNUSED, subject.sources().place(action, "action"), message, hint);
    }
  }
}

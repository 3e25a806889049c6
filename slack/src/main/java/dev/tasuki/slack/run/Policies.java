package dev.tasuki.slack.run;

import dev.tasuki.runs.view.RunView;
import dev.tasuki.values.message.Messages;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Says who has to approve an approval request. Its texts hold group names, not yet made safe. */
final class Policies {
  private Policies() {}

  /** What is still needed. */
  static String needed(RunView.Question question, Messages messages) {
    return of(question.missing(), messages);
  }

  /** Such as {@code 2 of @sre-oncall}. */
  static String of(List<List<String>> approvals, Messages messages) {
    Map<String, Integer> numbers = new TreeMap<>();
    for (List<String> groups : approvals) {
      numbers.merge(String.join(" / ", groups), 1, Integer::sum);
    }
    return numbers.entrySet().stream()
        .map(e -> messages.text("policy.of", e.getValue().toString(), e.getKey()))
        .collect(Collectors.joining(", "));
  }
}

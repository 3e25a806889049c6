package dev.tasuki.cli.meaning;

import dev.tasuki.runbook.definition.Gate;
import dev.tasuki.runbook.definition.OnDenied;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Compares the gates that cover one step, wherever they are written. */
record GateChanges(Body before, Body after, Findings findings) {
  void compare(PlacedStep old, PlacedStep now) {
    List<PlacedStep> had = gates(old);
    List<PlacedStep> has = gates(now);
    if (had.isEmpty() || !matters(old, now, had.getFirst())) {
      return;
    }
    if (has.size() < had.size()) {
      findings.add(
          ChangeKind.GATE,
          after.path(now),
          has.isEmpty()
              ? Text.of("meaning.gate.removed")
              : Text.of("meaning.gate.fewer", had.size(), has.size()),
          had.stream()
              .map(node -> "- gate: " + gate(node).ask().text())
              .filter(line ->
                  has.stream().noneMatch(node -> line.equals("- gate: " + gate(node).ask().text())))
              .toList());
    }
    if (has.isEmpty()) {
      had.forEach(node -> findings.explain(node, "cover.gate"));
      return;
    }
    compareApprovers(had, has);
    compareTerms(had.getFirst(), has.getFirst());
    if (after.risk(now).compareTo(before.risk(old)) < 0) {
      findings.add(
          ChangeKind.GATE,
          after.path(now),
          Text.of("meaning.gate.risk-lowered", before.risk(old).word(), after.risk(now).word()));
      findings.explain(old, "risk");
    }
  }

  /** A gate is reported at the changes that it covers, or where it stands if it covers none. */
  private boolean matters(PlacedStep old, PlacedStep now, PlacedStep gate) {
    return before.acts(old)
        || after.acts(now)
        || (old.equals(gate)
            && before.steps().stream().noneMatch(step -> step.within(gate) && before.acts(step)));
  }

  private void compareApprovers(List<PlacedStep> had, List<PlacedStep> has) {
    List<String> lost = new ArrayList<>(approvers(had));
    lost.removeAll(approvers(has));
    if (!lost.isEmpty()) {
      findings.add(
          ChangeKind.GATE,
          after.path(has.getFirst()),
          Text.of("meaning.gate.approvers", String.join(", ", lost)));
      if (approvers(had).containsAll(approvers(has))) {
        had.forEach(node -> findings.explain(node, "cover.gate.approvers"));
      }
    }
  }

  private void compareTerms(PlacedStep old, PlacedStep now) {
    String path = after.path(now);
    List<String> conditions = new ArrayList<>(Body.conditions(now));
    conditions.removeAll(Body.conditions(old));
    if (!conditions.isEmpty()) {
      findings.add(
          ChangeKind.GATE,
          path,
          Text.of("meaning.gate.condition"),
          DiffLines.changed("when: ", Body.conditions(old), Body.conditions(now)));
      findings.explain(old, "when");
    }
    if (gate(now).onDenied() == OnDenied.CONTINUE && gate(old).onDenied() != OnDenied.CONTINUE) {
      findings.add(ChangeKind.GATE, path, Text.of("meaning.gate.on-denied"));
      findings.explain(old, "cover.gate.onDenied");
    }
    Optional<Duration> expired = gate(old).expires();
    if (expired.isPresent()
        && gate(now).expires().filter(time -> time.compareTo(expired.get()) <= 0).isEmpty()) {
      findings.add(
          ChangeKind.GATE,
          path,
          Text.of("meaning.gate.expires", DurationText.write(expired.get())));
    }
  }

  private static List<PlacedStep> gates(PlacedStep placed) {
    return placed.outwards().stream().filter(node -> node.step().gate().isPresent()).toList();
  }

  private static Gate gate(PlacedStep node) {
    return node.step().gate().orElseThrow();
  }

  private static List<String> approvers(List<PlacedStep> gates) {
    return gates.stream().flatMap(node -> gate(node).approvers().stream()).distinct().toList();
  }
}

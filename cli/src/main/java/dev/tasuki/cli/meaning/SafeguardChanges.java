package dev.tasuki.cli.meaning;

import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.GuardUse;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.OnTimeout;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.definition.Undo;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the locks, guards, undos and verifications that one step has lost. */
record SafeguardChanges(Body before, Body after, Findings findings) {
  void compare(PlacedStep old, PlacedStep now) {
    if (before.acts(old) && after.acts(now)) {
      compareCovers(
          old, now, "cover.locks", SafeguardChanges::locks, Text.of("meaning.lock.removed"));
      compareCovers(
          old, now, "cover.guards", SafeguardChanges::guards, Text.of("meaning.guard.removed"));
    }
    if (hasUndo(before, old) && !hasUndo(after, now) && after.risk(now).changes()) {
      add(now, Text.of("meaning.undo.removed"));
    }
    if (old.step() instanceof Step.Action was && now.step() instanceof Step.Action is) {
      compareActions(was, is, now);
    }
    if (before.verifies(old) && after.verifies(now)) {
      if (mayFail(now) && !mayFail(old)) {
        add(now, Text.of("meaning.verification.optional"));
      }
      if (!Body.conditions(old).containsAll(Body.conditions(now))) {
        findings.add(
            ChangeKind.SAFEGUARD,
            after.path(now),
            Text.of("meaning.verification.condition"),
            DiffLines.changed("when: ", Body.conditions(old), Body.conditions(now)));
        findings.explain(old, "when");
      }
    }
  }

  private void compareActions(Step.Action was, Step.Action is, PlacedStep now) {
    if (was.waits() && !is.waits()) {
      add(now, Text.of("meaning.verification.removed"));
    }
    if (hasProbe(was) && !hasProbe(is)) {
      add(now, Text.of("meaning.probe.removed"));
    }
    if (was.evidence().isPresent() && is.evidence().isEmpty()) {
      add(now, Text.of("meaning.evidence.removed"));
    }
  }

  private void compareCovers(
      PlacedStep old,
      PlacedStep now,
      String key,
      Function<Cover, List<String>> names,
      Text message) {
    List<String> has = around(now, names);
    if (!has.containsAll(around(old, names))) {
      findings.add(
          ChangeKind.SAFEGUARD,
          after.path(now),
          message,
          DiffLines.changed("", around(old, names), has));
      old.outwards().stream()
          .filter(node -> !has.containsAll(names.apply(node.step().cover())))
          .filter(node -> names.apply(node.step().cover()).stream().noneMatch(has::contains))
          .forEach(node -> findings.explain(node, key));
    }
  }

  private static List<String> around(PlacedStep placed, Function<Cover, List<String>> names) {
    return placed.outwards().stream()
        .flatMap(node -> names.apply(node.step().cover()).stream())
        .toList();
  }

  private static List<String> locks(Cover cover) {
    return Stream.concat(
            cover.locks().stream().map(Template::text),
            cover.everywhere().stream().map(lock -> "everywhere: " + lock.text()))
        .toList();
  }

  private static List<String> guards(Cover cover) {
    return cover.guards().stream().map(GuardUse::guard).toList();
  }

  private static boolean hasUndo(Body body, PlacedStep placed) {
    if (!(placed.step() instanceof Step.Action call)) {
      return false;
    }
    return call.undo().isPresent()
        ? call.undo().get() instanceof Undo.BySteps
        : body.facts(placed).orElseThrow().inverse() instanceof Inverse.ByAction;
  }

  private static boolean hasProbe(Step.Action call) {
    return call.probe().isPresent()
        || (ScriptRules.applyTo(call.action()) && call.with().containsKey("probe"));
  }

  private static boolean mayFail(PlacedStep placed) {
    return placed.step().head().onFailure() == OnFailure.CONTINUE
        || (placed.step() instanceof Step.Action call
            && call.until().filter(until -> until.onTimeout() == OnTimeout.CONTINUE).isPresent());
  }

  private void add(PlacedStep now, Text message) {
    findings.add(ChangeKind.SAFEGUARD, after.path(now), message);
  }
}

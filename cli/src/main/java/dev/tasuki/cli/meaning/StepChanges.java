package dev.tasuki.cli.meaning;

import dev.tasuki.catalogue.script.ScriptCode;
import dev.tasuki.incidents.text.Bookkeeping;
import dev.tasuki.runbook.definition.ItemCount;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.format.Differences;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Compares two versions of a body, step by step. */
final class StepChanges {
  /** What the entry of a new step says anyway, and the defaults. */
  private static final Pattern NEEDLESS =
      Pattern.compile(
          "\\+ ((kind|action|undo.undo): .*|onFailure: \"hold\"|gate.onDenied: \"undo\")");

  private final Body before;
  private final Body after;
  private final Findings findings;
  private final StepPairs pairs;

  StepChanges(Body before, Body after, Findings findings) {
    this.before = before;
    this.after = after;
    this.findings = findings;
    this.pairs = new StepPairs(before, after);
  }

  void compare() {
    for (PlacedStep now : after.steps()) {
      pairs.earlier(now).ifPresentOrElse(old -> kept(old, now), () -> added(now));
    }
    pairs.removed().forEach(this::removed);
    Set<PlacedStep> moved = pairs.moved();
    for (PlacedStep now : after.steps()) {
      pairs.earlier(now).ifPresent(old -> remainder(old, now, moved.contains(now)));
    }
  }

  private void kept(PlacedStep old, PlacedStep now) {
    String path = after.path(now);
    new GateChanges(before, after, findings).compare(old, now);
    new SafeguardChanges(before, after, findings).compare(old, now);
    if (after.risk(now).compareTo(before.risk(old)) > 0) {
      findings.add(
          ChangeKind.RISK,
          path,
          Text.of("meaning.risk.step", before.risk(old).word(), after.risk(now).word()));
      findings.explain(old, "risk");
    }
    if (after.risk(now).changes() && !before.risk(old).changes()) {
      reportIfUngated(now);
    }
    compareScripts(old, now, "script", ScriptCode::script, Text.of("meaning.script.changed"));
    compareScripts(
        old, now, "probe", code -> code.probe().orElse(""), Text.of("meaning.script.probe"));
    if (old.step() instanceof Step.Loop was
        && now.step() instanceof Step.Loop is
        && (is.atMost() > was.atMost()
            || is.max() > was.max()
            || is.stopAfter() > was.stopAfter()
            || !is.waves().equals(was.waves())
            || (is.repeats().isPresent() && was.repeats().isEmpty())
            || (is.tolerate().isPresent() && !is.tolerate().equals(was.tolerate())))) {
      findings.add(
          ChangeKind.BOUND,
          path,
          Text.of("meaning.loop.widened"),
          DiffLines.ofTrees(bounds(was), bounds(is)));
      List.of("atMost", "max", "stopAfter", "waves", "tolerate", "repeats")
          .forEach(key -> findings.explain(old, key));
    }
    if (!target(old).equals(target(now)) && after.acts(now)) {
      findings.add(
          ChangeKind.TARGET,
          path,
          Text.of("meaning.target.step"),
          DiffLines.changed("target: ", target(old), target(now)));
    }
  }

  private static Map<String, Object> bounds(Step.Loop loop) {
    Map<String, Object> bounds =
        new TreeMap<>(
            Map.of("at-most", loop.atMost(), "max", loop.max(), "stop-after", loop.stopAfter()));
    loop.tolerate().ifPresent(count -> bounds.put("tolerate", count.text()));
    loop.repeats().ifPresent(why -> bounds.put("repeats", why));
    if (!loop.waves().isEmpty()) {
      bounds.put("waves", loop.waves().stream().map(ItemCount::text).toList());
    }
    return bounds;
  }

  private static List<String> target(PlacedStep placed) {
    return placed.outwards().stream()
        .flatMap(node -> node.step().cover().target().stream())
        .limit(1)
        .map(Template::text)
        .toList();
  }

  private void compareScripts(
      PlacedStep old,
      PlacedStep now,
      String input,
      Function<ScriptCode, String> text,
      Text message) {
    if (Body.script(now).isEmpty()) {
      return;
    }
    List<String> lines =
        DiffLines.ofTexts(
            Body.script(old).map(text).orElse(""), text.apply(Body.script(now).get()));
    if (!lines.isEmpty()) {
      findings.add(ChangeKind.STEP, after.path(now), message, lines);
      findings.explain(old, "with." + input);
    }
  }

  private void added(PlacedStep now) {
    if (after.acts(now)) {
      reportIfUngated(now);
      findings.add(
          ChangeKind.STEP,
          after.path(now),
          now.step() instanceof Step.Run
              ? Text.of("meaning.step.added", Body.what(now))
              : Text.of("meaning.step.added-change", Body.what(now), after.risk(now).word()),
          content(now));
    } else if (!before.steps().isEmpty()) {
      findings.add(
          ChangeKind.CHANGED,
          after.path(now),
          Text.of("meaning.step.added", Body.what(now)),
          content(now));
    }
  }

  private void reportIfUngated(PlacedStep now) {
    if (after.risk(now).lasts()
        && now.gated().isEmpty()
        && !now.unwinding()
        && Bookkeeping.changesSystem(Body.what(now))) {
      findings.add(ChangeKind.GATE, after.path(now), Text.of("meaning.gate.none", Body.what(now)));
    }
  }

  /** What a new step says, with its script line by line. */
  private static List<String> content(PlacedStep now) {
    Optional<ScriptCode> script = Body.script(now);
    List<String> lines = new ArrayList<>();
    for (Differences.Difference one : Differences.ofNew(Trees.own(now.step()))) {
      String line = DiffLines.of(one);
      if (!NEEDLESS.matcher(line).matches()
          && !(script.isPresent() && one.path().equals("with.script"))) {
        lines.add(line);
      }
    }
    script.ifPresent(code -> lines.addAll(DiffLines.ofTexts("", code.script())));
    return lines;
  }

  private void removed(PlacedStep old) {
    String path = before.path(old);
    boolean onlyAsked =
        before.steps().stream().noneMatch(step -> step.within(old) && before.acts(step));
    if (old.step().gate().isPresent() && onlyAsked) {
      findings.add(ChangeKind.GATE, path, Text.of("meaning.gate.step-removed"));
    } else if (before.verifies(old)) {
      findings.add(
          ChangeKind.SAFEGUARD, path, Text.of("meaning.verification.step-removed", Body.what(old)));
    } else if (old.unwinding() || old.step() instanceof Step.Ask) {
      findings.add(
          ChangeKind.SAFEGUARD,
          path,
          old.unwinding()
              ? Text.of("meaning.undo.step-removed", Body.what(old))
              : Text.of("meaning.step.removed", Body.what(old)));
    } else {
      findings.add(
          before.acts(old) ? ChangeKind.STEP : ChangeKind.CHANGED,
          path,
          Text.of("meaning.step.removed", Body.what(old)));
    }
  }

  /** Reports whatever else differs, so that nothing goes unmentioned. */
  private void remainder(PlacedStep old, PlacedStep now, boolean moved) {
    String path = after.path(now);
    ChangeKind kind =
        after.acts(now)
            ? ChangeKind.STEP
            : before.verifies(old) ? ChangeKind.SAFEGUARD : ChangeKind.CHANGED;
    List<String> lines =
        new ArrayList<>(
            findings.unexplained(
                old, Differences.betweenTrees(Trees.own(old.step()), Trees.own(now.step()))));
    if ((old.step().head().named() || now.step().head().named())
        && !old.step().name().equals(now.step().name())) {
      lines.addAll(
          DiffLines.changed("id: ", List.of(old.step().name()), List.of(now.step().name())));
    }
    if (!lines.isEmpty()) {
      findings.add(
          kind,
          path,
          now.around().isEmpty()
              ? Text.of("meaning.changed")
              : Text.of("meaning.step.changed", Body.what(now)),
          lines);
    }
    if (moved) {
      findings.add(kind, path, Text.of("meaning.step.moved"));
    }
  }
}

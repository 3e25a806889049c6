package dev.tasuki.runbook.customise;

import dev.tasuki.configuration.customise.RunbookSettings.OwnStep;
import dev.tasuki.configuration.customise.RunbookSettings.Point;
import dev.tasuki.runbook.definition.ChildMode;
import dev.tasuki.runbook.definition.Phase;
import dev.tasuki.runbook.definition.PhaseName;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.ConnectionTests;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Listing;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Writes a team's own steps into a runbook, as one group for each point. Those for the end stand in
 * the runbook's {@code finally}, since a run can end at any {@code finish}, also inside a block.
 */
final class OwnSteps {
  private static final Set<PhaseName> CHANGING =
      Set.of(PhaseName.STEPS, PhaseName.PROTECT, PhaseName.ACT);
  private static final Pattern WORD_START = Pattern.compile("(?:^|-)([a-z0-9])");

  private final PinnedRunbook runbook;
  private final Problems problems;
  private final Set<String> ids = new HashSet<>();

  OwnSteps(PinnedRunbook runbook, Problems problems) {
    this.runbook = runbook;
    this.problems = problems;
  }

  Mapping into(Mapping written, List<OwnStep> steps) {
    Mapping root = written;
    for (Point point : Point.values()) {
      List<OwnStep> here = steps.stream().filter(step -> step.point() == point).toList();
      if (!here.isEmpty()) {
        Scalar setting = here.getFirst().block();
        Mapping group = group(point, here, setting);
        root =
            point == Point.BEFORE_CHANGE
                ? beforeChange(root, group, setting)
                : inserted(root, "finally", YamlEdits.list(root, "finally").size(), group, setting);
      }
    }
    return root;
  }

  private Mapping group(Point point, List<OwnStep> steps, Scalar setting) {
    Mapping group = new Mapping(setting.place(), List.of());
    group = YamlEdits.with(group, "id", YamlEdits.text(setting, id(point.word())), setting);
    String when = condition(point);
    if (!when.isEmpty()) {
      group = YamlEdits.with(group, "when", YamlEdits.text(setting, when), setting);
    }
    List<YamlNode> named = steps.stream().<YamlNode>map(this::named).toList();
    return YamlEdits.with(group, "steps", new Listing(setting.place(), named), setting);
  }

  private static String condition(Point point) {
    return switch (point) {
      // A diagnosis would end at a change of the team's, before the runbook has given its finding.
      case BEFORE_CHANGE -> "run.mode != \"diagnose\"";
      case AFTER_VERIFY -> "state.run == \"done\"";
      case ON_FAILURE -> "state.run in [\"failed\", \"refused\", \"aborted\"]";
      case FINALLY -> "";
    };
  }

  private Mapping named(OwnStep own) {
    return own.step().entry("id").isPresent()
        ? own.step()
        : YamlEdits.with(
            own.step(), "id", YamlEdits.text(own.block(), id(own.block().text())), own.block());
  }

  /** {@code ownSilenceAlerts} for {@code silence-alerts}; no shipped step is named like that. */
  private String id(String words) {
    String first =
        "own" + WORD_START.matcher(words).replaceAll(at -> at.group(1).toUpperCase(Locale.ROOT));
    String id = first;
    for (int number = 2; !ids.add(id); number++) {
      id = first + number;
    }
    return id;
  }

  private Mapping beforeChange(Mapping root, Mapping group, Scalar setting) {
    for (Phase phase : runbook.definition().body()) {
      for (int i = 0; CHANGING.contains(phase.name()) && i < phase.steps().size(); i++) {
        if (changes(phase.steps().get(i))) {
          return inserted(root, phase.name().word(), i, group, setting);
        }
      }
    }
    problems.error(
        RunbookError.KEY_MISPLACED,
        setting.place(),
        Text.of("own-steps.no-change", runbook.definition().id()),
        Text.of("own-steps.no-change.hint"));
    return root;
  }

  private boolean changes(Step step) {
    return switch (step) {
      case Step.Action action ->
          runbook.facts(action.action(), action.with()).risk().lasts()
              && !ConnectionTests.is(action);
      case Step.Run child -> child.mode().orElse(ChildMode.EXECUTE) == ChildMode.EXECUTE;
      case Step.Leaf _, Step.Composite _, Step.Block _ ->
          step.children().stream().anyMatch(this::changes);
    };
  }

  private static Mapping inserted(Mapping root, String key, int at, Mapping step, Scalar setting) {
    List<YamlNode> steps = new ArrayList<>(YamlEdits.list(root, key));
    steps.add(at, step);
    return YamlEdits.with(root, key, new Listing(setting.place(), steps), setting);
  }
}

package dev.tasuki.runbook.link;

import dev.tasuki.catalogue.script.ScriptFolder;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.runbook.definition.ActionBuilder;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.parameter.ParameterReading;
import dev.tasuki.runbook.parse.ParsedRunbook;
import dev.tasuki.runbook.parse.Sources;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.yaml.YamlNode;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Gives the folder of a runbook to its scripts, and to those of the blocks that it runs. */
final class FolderGiven extends Rewriting {
  private static final String KEY = ScriptFolder.KEY;

  private final Sources sources;
  private final Object folder;
  private final Set<Object> takers = Collections.newSetFromMap(new IdentityHashMap<>());

  private FolderGiven(Sources sources, Object folder, List<Step> scripts) {
    this.sources = sources;
    this.folder = folder;
    takers.addAll(scripts);
  }

  /** The file with that input; itself, if it carries no folder. */
  static ParsedRunbook of(ParsedRunbook file, Problems problems) {
    RunbookDefinition before = file.definition();
    Optional<YamlNode> folder = file.sources().node(before, KEY);
    if (folder.isEmpty()) {
      return file;
    }
    Sources sources = file.sources().with(List.of());
    List<Step> scripts =
        Outline.of(before).placedSteps().stream()
            .filter(placed -> takesFolder(placed, sources))
            .map(PlacedStep::step)
            .toList();
    if (scripts.isEmpty() && file.broken().isEmpty()) {
      problems.error(
          RunbookError.KEY_MISPLACED,
          sources.keyPlace(before, KEY),
          Text.of("short.default.unused", KEY));
    }
    sources
        .scalar(before, KEY, "parameter")
        .ifPresent(name -> checkParameter(before, name, problems));
    FolderGiven given = new FolderGiven(sources, YamlNode.toJson(folder.get()), scripts);
    RunbookDefinition after = before.with(given.cover(before.cover()), given.body(before));
    sources.same(after, before);
    return new ParsedRunbook(file.kind(), after, sources, file.broken());
  }

  private static void checkParameter(
      RunbookDefinition runbook, YamlNode.Scalar name, Problems problems) {
    if (runbook.parameters().stream()
        .noneMatch(it ->
            it.name().equals(name.text())
                && ParameterReading.typeOf(it) instanceof ValueType.Text
                && (it.required() || it.defaultValue().isPresent()))) {
      problems.error(
          RunbookError.INPUT_INVALID, name.place(), Text.of("carried.parameter", name.text()));
    }
  }

  /** The parser lets a step have the key only with null. */
  private static boolean takesFolder(PlacedStep placed, Sources sources) {
    return placed.step() instanceof Step.Action action
        && ScriptRules.applyTo(action.action())
        && placed.outwards().stream()
            .map(PlacedStep::step)
            .noneMatch(step ->
                sources.node(step, KEY).orElse(null) instanceof YamlNode.Nothing
                    || (step instanceof Step.Action
                        && sources.node(step, "with", KEY).orElse(null)
                            instanceof YamlNode.Nothing));
  }

  @Override
  void made(Object now, Object before) {
    sources.same(now, before);
    if (takers.contains(before)) {
      takers.add(now);
    }
  }

  @Override
  Optional<Step> own(Step step) {
    if (!(step instanceof Step.Action action) || !takers.contains(step)) {
      return Optional.of(step);
    }
    SortedMap<String, Object> with = new TreeMap<>(action.with());
    with.put(KEY, folder);
    return Optional.of(new ActionBuilder(action).with(with).build());
  }
}

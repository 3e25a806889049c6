package dev.tasuki.runbook.parse.shortform;

import dev.tasuki.catalogue.script.PreviewScript;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.catalogue.script.ScriptFolder;
import dev.tasuki.runbook.outline.PreviewLinks;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Rewrites the key {@code preview} of a script into a step of its own. */
final class ShortPreview {
  /** The keys of a step that an author can write into a preview's map, beside its inputs. */
  private static final List<String> OWN_KEYS = List.of("title", "timeout");

  /** These decide whether and where the script runs, so they hold for its preview too. */
  private static final List<String> SHARED_KEYS = List.of("when", "target");

  private ShortPreview() {}

  /** Links the script to its preview, and returns that step as its author could have written it. */
  static Optional<Mapping> splitFrom(ShortStep change, Problems problems) {
    Optional<Entry> written = change.take(RunScript.PREVIEW);
    if (written.isEmpty()) {
      return Optional.empty();
    }
    Scalar at = written.get().key();
    if (!change.action().equals(RunScript.NAME)) {
      problems.error(RunbookError.KEY_MISPLACED, at.place(), Text.of("short.preview.misplaced"));
      return Optional.empty();
    }
    if (!(change.value("id") instanceof Scalar id)) {
      // The parser asks for the id.
      return Optional.empty();
    }
    String name = id.text() + "Preview";
    change.addInput(
        ShortStep.entry(at, RunScript.PREVIEW, ShortStep.text(at, PreviewLinks.inputFor(name))));
    List<Entry> keys =
        new ArrayList<>(List.of(ShortStep.entry(at, "id", ShortStep.text(at, name))));
    SHARED_KEYS.forEach(key -> change.mapping().entry(key).ifPresent(keys::add));
    // A script that leaves out the folder is previewed without it.
    Stream.concat(change.mapping().entries().stream(), change.inputs().stream())
        .filter(it -> it.name().equals(ScriptFolder.KEY))
        .findFirst()
        .ifPresent(keys::add);
    YamlNode inputs = written.get().value();
    if (inputs instanceof Mapping map) {
      OWN_KEYS.forEach(key -> map.entry(key).ifPresent(keys::add));
      inputs =
          new Mapping(
              map.place(),
              map.entries().stream().filter(it -> !OWN_KEYS.contains(it.name())).toList());
    }
    keys.add(ShortStep.entry(at, PreviewScript.NAME, inputs));
    return Optional.of(new Mapping(at.place(), keys));
  }

  /** A preview runs where its script does, but not under the identity that makes the change. */
  static ScriptDefaults defaultsOf(ShortStep change) {
    return ScriptDefaults.NONE.overriddenBy(
        change.inputs().stream().filter(it -> !it.name().equals("identity")).toList());
  }
}

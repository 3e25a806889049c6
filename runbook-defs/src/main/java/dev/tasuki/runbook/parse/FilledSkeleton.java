package dev.tasuki.runbook.parse;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Listing;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The steps of a skeleton, completed with the {@code fill} of one runbook. */
final class FilledSkeleton {
  private final Scalar name;
  private final boolean external;
  private final Problems problems;
  private final Map<String, Entry> fill = new HashMap<>();

  /** The skeleton's steps that remain, by id, with the keys that the runbook sets on them. */
  private final Map<String, List<String>> kept = new HashMap<>();

  final Listing steps;

  /**
   * Fills the skeleton that a runbook names.
   *
   * @param external whether the skeleton is outside the author's files, as a shipped one is.
   *     Problems in its lines would not be shown, so its nodes take positions in the runbook.
   */
  FilledSkeleton(Skeleton skeleton, Scalar name, boolean external, MappingReader runbook) {
    this.name = name;
    this.external = external;
    this.problems = runbook.problems();
    runbook.entries(Skeletons.FILL).forEach(entry -> fill.put(entry.name(), entry));
    this.steps = new Listing(name.place(), steps(skeleton.steps()));
    for (Entry left : fill.values()) {
      problems.error(
          RunbookError.KEY_UNKNOWN,
          left.key().place(),
          Text.of("skeleton.step-unknown", name.text(), left.name()),
          skeleton.ids().contains(left.name())
              ? Text.of("skeleton.step-removed.hint")
              : NearestName.hint(left.name(), skeleton.ids(), Text.of("known.ids"))
                  .orElse(Text.of("hint.remove-it")));
    }
  }

  private List<YamlNode> steps(List<YamlNode> items) {
    return items.stream()
        .flatMap(item -> item instanceof Mapping step ? step(step) : Stream.of(placed(item, name)))
        .toList();
  }

  private Stream<YamlNode> step(Mapping step) {
    boolean wanted = Skeleton.within(step).map(Skeleton::id).anyMatch(fill::containsKey);
    boolean required = Skeleton.slot(step).equals("required");
    Entry given = fill.remove(Skeleton.id(step));
    if (given == null) {
      if (required) {
        problems.error(
            RunbookError.KEY_MISSING,
            name.place(),
            Text.of("skeleton.slot-missing", name.text(), Skeleton.id(step)));
      }
      return wanted || Skeleton.slot(step).isEmpty()
          ? Stream.of(merged(step, List.of(), name))
          : Stream.empty();
    }
    if (given.value() instanceof Mapping own) {
      return Stream.of(merged(step, own.entries(), given.key()));
    }
    if (given.value() instanceof Listing own && !own.items().isEmpty()) {
      return own.items().stream();
    }
    if (required || !(given.value() instanceof Scalar word && word.text().equals("omit"))) {
      problems.error(
          RunbookError.VALUE_OUT_OF_BOUNDS,
          given.key().place(),
          required
              ? Text.of("skeleton.slot-empty", given.name())
              : Text.of("skeleton.fill-invalid", given.name()));
    }
    return Stream.empty();
  }

  private Mapping merged(Mapping step, List<Entry> own, Scalar at) {
    List<String> overridden = own.stream().map(Entry::name).toList();
    kept.put(Skeleton.id(step), overridden);
    List<Entry> entries = new ArrayList<>();
    for (Entry entry : step.entries()) {
      if (!entry.name().equals(Skeleton.SLOT) && !overridden.contains(entry.name())) {
        YamlNode value =
            DefaultRegion.STEPS.contains(entry.name()) && entry.value() instanceof Listing list
                ? new Listing(external ? at.place() : list.place(), steps(list.items()))
                : placed(entry.value(), at);
        entries.add(new Entry((Scalar) placed(entry.key(), at), value));
      }
    }
    entries.addAll(own);
    return new Mapping(external || !own.isEmpty() ? at.place() : step.place(), entries);
  }

  private YamlNode placed(YamlNode node, Scalar at) {
    return external ? YamlNode.movedTo(node, at) : node;
  }

  /** Adds the skeleton's translations of the texts that the runbook has left as they are. */
  Mapping translated(Mapping own, Mapping inherited) {
    Map<String, Entry> entries = new LinkedHashMap<>();
    own.entries().forEach(entry -> entries.put(entry.name(), entry));
    inherited.entries().stream()
        .filter(entry -> inherits(entry.name()))
        .forEach(entry -> entries.putIfAbsent(entry.name(), entry));
    return new Mapping(own.place(), List.copyOf(entries.values()));
  }

  private boolean inherits(String key) {
    String[] path = key.split("\\.", -1);
    List<String> overridden = kept.get(path[0]);
    if (overridden == null || path.length < 2 || overridden.contains(path[1])) {
      return false;
    }
    // The texts inside these keys are named without them, as in "ended.message".
    return Set.of("title", "gate").contains(path[1])
        || Stream.of("finish", "ask", "choose").noneMatch(overridden::contains);
  }
}

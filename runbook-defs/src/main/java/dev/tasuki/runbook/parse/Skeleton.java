package dev.tasuki.runbook.parse;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Listing;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Steps that several runbooks share. They are checked as part of each runbook that extends them.
 */
record Skeleton(YamlFile file, List<YamlNode> steps, List<Problem> problems) {
  static final String SLOT = "slot";

  /** Reads a skeleton. {@code taken} says that a file beside it has the same id. */
  static Skeleton read(YamlFile file, boolean taken) {
    Problems problems = new Problems();
    problems.addAll(file.problems());
    Text subject = Text.of("subject.file-of-kind", FileKind.SKELETON.text());
    MappingReader top =
        MappingReader.of(file.root().orElseThrow(), subject, problems).orElseThrow();
    top.requireScalar("skeleton")
        .ifPresent(id ->
            NameRules.checkId(id, Text.of("subject.id.of", FileKind.SKELETON.text()), problems));
    if (taken) {
      problems.error(RunbookError.NAME_REPEATED, top.place(), Text.of("skeleton.repeated"));
    }
    var _ = top.text("summary");
    var _ = top.require("steps");
    List<YamlNode> steps = top.list("steps");
    top.done();
    for (Mapping step : steps.stream().flatMap(Skeleton::within).toList()) {
      step.entry(SLOT)
          .filter(_ -> id(step).isEmpty() || !Set.of("required", "optional").contains(slot(step)))
          .ifPresent(slot ->
              problems.error(
                  RunbookError.VALUE_OUT_OF_BOUNDS,
                  slot.key().place(),
                  Text.of("skeleton.slot-invalid")));
    }
    return new Skeleton(file, steps, problems.sorted());
  }

  /** The steps at and below a node. */
  static Stream<Mapping> within(YamlNode node) {
    return switch (node) {
      case Listing list -> list.items().stream().flatMap(Skeleton::within);
      case Mapping step ->
          Stream.concat(
              Stream.of(step),
              step.entries().stream()
                  .filter(entry -> DefaultRegion.STEPS.contains(entry.name()))
                  .flatMap(entry -> within(entry.value())));
      case Scalar _, YamlNode.Nothing _ -> Stream.empty();
    };
  }

  List<String> ids() {
    return steps.stream()
        .flatMap(Skeleton::within)
        .map(Skeleton::id)
        .filter(id -> !id.isEmpty())
        .toList();
  }

  static String id(Mapping step) {
    return DefaultRegion.text(step, "id");
  }

  static String slot(Mapping step) {
    return DefaultRegion.text(step, SLOT);
  }
}

package dev.tasuki.runbook.parse;

import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.Phase;
import dev.tasuki.runbook.definition.PhaseName;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.parse.shortform.ShortForms;
import dev.tasuki.runbook.parse.step.StepParser;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads a block or a guard: parameters, steps, and the outputs of a block. */
final class PartParser {
  private static final List<String> OF_RUNBOOKS =
      List.of(
          "category",
          "owner",
          "draft",
          "target",
          "max-duration",
          "triggers",
          "lock",
          "guards",
          "premise",
          "temporary",
          "finally",
          "on-failure",
          "preflight",
          "decide",
          "protect",
          "act",
          "verify");

  private final FileKind kind;
  private final FileContext file;
  private final MappingReader top;

  private PartParser(FileKind kind, FileContext file, MappingReader top) {
    this.kind = kind;
    this.file = file;
    this.top = top;
  }

  static ParsedRunbook parse(FileKind kind, String name, Mapping root, Problems problems) {
    return parse(kind, name, root, problems, OnFailure.HOLD);
  }

  private static ParsedRunbook parse(
      FileKind kind, String name, Mapping root, Problems problems, OnFailure inherited) {
    MappingReader top =
        MappingReader.of(root, Text.of("subject.file-of-kind", kind.text()), problems)
            .orElseThrow();
    return new PartParser(kind, new FileContext(name, kind, problems), top).part(root, inherited);
  }

  /** A block as it stands in a caller whose steps inherit {@code inherited}. */
  static ParsedRunbook copy(ParsedRunbook block, OnFailure inherited) {
    if (block.sources().node(block.definition()).orElseThrow() instanceof Mapping root) {
      // Its mistakes have been reported in its own file.
      return parse(FileKind.BLOCK, block.file(), root, new Problems(), inherited);
    }
    throw new IllegalStateException("a block is a mapping");
  }

  private ParsedRunbook part(Mapping root, OnFailure inherited) {
    Optional<Scalar> id = top.requireScalar(kind.word());
    id.ifPresent(
        scalar -> NameRules.checkId(scalar, Text.of("subject.id.of", kind.text()), file.problems));
    String name = id.map(Scalar::text).orElse("");
    String title = top.text("title").orElse(name);
    var _ = top.word("replaces", Keywords.REPLACED);
    top.skip(LimitsParser.KEY);
    var _ = top.text(DefaultRegion.KEY);
    Optional<String> summary = top.text("summary");
    List<Parameter> parameters = new ParameterParser(file).parameters(top.entries("parameters"));
    List<YamlNode> items = top.list("steps");
    if (top.find("steps").isEmpty() || (items.isEmpty() && top.list("steps").isEmpty())) {
      noSteps();
    }
    List<Step> steps = new StepParser(file, inherited).steps(items);
    SortedMap<String, Expression> outputs =
        kind == FileKind.BLOCK
            ? ValueParser.expressions(file, top.entries("outputs"), Text.of("subject.output"))
            : new TreeMap<>();
    misplaced();
    ShortForms.offerNearest(top);
    top.done();
    RunbookDefinition definition =
        new RunbookDefinition(
            name,
            title,
            "",
            "",
            summary,
            TargetKind.NONE,
            Duration.ZERO,
            parameters,
            List.of(),
            Cover.NONE,
            outputs,
            List.of(new Phase(PhaseName.STEPS, steps)));
    file.sources.put(definition, root);
    return new ParsedRunbook(kind, definition, file.sources, file.broken);
  }

  private void noSteps() {
    file.problems.error(
        RunbookError.KEY_MISSING,
        top.keyPlace("steps"),
        Text.of("group.empty", Text.of("subject.file-of-kind", kind.text())),
        Text.of("part.empty.hint"));
  }

  private void misplaced() {
    for (Entry entry : top.unread()) {
      if (OF_RUNBOOKS.contains(entry.name())) {
        top.skip(entry.name());
        file.problems.error(
            RunbookError.KEY_MISPLACED,
            entry.key().place(),
            Text.of("part.key-of-runbook", entry.name(), kind.text()),
            hint(entry.name()));
      }
    }
    if (kind == FileKind.GUARD) {
      file.misplaced(top, "outputs", Text.of("guard.no-outputs.hint"));
    }
  }

  private Text hint(String key) {
    return switch (key) {
      case "preflight", "decide", "protect", "act", "verify" ->
          Text.of("part.one-list.hint", kind.text());
      case "lock", "guards", "finally", "on-failure" ->
          kind == FileKind.BLOCK
              ? Text.of("part.key-on-step.hint")
              : Text.of("part.key-of-guard-user.hint");
      default -> Text.of("part.key-of-runbook.hint", kind.text());
    };
  }
}

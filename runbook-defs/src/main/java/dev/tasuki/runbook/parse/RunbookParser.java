package dev.tasuki.runbook.parse;

import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.script.ScriptFolder;
import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.GuardUse;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.Phase;
import dev.tasuki.runbook.definition.PhaseName;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.definition.Trigger;
import dev.tasuki.runbook.parse.shortform.ShortForms;
import dev.tasuki.runbook.parse.step.CoverParser;
import dev.tasuki.runbook.parse.step.StepParser;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Reads a runbook's file into its definition. */
final class RunbookParser {
  private static final Duration DEFAULT_MAX_DURATION = Duration.ofHours(2);

  private final FileContext file;
  private final MappingReader top;

  private RunbookParser(FileContext file, MappingReader top) {
    this.file = file;
    this.top = top;
  }

  static ParsedRunbook parse(String name, Mapping root, Problems problems) {
    MappingReader top = MappingReader.of(root, Text.of("subject.runbook"), problems).orElseThrow();
    return new RunbookParser(new FileContext(name, FileKind.RUNBOOK, problems), top).runbook(root);
  }

  private ParsedRunbook runbook(Mapping root) {
    Optional<Scalar> id = top.requireScalar("runbook");
    id.ifPresent(scalar ->
        NameRules.checkId(
            scalar, Text.of("subject.id.of", Text.of("word.runbook")), file.problems));
    // These may be left out, but a blank one is a mistake.
    Stream.of("title", "category", "owner", "target").filter(top::isBlank).forEach(top::require);
    String name = id.map(Scalar::text).orElse("");
    String title = top.text("title").orElse(name);
    String category = top.text("category").orElse("");
    var _ = top.word("replaces", Keywords.REPLACED);
    top.skip(LimitsParser.KEY);
    top.skip(Skeletons.EXTENDS);
    top.skip(Skeletons.FILL);
    top.skip(ScriptFolder.KEY);
    var _ = top.text(DefaultRegion.KEY);
    Optional<String> summary = top.text("summary");
    Optional<Boolean> draft = top.bool("draft");
    List<String> symptoms = top.texts("symptoms").stream().map(Scalar::text).toList();
    TargetKind target = top.word("target", Keywords.TARGETS).orElse(TargetKind.NONE);
    Duration maxDuration = top.duration("max-duration").orElse(DEFAULT_MAX_DURATION);
    List<Parameter> parameters = new ParameterParser(file).parameters(top.entries("parameters"));
    List<Trigger> triggers = triggers();
    OnFailure inherited = top.word("on-failure", Keywords.ON_FAILURE).orElse(OnFailure.HOLD);
    StepParser steps = new StepParser(file, inherited);
    List<Phase> body = body(steps);
    CoverParser covers = new CoverParser(steps);
    Cover cover = covers.ofBody(top);
    List<GuardUse> premise = covers.guards(top, "premise");
    Optional<Template> temporary = top.text("temporary").map(Template::new);
    SortedMap<String, Expression> outputs =
        ValueParser.expressions(file, top.entries("outputs"), Text.of("subject.output"));
    String owner =
        owner(temporary.isPresent() || triggers.stream().anyMatch(it -> it.schedule().isPresent()));
    ShortForms.offerNearest(top);
    top.done();
    RunbookDefinition definition =
        new RunbookDefinition(
            name,
            title,
            category,
            owner,
            summary,
            draft,
            symptoms,
            target,
            maxDuration,
            parameters,
            triggers,
            cover,
            premise,
            temporary,
            outputs,
            body);
    file.sources.put(definition, root);
    return new ParsedRunbook(FileKind.RUNBOOK, definition, file.sources, file.broken);
  }

  private String owner(boolean needed) {
    if (needed && !top.isBlank("owner")) {
      var _ = top.require("owner", Optional.of(Text.of("owner.needed.hint")));
    }
    Optional<Scalar> owner = top.scalar("owner");
    owner.ifPresent(scalar -> ValueParser.checkGroup(file, scalar, Text.of("subject.owner")));
    return owner.map(Scalar::text).orElse("");
  }

  private List<Trigger> triggers() {
    return file.each(
        top.list("triggers"),
        item ->
            MappingReader.of(item, Text.of("subject.trigger"), file.problems)
                .map(reader -> new TriggerParser(file).trigger(reader)));
  }

  private List<Phase> body(StepParser steps) {
    List<Phase> phases = new ArrayList<>();
    for (PhaseName name : Keywords.PHASES) {
      top.find(name.word()).ifPresent(list -> phases.add(phase(name, steps)));
    }
    Optional<YamlNode> plain = top.find(PhaseName.STEPS.word());
    if (plain.isPresent() && !phases.isEmpty()) {
      file.problems.error(
          RunbookError.KEY_MISPLACED,
          top.keyPlace("steps"),
          Text.of("body.steps-and-phases"),
          Text.of("body.steps-and-phases.hint"));
    }
    if (plain.isPresent()) {
      phases.add(phase(PhaseName.STEPS, steps));
    }
    boolean written = phases.stream().anyMatch(phase -> !top.list(phase.name().word()).isEmpty());
    // If a skeleton could not be filled, the reason has been reported.
    if (!written && (plain.isPresent() || top.find(Skeletons.EXTENDS).isEmpty())) {
      file.problems.error(
          RunbookError.KEY_MISSING,
          top.place(),
          Text.of("group.empty", Text.of("subject.runbook")),
          Text.of("body.empty.hint"));
    }
    return phases;
  }

  private Phase phase(PhaseName name, StepParser steps) {
    return new Phase(name, steps.steps(top.list(name.word())));
  }
}

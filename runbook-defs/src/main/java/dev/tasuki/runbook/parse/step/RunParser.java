package dev.tasuki.runbook.parse.step;

import dev.tasuki.runbook.definition.ChildMode;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.parse.FileContext;
import dev.tasuki.runbook.parse.Keywords;
import dev.tasuki.runbook.parse.NameRules;
import dev.tasuki.runbook.parse.ValueParser;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.Optional;
import java.util.SortedMap;

/** Reads {@code run}: a block or another runbook; which of them is known when files are linked. */
public final class RunParser {
  private final StepParser steps;
  private final FileContext file;

  public RunParser(StepParser steps) {
    this.steps = steps;
    this.file = steps.file;
  }

  public Optional<Step> run(Step.Head head, MappingReader reader) {
    Optional<Scalar> id = reader.requireScalar("run");
    Optional<ChildMode> mode = reader.word("mode", Keywords.CHILD_MODES);
    id.ifPresent(scalar -> checkId(scalar, mode));
    SortedMap<String, Object> with = ValueParser.inputs(reader);
    boolean await = reader.bool("wait").orElse(true);
    return id.map(scalar ->
        new Step.Run(
            head,
            new Template(scalar.text()),
            with,
            mode,
            await,
            new CoverParser(steps).cover(reader)));
  }

  private void checkId(Scalar id, Optional<ChildMode> mode) {
    if (!ValueParser.isTemplate(id.text())) {
      NameRules.checkId(id, Text.of("subject.id"), file.problems);
    } else if (mode.isEmpty() || mode.get() == ChildMode.EXECUTE) {
      file.problems.error(
          RunbookError.TEMPLATE_INVALID,
          id.place(),
          Text.of("run.unchecked", id.text()),
          Text.of("run.unchecked.hint"));
    }
  }
}

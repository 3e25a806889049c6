package dev.tasuki.runbook.parse.step;

import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.FinishFinding;
import dev.tasuki.runbook.definition.FinishOutcome;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.parse.FileContext;
import dev.tasuki.runbook.parse.Keywords;
import dev.tasuki.runbook.parse.NameRules;
import dev.tasuki.runbook.parse.ValueParser;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Reads the steps that touch nothing outside: {@code wait}, {@code set}, {@code assert}, {@code
 * finish}.
 */
public final class FlowParser {
  private final FileContext file;

  public FlowParser(FileContext file) {
    this.file = file;
  }

  public Optional<Step> pause(Step.Head head, MappingReader reader) {
    return reader.requireText("wait").map(time -> new Step.Wait(head, new Template(time)));
  }

  public Step set(Step.Head head, MappingReader reader) {
    List<Entry> entries = reader.entries("set");
    entries.forEach(entry -> file.takeVariable(entry.key()));
    if (entries.isEmpty()) {
      file.problems.error(
          RunbookError.KEY_MISSING,
          reader.keyPlace("set"),
          Text.of("set.nothing"),
          Text.of("set.nothing.hint"));
    }
    return new Step.Set(head, ValueParser.expressions(file, entries, Text.of("subject.variable")));
  }

  public Optional<Step> assertion(Step.Head head, MappingReader reader) {
    Optional<String> condition = reader.requireText("assert");
    Optional<String> message = reader.requireText("message");
    return condition.map(
        text -> new Step.Assert(head, new Expression(text), new Template(message.orElse(""))));
  }

  public Optional<Step> finish(Step.Head head, MappingReader reader) {
    return reader.mapping("finish").flatMap(inner -> finishing(head, inner));
  }

  private Optional<Step> finishing(Step.Head head, MappingReader reader) {
    Optional<FinishOutcome> outcome =
        reader.require("outcome").flatMap(v -> reader.word("outcome", Keywords.OUTCOMES));
    Optional<FinishFinding> finding = finding(reader);
    Optional<String> message =
        finding.isPresent() ? reader.text("message") : reader.requireText("message");
    Optional<Scalar> next = reader.scalar("next");
    SortedMap<String, Object> with = ValueParser.inputs(reader);
    Optional<Template> verified = reader.text("verified").map(Template::new);
    next.filter(id -> !ValueParser.isTemplate(id.text()))
        .ifPresent(id -> NameRules.checkId(id, Text.of("subject.id.next"), file.problems));
    if (outcome.filter(word -> word != FinishOutcome.HANDED_OVER).isPresent()) {
      file.misplaced(reader, "next", Text.of("finish.next-needs-outcome"));
    }
    if (outcome.filter(word -> word != FinishOutcome.DONE).isPresent()) {
      file.misplaced(reader, "verified", Text.of("finish.verified-needs-outcome"));
    }
    Optional<Template> fix = reader.text("fix").map(Template::new);
    if (next.isEmpty() && outcome.filter(word -> word != FinishOutcome.DONE).isPresent()) {
      file.misplaced(reader, "fix", Text.of("finish.fix-needs-outcome"));
    }
    if (reader.find("next").isEmpty()) {
      file.misplaced(reader, "with", Text.of("finish.with-needs-next"));
    }
    Optional<Template> offer = reader.text("offer").map(Template::new);
    if (finding.isEmpty()
        || next.isPresent()
        || outcome.filter(word -> word != FinishOutcome.HANDED_OVER).isPresent()) {
      file.misplaced(reader, "offer", Text.of("finish.offer-misplaced"));
    }
    reader.done();
    return outcome.map(word ->
        new Step.Finish(
            head,
            word,
            new Template(message.orElse("")),
            next.map(Scalar::text).map(Template::new),
            with,
            verified,
            fix,
            finding,
            offer));
  }

  private static Optional<FinishFinding> finding(MappingReader finish) {
    if (finish.find("finding").filter(YamlNode.Mapping.class::isInstance).isPresent()) {
      return finish.mapping("finding").map(FlowParser::stated);
    }
    return finish.bool("finding").orElse(false)
        ? Optional.of(new FinishFinding.OfDiagnoses("en"))
        : Optional.empty();
  }

  private static FinishFinding stated(MappingReader reader) {
    FinishFinding stated =
        new FinishFinding.Stated(
            "en",
            new Template(reader.requireText("object").orElse("")),
            reader.text("harm").map(Template::new),
            new Template(reader.requireText("cause").orElse("")),
            reader.texts("evidence").stream().map(line -> new Template(line.text())).toList(),
            reader.text("advice").map(Template::new),
            reader.text("before").map(Template::new),
            reader.text("after").map(Template::new));
    reader.done();
    return stated;
  }
}

package dev.tasuki.runbook.parse.step;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.OnTimeout;
import dev.tasuki.runbook.definition.Probe;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.definition.Undo;
import dev.tasuki.runbook.definition.Until;
import dev.tasuki.runbook.parse.FileContext;
import dev.tasuki.runbook.parse.Keywords;
import dev.tasuki.runbook.parse.ValueParser;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Listing;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Nothing;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Parses an {@code action} step and its action-specific keys. */
public final class ActionParser {
  private static final List<String> WITH_UNTIL =
      List.of("every", "stable", "within", "status", "give-up", "retry-from", "on-timeout");

  private final StepParser steps;
  private final FileContext file;

  public ActionParser(StepParser steps) {
    this.steps = steps;
    this.file = steps.file;
  }

  public Optional<Step> action(Step.Head head, MappingReader reader) {
    Optional<String> action = reader.requireText("action");
    SortedMap<String, Object> with = ValueParser.inputs(reader);
    Optional<Until> until = until(reader);
    SortedMap<String, Expression> keep =
        ValueParser.expressions(file, reader.entries("keep"), Text.of("subject.output"));
    Optional<Template> evidence = reader.text("evidence").map(Template::new);
    Optional<Template> timeout = reader.text("timeout").map(Template::new);
    Cover cover = new CoverParser(steps).cover(reader);
    Optional<Undo> undo = undo(reader);
    Optional<Probe> probe = reader.mapping("probe").flatMap(ActionParser::probe);
    Optional<Risk> risk = reader.word("risk", Keywords.RISKS);
    return action.map(name ->
        new Step.Action(
            head, name, with, until, keep, evidence, cover, timeout, undo, probe, risk));
  }

  private static Optional<Probe> probe(MappingReader reader) {
    Optional<String> action = reader.requireText("action");
    SortedMap<String, Object> with = ValueParser.inputs(reader);
    Optional<String> happened = reader.requireText("happened");
    reader.done();
    return action.flatMap(
        name -> happened.map(text -> new Probe(name, with, new Expression(text))));
  }

  private Optional<Until> until(MappingReader reader) {
    Optional<String> condition = reader.text("until");
    if (condition.isEmpty()) {
      for (String key : WITH_UNTIL) {
        if (reader.find(key).isPresent()) {
          file.misplaced(reader, key, Text.of("until.missing", key));
        }
      }
      return Optional.empty();
    }
    GiveUp giveUp = giveUp(reader);
    return Optional.of(
        new Until(
            new Expression(condition.get()),
            new Template(reader.text("every").orElse("20s")),
            new Template(reader.text("stable").orElse("0s")),
            new Template(within(reader)),
            giveUp.when(),
            reader.word("on-timeout", Keywords.ON_TIMEOUT).orElse(OnTimeout.HOLD),
            giveUp.message(),
            reader.text("retry-from"),
            reader.text("status").map(Template::new)));
  }

  private record GiveUp(Optional<Expression> when, Optional<Template> message) {}

  /** A condition, or one with a message. */
  private GiveUp giveUp(MappingReader reader) {
    if (reader.find("give-up").orElse(null) instanceof Mapping) {
      return reader
          .mapping("give-up")
          .map(inner -> {
            GiveUp read =
                new GiveUp(
                    inner.requireText("when").map(Expression::new),
                    inner.requireText("message").map(Template::new));
            inner.done();
            return read;
          })
          .orElseThrow();
    }
    return new GiveUp(reader.text("give-up").map(Expression::new), Optional.empty());
  }

  private String within(MappingReader reader) {
    Optional<String> within = reader.text("within");
    if (reader.find("within").isEmpty()) {
      file.problems.error(
          RunbookError.KEY_MISSING,
          reader.keyPlace("until"),
          Text.of("until.without-within"),
          Text.of("until.without-within.hint"));
    }
    return within.orElse("");
  }

  private Optional<Undo> undo(MappingReader reader) {
    Optional<YamlNode> node = reader.find("undo");
    if (node.isEmpty()) {
      return Optional.empty();
    }
    return switch (node.get()) {
      case Listing list -> Optional.of(new Undo.BySteps(steps.unwinding().steps(list.items())));
      case Mapping map -> none(map);
      case YamlNode.Scalar scalar -> wrong(scalar);
      case Nothing nothing -> wrong(nothing);
    };
  }

  private Optional<Undo> none(Mapping map) {
    return MappingReader.of(map, Text.of("subject.quoted", "undo"), file.problems)
        .flatMap(reader -> {
          Optional<String> why = reader.requireText("none");
          reader.done();
          return why.map(Undo.None::new);
        });
  }

  private Optional<Undo> wrong(YamlNode node) {
    file.problems.error(
        RunbookError.VALUE_WRONG_KIND,
        node.place(),
        Text.of("undo.wrong-kind", node.kind()),
        Text.of("undo.wrong-kind.hint"));
    return Optional.empty();
  }
}

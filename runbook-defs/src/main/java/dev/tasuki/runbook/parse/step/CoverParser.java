package dev.tasuki.runbook.parse.step;

import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.GuardUse;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.parse.FileContext;
import dev.tasuki.runbook.parse.NameRules;
import dev.tasuki.runbook.parse.ValueParser;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Listing;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads what covers a step and all inside it: gate, guards, locks, target, {@code finally}. */
public final class CoverParser {
  private final StepParser steps;
  private final FileContext file;

  public CoverParser(StepParser steps) {
    this.steps = steps;
    this.file = steps.file;
  }

  Cover cover(MappingReader reader) {
    // Only the check reads the waiver, so it is no part of the definition or its digest.
    reader.mapping("verify").ifPresent(this::checkWaiver);
    return new Cover(
        new GateParser(file).gate(reader),
        guards(reader, "guards"),
        locks(reader),
        reader.text("target").map(Template::new),
        lastly(reader),
        everywhere(reader));
  }

  /** Of a whole runbook, which has no gate; its target is a kind. */
  public Cover ofBody(MappingReader top) {
    return new Cover(
        Optional.empty(),
        guards(top, "guards"),
        locks(top),
        Optional.empty(),
        lastly(top),
        everywhere(top));
  }

  private void checkWaiver(MappingReader waiver) {
    waiver
        .requireScalar("none")
        .filter(why -> why.text().isBlank() || why.value() instanceof Boolean)
        .ifPresent(why ->
            file.problems.error(
                RunbookError.VALUE_WRONG_KIND, why.place(), Text.of("verify.no-reason")));
    waiver.done();
  }

  private List<Step> lastly(MappingReader reader) {
    return steps.unwinding().steps(reader.list("finally"));
  }

  /**
   * The entries of {@code lock}, which is a single entry or a list. Each is a name or {@code {
   * everywhere: NAME }}.
   */
  private List<YamlNode> written(MappingReader reader) {
    Optional<YamlNode> node = reader.find("lock");
    return node.isPresent() && node.get() instanceof Listing list
        ? list.items()
        : node.stream().toList();
  }

  private List<Template> locks(MappingReader reader) {
    List<Template> locks = new ArrayList<>();
    for (YamlNode item : written(reader)) {
      switch (item) {
        case Scalar scalar -> locks.add(new Template(scalar.text()));
        case Mapping _ -> {}
        case Listing _, YamlNode.Nothing _ ->
            file.problems.add(
                MappingReader.wrongKind(Text.of("subject.a.lock"), item, Text.of("expected.lock")));
      }
    }
    return locks;
  }

  private List<Template> everywhere(MappingReader reader) {
    List<Template> locks = new ArrayList<>();
    for (YamlNode item : written(reader)) {
      if (item instanceof Mapping) {
        MappingReader.of(item, Text.of("subject.lock"), file.problems)
            .ifPresent(lock -> {
              lock.requireText("everywhere").map(Template::new).ifPresent(locks::add);
              lock.done();
            });
      }
    }
    return locks;
  }

  public List<GuardUse> guards(MappingReader reader, String key) {
    return file.each(reader.list(key), this::guard);
  }

  private Optional<GuardUse> guard(YamlNode item) {
    return switch (item) {
      case Scalar id -> {
        NameRules.checkId(id, Text.of("subject.id.of", Text.of("word.guard")), file.problems);
        yield Optional.of(new GuardUse(id.text(), ValueParser.inputs(List.of())));
      }
      case Mapping map when map.entries().size() == 1 -> withParameters(map.entries().getFirst());
      case Mapping map -> {
        file.problems.error(
            RunbookError.VALUE_WRONG_KIND,
            map.place(),
            Text.of("guard.several-keys", map.entries().size()),
            Text.of("guard.several-keys.hint"));
        yield Optional.empty();
      }
      case Listing list -> wrong(list);
      case YamlNode.Nothing nothing -> wrong(nothing);
    };
  }

  private Optional<GuardUse> withParameters(Entry entry) {
    NameRules.checkId(entry.key(), Text.of("subject.id.of", Text.of("word.guard")), file.problems);
    return switch (entry.value()) {
      case Mapping parameters ->
          Optional.of(new GuardUse(entry.name(), ValueParser.inputs(parameters.entries())));
      case YamlNode.Nothing nothing ->
          Optional.of(new GuardUse(entry.name(), ValueParser.inputs(List.of())));
      case Scalar scalar -> wrongParameters(entry, scalar);
      case Listing list -> wrongParameters(entry, list);
    };
  }

  private Optional<GuardUse> wrongParameters(Entry entry, YamlNode value) {
    file.problems.add(
        MappingReader.wrongKind(
            Text.of("subject.guard-arguments", entry.name()),
            value,
            Text.of("expected.parameters")));
    return Optional.empty();
  }

  private Optional<GuardUse> wrong(YamlNode item) {
    file.problems.add(
        MappingReader.wrongKind(Text.of("subject.a.guard"), item, Text.of("expected.guard")));
    return Optional.empty();
  }
}

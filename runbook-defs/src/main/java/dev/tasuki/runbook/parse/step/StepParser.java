package dev.tasuki.runbook.parse.step;

import dev.tasuki.catalogue.script.ScriptFolder;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.parse.FileContext;
import dev.tasuki.runbook.parse.FileKind;
import dev.tasuki.runbook.parse.ForeignKeys;
import dev.tasuki.runbook.parse.Keywords;
import dev.tasuki.runbook.parse.StepKey;
import dev.tasuki.runbook.parse.StepKind;
import dev.tasuki.runbook.parse.shortform.ShortForms;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.List;
import java.util.Optional;

/** Reads lists of steps: what all steps have; each family of kinds has a parser of its own. */
public final class StepParser {
  public final FileContext file;
  private final OnFailure inherited;

  public StepParser(FileContext file, OnFailure inherited) {
    this.file = file;
    this.inherited = inherited;
  }

  /** For the steps inside a group, which inherit what it says. */
  StepParser inside(Step.Head group) {
    return new StepParser(file, group.onFailure());
  }

  /**
   * For an {@code undo} or {@code finally}, which inherit nothing: their failure is a failed
   * rollback.
   */
  StepParser unwinding() {
    return new StepParser(file, OnFailure.HOLD);
  }

  public List<Step> steps(List<YamlNode> items) {
    return file.each(
        items,
        item ->
            MappingReader.of(item, Text.of("subject.step"), file.problems)
                .flatMap(reader -> step((Mapping) item, reader)));
  }

  private Optional<Step> step(Mapping node, MappingReader reader) {
    Optional<Scalar> id = reader.scalar("id");
    id.ifPresent(file::takeId);
    List<Entry> kinds = StepKind.found(node.entries());
    if (kinds.size() != 1) {
      file.problems.add(wrongKind(node, kinds));
      return broken(id);
    }
    StepKind kind = StepKind.of(kinds.getFirst(), node.entries()).orElseThrow();
    String name = id.map(Scalar::text).orElseGet(() -> file.nextName(kind.word()));
    Step.Head head = head(reader, kind, name, id.isPresent());
    Optional<Step> step = kind.read(this, head, reader);
    if (file.kind == FileKind.GUARD) {
      notInGuards(reader, kind, kinds.getFirst());
    }
    misplaced(reader, kind);
    if (reader.find(ScriptFolder.KEY).isPresent()) {
      file.problems.error(
          RunbookError.KEY_MISPLACED,
          reader.keyPlace(ScriptFolder.KEY),
          Text.of("carried.misplaced"));
    }
    ShortForms.offerNearest(reader);
    ForeignKeys.report(reader, file);
    reader.done();
    return step.isPresent() ? step : broken(id);
  }

  /** A guard is read again and again beside changes: it asks nobody, waits for nothing. */
  private void notInGuards(MappingReader reader, StepKind kind, Entry key) {
    if (!kind.inGuards()) {
      file.problems.error(
          RunbookError.KEY_MISPLACED,
          key.key().place(),
          Text.of("guard.step-not-allowed", kind.word()),
          Text.of("guard.step-not-allowed.hint"));
    }
    for (StepKey other : StepKey.values()) {
      if (!other.inGuards()) {
        file.misplaced(reader, other.word(), Text.of("guard.key-not-allowed", other.word()));
      }
    }
  }

  private void misplaced(MappingReader reader, StepKind kind) {
    for (Entry entry : reader.unread()) {
      Optional<StepKey> key = StepKey.of(entry.name());
      if (key.isPresent()) {
        reader.skip(entry.name());
        Problem problem =
            Problem.error(
                RunbookError.KEY_MISPLACED, entry.key().place(), key.get().complaint(kind));
        file.problems.add(key.get().instead(kind).map(problem::withHint).orElse(problem));
      }
    }
  }

  private Optional<Step> broken(Optional<Scalar> id) {
    id.ifPresent(scalar -> file.broken.add(scalar.text()));
    return Optional.empty();
  }

  private static Problem wrongKind(Mapping node, List<Entry> kinds) {
    if (kinds.size() > 1) {
      return Problem.error(
              RunbookError.STEP_KIND,
              kinds.get(1).key().place(),
              Text.of("step.two-kinds", kinds.get(0).name(), kinds.get(1).name()))
          .withHint(Text.of("step.two-kinds.hint"));
    }
    Optional<Entry> alone =
        node.entries().stream()
            .filter(entry -> StepKey.of(entry.name()).filter(StepParser::needsKind).isPresent())
            .findFirst();
    Optional<Entry> misspelled =
        node.entries().stream()
            .filter(entry -> StepKey.of(entry.name()).isEmpty())
            .filter(entry -> NearestName.of(entry.name(), StepKind.words()).isPresent())
            .findFirst();
    Place place = misspelled.or(() -> alone).map(entry -> entry.key().place()).orElse(node.place());
    return Problem.error(
            RunbookError.STEP_KIND,
            place,
            Text.of("step.no-kind", String.join(", ", StepKind.words())))
        .withHint(
            misspelled
                .flatMap(entry -> NearestName.of(entry.name(), StepKind.words()))
                .map(NearestName::proposal)
                .or(() -> alone.map(StepParser::beside))
                .orElse(Text.of("step.no-kind.hint")));
  }

  private static boolean needsKind(StepKey key) {
    return key == StepKey.FOREACH || key == StepKey.OTHERWISE;
  }

  private static Text beside(Entry key) {
    StepKind kind = key.name().equals("foreach") ? StepKind.GROUP : StepKind.CHOOSE;
    return Text.of("misplaced.with.hint", key.name(), kind.word());
  }

  /** An {@code assert} inherits nothing. */
  private Step.Head head(MappingReader reader, StepKind kind, String name, boolean named) {
    return new Step.Head(
        name,
        named,
        reader.text("title").map(Template::new),
        reader.text("when").map(Expression::new),
        reader
            .word("on-failure", Keywords.ON_FAILURE)
            .orElse(kind == StepKind.ASSERT ? OnFailure.UNDO : inherited));
  }
}

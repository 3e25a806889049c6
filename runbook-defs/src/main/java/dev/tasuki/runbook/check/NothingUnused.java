package dev.tasuki.runbook.check;

import dev.tasuki.catalogue.script.PreviewScript;
import dev.tasuki.catalogue.script.ReadScript;
import dev.tasuki.catalogue.script.ScriptFolder;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.Reference;
import dev.tasuki.runbook.expression.References;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.outline.StepReads;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A parameter, variable, loop item or answer that nothing reads: a warning, once nothing else is
 * wrong, which often is the reason.
 */
final class NothingUnused implements Rule {
  @Override
  public void check(Subject subject) {
    if (subject.hasErrors()) {
      return;
    }
    SortedSet<Reference> read = new TreeSet<>();
    subject.written().forEach(placed -> read.addAll(StepReads.of(placed.step())));
    for (PlacedStep placed : subject.written()) {
      if (placed.step() instanceof Step.Block block) {
        block.outputs().values().forEach(output -> read.addAll(References.of(output.text())));
      }
    }
    subject.program().outputs().values().forEach(e -> read.addAll(References.of(e.text())));
    subject
        .sources()
        .scalar(subject.definition(), ScriptFolder.KEY, "parameter")
        .ifPresent(name -> read.add(new Reference("params", name.text())));
    Cover cover = subject.definition().cover();
    cover.allLocks().forEach(lock -> read.addAll(References.ofTemplates(lock.text())));
    cover.guards().forEach(guard -> read.addAll(References.ofTemplates(guard.with())));
    subject
        .definition()
        .premise()
        .forEach(guard -> read.addAll(References.ofTemplates(guard.with())));
    subject
        .definition()
        .temporary()
        .ifPresent(what -> read.addAll(References.ofTemplates(what.text())));
    for (Parameter parameter : subject.parameters(Optional.empty())) {
      unless(subject, read, "params", parameter.name(), parameter, Text.of("subject.parameter"));
    }
    List<PlacedStep> written = subject.written();
    for (int i = 0; i < written.size(); i++) {
      PlacedStep placed = written.get(i);
      switch (placed.step()) {
        case Step.Set set -> {
          for (String name : set.values().keySet()) {
            unless(subject, read, "vars", name, set, Text.of("subject.variable"));
          }
        }
        case Step.Loop loop -> item(subject, placed, loop, written.subList(i + 1, written.size()));
        case Step.Action action -> answer(subject, placed, action, read);
        case Step.Leaf _, Step.Composite _, Step.Block _ -> {}
      }
    }
  }

  private static void unless(
      Subject subject,
      SortedSet<Reference> read,
      String root,
      String name,
      Object part,
      Text what) {
    if (!read.contains(new Reference(root, name)) && !read.contains(new Reference(root, ""))) {
      subject.warning(
          RunbookError.UNUSED,
          part instanceof Step
              ? subject.sources().keyPlace(part, "set", name)
              : subject.sources().place(part),
          Text.of("unused.name", what, name),
          Text.of("unused.name.hint", root + "." + name));
    }
  }

  /** In the list of steps, nested steps directly follow their parent. */
  private static void item(
      Subject subject, PlacedStep placed, Step.Loop loop, List<PlacedStep> after) {
    boolean used =
        after.stream()
            .takeWhile(inside -> inside.within(placed))
            .flatMap(inside -> StepReads.of(inside.step()).stream())
            .anyMatch(reference -> reference.root().equals(loop.as()));
    if (!used) {
      subject.warning(
          RunbookError.UNUSED,
          subject.sources().place(loop, "foreach", "as"),
          Text.of("unused.item", loop.as()),
          Text.of("unused.item.hint", loop.as()));
    }
  }

  /** A read is there for what it answers, waits for, or seals. */
  private static void answer(
      Subject subject, PlacedStep placed, Step.Action action, SortedSet<Reference> read) {
    boolean reads = subject.facts(action).isPresent() && !subject.changes(action);
    boolean shown =
        FindingDiagnosed.givesFinding(action)
            && subject.body().stream()
                .map(PlacedStep::step)
                .anyMatch(FindingDiagnosed::endsWithFinding);
    boolean checksExitCode =
        action.action().equals(ReadScript.NAME)
            && !action.with().containsKey("outputs")
            && action.head().onFailure() != OnFailure.CONTINUE;
    boolean seals =
        action.evidence().isPresent()
            || action.action().equals(PreviewScript.NAME)
            || (action.action().equals(ReadScript.NAME) && ScriptRules.returnsFiles(action.with()));
    boolean works = checksExitCode || action.waits() || seals || shown;
    boolean named =
        action.head().named()
            && (read.contains(new Reference("steps", action.name()))
                || read.contains(new Reference("state", action.name()))
                || read.contains(new Reference("failure", action.name())));
    boolean inLoopOutput = Outline.loops(placed).stream().anyMatch(loop -> loopRead(loop, read));
    if (reads && !works && !named && !inLoopOutput) {
      subject.warning(
          RunbookError.UNUSED,
          subject.sources().place(action, "action"),
          action.head().named()
              ? Text.of("unused.answer", action.name())
              : Text.of("unused.answer-without-id"),
          Text.of(
              "unused.answer-without-id.hint",
              "steps." + (action.head().named() ? action.name() : "ID")));
    }
  }

  private static boolean loopRead(PlacedStep loop, SortedSet<Reference> read) {
    return loop.step().head().named() && read.contains(new Reference("steps", loop.step().name()));
  }
}

package dev.tasuki.simulator;

import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.runs.view.parts.ChangeTry;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.runs.view.run.RollbackPreview;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares a run's result, its tries and the preview of its rollback with what the targets have
 * recorded.
 */
record ReportChecks(Scene scene, RunView view) {
  void check(boolean wasLeft) {
    effects().forEach(this::checkTry);
    effects()
        .flatMap(it -> Outline.loops(scene.plan.written(it.step())).stream())
        .forEach(loop ->
            require(
                !((Step.Loop) loop.step()).in().text().equals(RandomRunbooks.EQUAL_ITEMS),
                "a loop has made a change although it has equal items",
                loop));
    for (StepId item : scene.statements.leftOut) {
      require(
          scene.targets.effects.stream()
              .map(Effect::step)
              .noneMatch(
                  it -> it.run().equals(item.run()) && it.path().startsWith(item.path() + "/")),
          "an item that was skipped as unchanged has an effect",
          item);
    }
    view.changes().stream()
        .filter(it -> it.outcome().equals(ChangeTry.FAILED) && !it.action().equals("run"))
        .forEach(it ->
            require(
                scene.targets.of(id(it)).findAny().isPresent(),
                "a script is said to have run, but did not",
                it));
    require(
        view.result().argumentOf("run.nothing-changed", 0).isEmpty()
            || scene.targets.effects.stream()
                .noneMatch(it -> it.step().run().equals(view.id()) && !it.disowned),
        "the result says that nothing was changed",
        view.result());
    if (view.state() == RunState.DONE) {
      checkSuccess();
    } else if (!view.state().good()) {
      checkRemaining();
    }
    if (!wasLeft && !view.state().good()) {
      Optional.ofNullable(scene.statements.previews.get(view.id())).ifPresent(this::checkPreview);
    }
  }

  private Stream<Effect> effects() {
    return scene.targets.effects.stream()
        .filter(it ->
            it.step().run().equals(view.id()) && !scene.plan.isCleanup(it.step()) && !it.disowned);
  }

  private StepId id(RunChange change) {
    return new StepId(view.id(), change.path());
  }

  private Stream<RunChange> listed(String path) {
    return view.changes().stream().filter(it -> it.path().equals(path));
  }

  private void checkTry(Effect effect) {
    Effect.Request request = effect.request;
    List<ChangeTry> tries =
        listed(effect.step().path()).flatMap(it -> it.tries().stream()).toList();
    require(
        request.byHand()
            || tries.size() == 10
            || tries.stream()
                .anyMatch(it ->
                    !it.at().isAfter(request.sent())
                        && (!request.action().equals(RunScript.NAME)
                            || it.on().contains(request.host()))),
        "no try has the time and the place of a change",
        List.of(effect, tries));
  }

  private void checkSuccess() {
    boolean green = view.results().caveat().isEmpty();
    require(
        !green || !scene.statements.skipped.contains(view.id()),
        "the result hides a skipped step",
        view.result());
    if (view.result().equals(Text.of("ending.all-done"))) {
      effects()
          .forEach(effect ->
              require(
                  scene.targets.of(effect.step()).anyMatch(it -> it.whole),
                  "the result hides a failed change",
                  effect));
    }
  }

  /** {@link ResultChecks} has shown that what is called undone was undone. */
  private void checkRemaining() {
    long remaining =
        effects()
            .map(it -> it.step().path())
            .distinct()
            .filter(path -> listed(path).noneMatch(it -> it.undo() == UndoState.UNDONE))
            .count();
    long said =
        Stream.of("result.remain", "result.remain-without-undo", "result.cleaned-up")
            .flatMap(key ->
                view
                    .result()
                    .argumentOf("result.remarked", 1)
                    .flatMap(it -> it.argumentOf(key, 0))
                    .stream())
            .mapToLong(it -> Long.parseLong(it.english()))
            .sum();
    require(
        said >= remaining || view.result().argumentOf("ending.with-left-changes", 1).isPresent(),
        "the result hides a change that remains",
        view.result());
  }

  private void checkPreview(RollbackPreview preview) {
    for (RunChange change : preview.takenBack()) {
      require(
          scene.statements.kept.contains(id(change))
              || listed(change.path()).allMatch(it -> it.undo() == UndoState.UNDONE),
          "a rollback has left what it promised to take back",
          change);
    }
    for (RunChange change : preview.staying()) {
      require(
          change.undo() == UndoState.DEBT
              || scene.targets.effects.stream()
                  .noneMatch(it -> it.step().undoes().equals(Optional.of(id(change)))),
          "a rollback has taken back what was said to stay",
          change);
    }
  }

  private static void require(boolean holds, String otherwise, Object subject) {
    Invariant.LIST_IS_TRUE.require(holds, otherwise, subject);
  }
}

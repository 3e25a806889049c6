package dev.tasuki.runbook.plan;

import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.runbook.definition.ChildMode;
import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.FinishFinding;
import dev.tasuki.runbook.definition.FormField;
import dev.tasuki.runbook.definition.GuardUse;
import dev.tasuki.runbook.definition.Phase;
import dev.tasuki.runbook.definition.PhaseName;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.definition.Undo;
import dev.tasuki.runbook.outline.ConnectionTests;
import dev.tasuki.runbook.pinned.ActionFacts;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.plan.PlannedStep.Kind;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Writes a runbook down line by line, in the order of the file, blocks copied in. */
public final class PlannedSteps {
  private final PinnedRunbook runbook;
  private final ShownTemplates shown;
  private final Function<Step, Cover> covers;
  private final List<PlannedStep> lines;

  private PlannedSteps(
      PinnedRunbook runbook,
      ShownTemplates shown,
      Function<Step, Cover> covers,
      List<PlannedStep> lines) {
    this.covers = covers;
    this.lines = lines;
    this.runbook = runbook;
    this.shown = shown;
  }

  /**
   * All lines.
   *
   * @param shown a template as far as it is known
   */
  public static List<PlannedStep> of(PinnedRunbook runbook, ShownTemplates shown) {
    PlannedSteps planned =
        new PlannedSteps(
            runbook, shown, ConnectionTests.covers(runbook.definition()), new ArrayList<>());
    planned.whole(runbook.definition().cover());
    for (Phase phase : runbook.definition().body()) {
      boolean named = phase.name() != PhaseName.STEPS;
      if (named) {
        planned.mark(0, Kind.PHASE, "", phase.name().word());
      }
      planned.steps(phase.steps(), named ? 1 : 0);
    }
    planned.lastly(runbook.definition().cover().lastly(), 0);
    return List.copyOf(planned.lines);
  }

  /** The lines of one step that is not an action. */
  public static List<PlannedStep> of(PinnedRunbook runbook, Step.Leaf step, ShownTemplates shown) {
    PlannedSteps planned = new PlannedSteps(runbook, shown, Step::cover, new ArrayList<>());
    planned.step(step, 0);
    return List.copyOf(planned.lines);
  }

  /** Adds an unnamed line for the gate, locks and guards that cover the whole runbook. */
  private void whole(Cover cover) {
    if (cover.gate().isPresent() || !cover.allLocks().isEmpty() || !cover.guards().isEmpty()) {
      add(0, Kind.GROUP, "", "", List.of(), Optional.empty(), cover, Called.NOTHING);
    }
  }

  private void steps(List<Step> steps, int depth) {
    for (Step step : steps) {
      step(step, depth);
      if (step instanceof Step.Block block) {
        new PlannedSteps(runbook, shown.inside(block), covers, lines)
            .steps(block.children(), depth + 1);
      } else if (!(step instanceof Step.Choose)) {
        // A choice lists its children itself, under their cases.
        steps(step.children(), depth + 1);
      }
      lastly(step.cover().lastly(), depth + 1);
    }
  }

  private void lastly(List<Step> steps, int depth) {
    if (!steps.isEmpty()) {
      mark(depth, Kind.FINALLY, "");
      steps(steps, depth + 1);
    }
  }

  private void step(Step step, int depth) {
    switch (step) {
      case Step.Action action -> action(action, depth);
      case Step.Run run ->
          add(run, depth, Kind.RUN, both(shown.of(run.runbook()), run.mode().map(ChildMode::word)));
      case Step.Block block -> add(block, depth, Kind.BLOCK, List.of(block.block()));
      case Step.Group group -> add(group, depth, Kind.GROUP, List.of());
      case Step.Loop loop ->
          add(
              loop,
              depth,
              Kind.LOOP,
              List.of(loop.as(), loop.in().text(), Integer.toString(loop.atMost())));
      case Step.Parallel parallel -> add(parallel, depth, Kind.PARALLEL, List.of());
      case Step.Choose choose -> choose(choose, depth);
      case Step.Ask ask -> ask(ask, depth);
      case Step.Wait pause -> add(pause, depth, Kind.WAIT, List.of(shown.of(pause.time())));
      case Step.Set set ->
          set.values()
              .forEach((name, value) -> add(set, depth, Kind.SET, List.of(name, value.text())));
      case Step.Assert check ->
          add(
              check,
              depth,
              Kind.ASSERT,
              List.of(check.condition().text(), shown.of(check.message())));
      case Step.Finish finish -> {
        List<String> words = new ArrayList<>();
        words.add(finish.outcome().word());
        words.add(shown.of(result(finish)));
        finish.next().map(shown::of).ifPresent(words::add);
        add(finish, depth, Kind.FINISH, words);
      }
    }
  }

  private void choose(Step.Choose choose, int depth) {
    add(choose, depth, Kind.CHOOSE, List.of());
    for (Step.Case one : choose.cases()) {
      add(
          depth + 1,
          Kind.CASE,
          "",
          one.title().map(shown::of).orElse(""),
          List.of(one.when().text()),
          Optional.of(one.when()),
          Cover.NONE,
          Called.NOTHING);
      steps(one.steps(), depth + 2);
    }
    if (!choose.otherwise().isEmpty()) {
      mark(depth + 1, Kind.OTHERWISE, "");
      steps(choose.otherwise(), depth + 2);
    }
  }

  private void ask(Step.Ask ask, int depth) {
    List<String> words = new ArrayList<>();
    words.add(String.join(", ", ask.who()));
    words.add(shown.of(ask.text()));
    ask.within().map(shown::of).ifPresent(words::add);
    add(ask, depth, Kind.ASK, words);
    for (FormField field : ask.fields()) {
      mark(
          depth + 1,
          Kind.FIELD,
          field.parameter().description().orElse(""),
          field.parameter().name(),
          field.parameter().type().word());
    }
    ask.checklist().forEach(item -> mark(depth + 1, Kind.CHECK, "", shown.of(item)));
  }

  private void action(Step.Action action, int depth) {
    ActionFacts facts = runbook.facts(action.action(), action.with());
    List<String> words = new ArrayList<>();
    words.add(action.action());
    action
        .until()
        .ifPresent(until -> {
          words.add(until.condition().text());
          words.add(shown.of(until.within()));
          String stable = shown.of(until.stable());
          if (!stable.equals("0s")) {
            words.add(stable);
          }
        });
    Optional<String> undo = Optional.empty();
    Optional<Text> noUndo = Optional.empty();
    List<Step> own = List.of();
    if (facts.risk().changes()) {
      if (action.undo().isPresent()) {
        switch (action.undo().get()) {
          case Undo.None none -> noUndo = Optional.of(Text.literal(none.why()));
          case Undo.BySteps steps -> {
            undo = Optional.of("");
            own = steps.steps();
          }
        }
      } else {
        switch (facts.inverse()) {
          case Inverse.ByAction inverse -> undo = Optional.of(inverse.action());
          case Inverse.NotNeeded reason -> noUndo = Optional.of(Text.ofContract(reason.why()));
          case Inverse.Unknown _ -> noUndo = Optional.of(Text.EMPTY);
        }
      }
    }
    Called called =
        new Called(Optional.of(risk(action, facts).word()), undo, noUndo, calls(action, facts));
    add(action, depth, Kind.ACTION, words, called);
    if (!own.isEmpty()) {
      mark(depth + 1, Kind.UNDO, "");
      steps(own, depth + 2);
    }
  }

  /** The constants that choose one of its calls, a service before its operation. */
  private static Optional<String> calls(Step.Action action, ActionFacts facts) {
    return Optional.of(
            facts.chosenBy().reversed().stream()
                .map(name -> action.with().get(name))
                .filter(value -> value != null && !(value instanceof Map))
                .map(String::valueOf)
                .collect(Collectors.joining(" ")))
        .filter(calls -> !calls.isBlank());
  }

  /** The catalogue's, or what the step raises it to. */
  public static Risk risk(Step.Action action, ActionFacts facts) {
    return action.risk().filter(raised -> raised.atLeast(facts.risk())).orElse(facts.risk());
  }

  private static List<String> both(String first, Optional<String> second) {
    return second.map(word -> List.of(first, word)).orElseGet(() -> List.of(first));
  }

  private void mark(int depth, Kind kind, String title, String... words) {
    add(depth, kind, "", title, List.of(words), Optional.empty(), Cover.NONE, Called.NOTHING);
  }

  private void add(Step step, int depth, Kind kind, List<String> words) {
    add(step, depth, kind, words, Called.NOTHING);
  }

  private void add(Step step, int depth, Kind kind, List<String> words, Called called) {
    add(
        depth,
        kind,
        step.name(),
        step.head().title().map(shown::of).orElse(""),
        words,
        step.head().when(),
        covers.apply(step),
        called);
  }

  private void add(
      int depth,
      Kind kind,
      String name,
      String title,
      List<String> words,
      Optional<Expression> when,
      Cover cover,
      Called called) {
    lines.add(
        new PlannedStep(
            depth,
            kind,
            name,
            title,
            words,
            when.filter(_ -> kind != Kind.CASE).map(Expression::text),
            called.risk(),
            cover.target().map(shown::of),
            cover.gate().map(shown::ofGate),
            called.undo(),
            called.noUndo(),
            called.calls(),
            cover.allLocks().stream().map(shown::of).toList(),
            cover.guards().stream().map(GuardUse::guard).toList(),
            when.map(condition -> shown.when(condition, Optional.empty())).orElse("")));
  }

  /** The plan details that apply only to action steps. */
  private record Called(
      Optional<String> risk, Optional<String> undo, Optional<Text> noUndo, Optional<String> calls) {
    static final Called NOTHING =
        new Called(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
  }

  /**
   * The message of a {@code finish} step, with a placeholder for a finding that is not yet known.
   */
  public static Template result(Step.Finish finish) {
    return switch (finish.finding().orElse(null)) {
      case FinishFinding.OfDiagnoses _ ->
          new Template(("${steps.diagnosis.finding} " + finish.message().text()).strip());
      case FinishFinding.Stated stated ->
          finish.message().text().isEmpty() ? stated.paragraph() : finish.message();
      case null -> finish.message();
    };
  }
}

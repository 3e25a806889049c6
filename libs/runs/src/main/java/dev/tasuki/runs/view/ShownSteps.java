package dev.tasuki.runs.view;

import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.view.loop.LoopCard;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.run.StepTitles;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Chooses and names the steps that responders see, in every front end. */
public final class ShownSteps {
  private final RunView run;
  private final StepTitles titles;
  private final List<String> held;
  private final Locale language;
  private final UnaryOperator<String> times;

  private ShownSteps(RunView run, Locale language, UnaryOperator<String> times) {
    this.run = run;
    this.titles = StepTitles.of(run);
    this.held = run.open().held().stream().map(HeldStep::path).toList();
    this.language = language;
    this.times = times;
  }

  /**
   * The steps in order. A last line names the systems that optional steps had to do without.
   *
   * @param times rewrites the times in a sentence, which are in UTC, for the reader
   */
  public static List<StepHeading> of(RunView run, Locale language, UnaryOperator<String> times) {
    List<StepView> steps =
        run.state().ended()
            ? run.steps().stream().map(step -> afterTheEnd(run, step)).toList()
            : run.steps();
    List<StepHeading> shown = new ShownSteps(run, language, times).siblings(steps, 0);
    List<String> absent =
        run.steps().stream()
            .filter(ShownSteps::lacksSystem)
            .flatMap(step -> Omission.absentSystem(step.detailText()).stream())
            .distinct()
            .toList();
    if (!absent.isEmpty()) {
      shown.add(
          closingLine(
              Text.of("view.steps.not-configured", String.join(", ", absent)).in(language)));
    }
    return shown;
  }

  /** What a step would run is news in a preview, but not in an execution that has ended early. */
  private static StepView afterTheEnd(RunView run, StepView step) {
    boolean moot =
        run.start().mode() == Mode.EXECUTE
            && step.detailText().argumentOf("run.would-run", 0).isPresent();
    return (moot ? step.withDetail(Text.EMPTY) : step).afterTheEnd();
  }

  private static StepHeading closingLine(String text) {
    StepView none =
        new StepView(
            "",
            0,
            "steps",
            text,
            "",
            StepState.SKIPPED,
            Text.EMPTY,
            0,
            Optional.empty(),
            Optional.empty());
    return new StepHeading(none, 0, TerminalText.line(text));
  }

  private List<StepHeading> siblings(List<StepView> steps, int depth) {
    List<StepHeading> shown = new ArrayList<>();
    int at = 0;
    while (at < steps.size()) {
      StepView step = steps.get(at);
      int end = at + 1;
      while (end < steps.size() && steps.get(end).depth() > step.depth()) {
        end++;
      }
      List<StepView> inside = steps.subList(at + 1, end);
      Optional<StepHeading> heading = heading(asItStands(step, inside), inside, depth);
      heading.ifPresent(shown::add);
      if (heading.isEmpty() || !standsFor(step, inside)) {
        shown.addAll(siblings(inside, heading.isPresent() ? depth + 1 : depth));
      }
      at = end;
    }
    return shown;
  }

  private Optional<StepHeading> heading(StepView step, List<StepView> inside, int depth) {
    if (step.omitted().isPresent() || didNothingForLackOfSystems(step, inside)) {
      return Optional.empty();
    }
    StepHeading named = new StepHeading(LoopCard.withProgress(run, step), depth, name(step));
    if (hasTellingName(step)) {
      return Optional.of(named);
    }
    if (hasNews(step)) {
      String news = TerminalText.line(titles.in(step.detailInWords()).in(language, times));
      return Optional.of(new StepHeading(step.withDetail(Text.EMPTY), depth, news));
    }
    boolean onlySignOfFailure =
        step.state().bad()
            && inside.stream().noneMatch(it -> it.state().bad() && it.omitted().isEmpty());
    boolean skipsCoveredSteps = step.state() == StepState.SKIPPED && !inside.isEmpty();
    if (!onlySignOfFailure && !skipsCoveredSteps) {
      return Optional.empty();
    }
    return Optional.of(
        inside.stream()
            .filter(it -> it.omitted().isEmpty() && hasTellingName(it))
            .findFirst()
            .map(first -> Text.of("view.steps.from", StepHeading.text(first, language)))
            .map(text -> new StepHeading(step, depth, text.in(language)))
            .orElse(named));
  }

  /** An undo stands below its change, where it would look like a part of that change. */
  private String name(StepView step) {
    String name = StepHeading.text(run, step, language);
    return !step.action().isEmpty()
            && step.path().contains("/undo/")
            && StepHeading.undoneBy(run, step).isEmpty()
        ? Text.of("view.steps.undo", name).in(language)
        : name;
  }

  private StepView asItStands(StepView step, List<StepView> inside) {
    if (isIncompleteItem(step, inside)) {
      return step.withState(StepState.FAILED);
    }
    return isHeldUp(step, inside) ? step.withState(StepState.HELD) : step;
  }

  /** A group does not work while one of its steps waits for a responder and no other is running. */
  private boolean isHeldUp(StepView step, List<StepView> inside) {
    return step.state() == StepState.RUNNING
        && inside.stream().anyMatch(this::isHeld)
        && inside.stream()
            .filter(it -> !it.action().isEmpty() || it.kind().equals("run"))
            .noneMatch(it -> it.state() == StepState.RUNNING);
  }

  private boolean isHeld(StepView step) {
    return held.contains(step.path());
  }

  /** A host whose script has failed, or whose step a responder has skipped, gets no green tick. */
  private static boolean isIncompleteItem(StepView step, List<StepView> inside) {
    return step.kind().equals("item")
        && step.state() == StepState.DONE
        && inside.stream()
            .anyMatch(it ->
                (it.state() == StepState.SKIPPED && it.started().isPresent())
                    || (it.state().bad() && it.action().startsWith("script.")));
  }

  private static boolean hasTellingName(StepView step) {
    return StepHeading.isTitled(step)
        || !step.action().isEmpty()
        || List.of("item", "run").contains(step.kind())
        || (List.of("wait", "ask").contains(step.kind()) && step.state() != StepState.PENDING);
  }

  /** Whether the detail of a step without a title says more than how the runbook is built. */
  private static boolean hasNews(StepView step) {
    Text detail = step.detailInWords();
    if (detail.isEmpty()
        || detail.argumentOf("loop.item-count", 0).isPresent()
        || List.of(Text.of("choice.no-case"), Text.of("step.otherwise")).contains(detail)) {
      return false;
    }
    return step.state() != StepState.DONE || !(step.quiet() || step.kind().equals("finish"));
  }

  /** A skipped group, and a block that has not begun, are one line. */
  private static boolean standsFor(StepView step, List<StepView> inside) {
    boolean idle =
        step.state() == StepState.SKIPPED
            || (step.state() == StepState.PENDING && step.kind().equals("block"));
    return idle && inside.stream().noneMatch(it -> it.started().isPresent() || it.state().bad());
  }

  /** Such a group would look like a check that has passed. */
  private static boolean didNothingForLackOfSystems(StepView step, List<StepView> inside) {
    return step.state() == StepState.DONE
        && step.action().isEmpty()
        && inside.stream().anyMatch(ShownSteps::lacksSystem)
        && inside.stream()
            .filter(it -> !it.action().isEmpty() || it.kind().equals("run"))
            .allMatch(it -> it.omitted().isPresent());
  }

  private static boolean lacksSystem(StepView step) {
    return step.omitted().equals(Optional.of(Omission.NOT_CONFIGURED));
  }
}

package dev.tasuki.runs.view.run;

import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.values.message.Text;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Puts the titles of steps in place of their paths in what a run has stored. The stored sentences
 * keep their paths, since programs read them and histories hold them.
 */
public final class StepTitles {
  /** By key, the argument that is a step's path, perhaps with what it works on behind it. */
  private static final Map<String, List<Integer>> STEPS =
      Map.ofEntries(
          Map.entry("attempt.numbered", List.of(0)),
          Map.entry("contain-first.note", List.of(0)),
          Map.entry("break-glass.note", List.of(0)),
          Map.entry("approval.blocked", List.of(0)),
          Map.entry("retry.only-this-step", List.of(1)),
          Map.entry("retry.repeats", List.of(1)),
          Map.entry("result.items", List.of(0)),
          Map.entry("result.step", List.of(0)),
          Map.entry("rerun.whole-loop", List.of(0)),
          Map.entry("rerun.not-begun", List.of(0)),
          Map.entry("result.empty-loop", List.of(0)),
          Map.entry("result.rerun", List.of(0)),
          Map.entry("retry.undo-keeps-input", List.of(1)),
          Map.entry("older-rules.rollback", List.of(0)),
          Map.entry("turn.unknown-outcome", List.of(0)),
          Map.entry("undo.other-inputs", List.of(0)),
          Map.entry("bound.finally-misfit", List.of(0)),
          Map.entry("undo.change-may-run", List.of(0)),
          Map.entry("undo.result-unknown", List.of(0)),
          Map.entry("retry.inputs-changed", List.of(1)),
          Map.entry("close.under-way", List.of(0)),
          Map.entry("close.unknown", List.of(0)),
          Map.entry("ending.diagnosed", List.of(0)),
          Map.entry("diagnosis.unchecked", List.of(0)),
          Map.entry("dry-run.stops", List.of(0)),
          Map.entry("now.held", List.of(0)),
          Map.entry("order.freeze-passed", List.of(1)),
          Map.entry("lock.name-lost", List.of(0)),
          Map.entry("dry-run.needs-output", List.of(0)),
          Map.entry("approval.not-covered", List.of(0)),
          Map.entry("previewed.differs", List.of(0)),
          Map.entry("previewed.renewed", List.of(0)),
          Map.entry("standing.outside.destroys", List.of(0)),
          Map.entry("standing.outside.uncounted", List.of(0)),
          Map.entry("standing.outside.forecast", List.of(0)),
          Map.entry("by-hand.no-fields", List.of(0)),
          Map.entry("by-hand.no-inputs", List.of(0)),
          Map.entry("now.runs", List.of(0)),
          Map.entry("now.undoes", List.of(0)),
          Map.entry("decision.run-ending", List.of(0)),
          Map.entry("refused.approved", List.of(0)),
          Map.entry("refused.closed", List.of(0)),
          Map.entry("refused.denied", List.of(0)),
          Map.entry("refused.expired", List.of(0)),
          Map.entry("refused.preparing", List.of(0)),
          Map.entry("retry.anew", List.of(1)),
          Map.entry("retry.inputs-unchangeable", List.of(0)),
          Map.entry("break-glass.review-failed", List.of(0)),
          Map.entry("decision.unknown-gate", List.of(0)),
          Map.entry("undo.child-over", List.of(0)),
          Map.entry("reset.may-have-acted", List.of(0)),
          Map.entry("run.accepted", List.of(0)),
          Map.entry("run.lost.switch", List.of(0)),
          Map.entry("run.undo-failed", List.of(0)),
          Map.entry("run.unknown", List.of(0)),
          Map.entry("execution.not-stopped", List.of(0)),
          Map.entry("left-open.execution", List.of(0)),
          Map.entry("left-open.job", List.of(0)),
          Map.entry("notification.unknown", List.of(0)),
          Map.entry("timed.undo-of", List.of(0)),
          Map.entry("timed.unknown", List.of(0)),
          Map.entry("timed.unread", List.of(0)),
          Map.entry("timed.changed-meanwhile", List.of(0)),
          Map.entry("undo.may-harm", List.of(0, 1)),
          Map.entry("undo.values-unknown", List.of(0)),
          Map.entry("approval.repeat-in-doubt", List.of(0)),
          Map.entry("undo.finally-failed", List.of(0)));

  /** By key, the argument that lists paths with commas, perhaps in brackets. */
  private static final Map<String, Integer> LISTS =
      Map.of(
          "retry.only-this-step",
          2,
          "ending.left-changed",
          0,
          "ending.with-left-changes",
          1,
          "retry.looks",
          1,
          "ending.unknown-changes",
          0);

  /**
   * The keys of texts whose first argument is a step path followed by the name of an input or a
   * fact.
   */
  private static final Set<String> FACTS = Set.of("fact.changed", "fact.new");

  /** A run's last message, or what is wrong, may begin with a step and one of these. */
  private static final Set<String> AFTER_A_STEP = Set.of(": ", " ");

  /**
   * The keys of texts that wrap such a message. Inside any other text, a word before a colon is not
   * a step path.
   */
  private static final Set<String> AROUND_A_MESSAGE =
      Set.of(
          " · ",
          " ",
          ";",
          "incident.run-shortened",
          "ending.with-left-changes",
          "now.ended",
          "result.remarked",
          "run.nothing-changed");

  /** These quote the last message of a child run, whose steps are not those of this run. */
  private static final Set<String> OF_A_CHILD =
      Set.of(
          "child.aborted",
          "child.denied",
          "child.done",
          "child.ended",
          "child.failed",
          "child.handed-over",
          "child.no-action",
          "child.refused");

  private static final StepTitles OF_UNKNOWN_STEPS =
      new StepTitles(StepLabels::ofUnknownStep, Set.of(": "));

  private final Function<String, Optional<Text>> titles;

  private final Set<String> afterAStep;

  private StepTitles(Function<String, Optional<Text>> titles) {
    this(titles, AFTER_A_STEP);
  }

  private StepTitles(Function<String, Optional<Text>> titles, Set<String> afterAStep) {
    this.titles = titles;
    this.afterAStep = afterAStep;
  }

  public static StepTitles of(RunView run) {
    return new StepTitles(label -> StepLabels.title(run, label));
  }

  /** From what {@link #neededFor} has kept. */
  public static StepTitles of(Map<String, Text> kept) {
    return new StepTitles(label -> Optional.ofNullable(kept.get(label)));
  }

  /** The same text, with each step called by its title. */
  public Text in(Text text) {
    return in(text, true);
  }

  /** The title for a step path or a change's label; the label itself if there is none. */
  public Text name(String label) {
    return label.equals(HeldStep.CANCELLATION)
        ? Pause.CANCELLED
        : titles.apply(label).orElse(Text.literal(label));
  }

  /** The titles that these texts and labels need, for a reader who has not the whole run. */
  public SortedMap<String, Text> neededFor(List<Text> texts, List<String> labels) {
    SortedMap<String, Text> needed = new TreeMap<>();
    StepTitles noting =
        new StepTitles(label -> {
          Optional<Text> title = titles.apply(label);
          title.ifPresent(it -> needed.put(label, it));
          return title;
        });
    texts.forEach(noting::in);
    labels.forEach(noting::name);
    return needed;
  }

  private Text in(Text text, boolean mayBeginWithStep) {
    return text.edited((key, index, argument) -> {
      if (!argument.isLiteral()) {
        return OF_A_CHILD.contains(key)
            ? OF_UNKNOWN_STEPS.in(argument)
            : in(argument, mayBeginWithStep && AROUND_A_MESSAGE.contains(key));
      }
      boolean begins = mayBeginWithStep && index == 0 && afterAStep.contains(key);
      return begins ? name(argument.english()) : argument(key, index, argument);
    });
  }

  /** The steps of a loop's items share their titles, so each title is said once, with a count. */
  private static Text counted(List<Text> names) {
    Map<Text, Integer> counts = new LinkedHashMap<>();
    names.forEach(name -> counts.merge(name, 1, Integer::sum));
    return Text.join(
        ", ",
        counts.entrySet().stream()
            .map(it ->
                it.getValue() == 1 ? it.getKey() : Text.join(" ×", it.getKey(), it.getValue()))
            .toList());
  }

  private Text argument(String key, int index, Text argument) {
    String said = argument.english();
    if (STEPS.getOrDefault(key, List.of()).contains(index)) {
      return name(said);
    }
    if (LISTS.getOrDefault(key, -1) == index) {
      String[] paths = said.replaceAll("^\\[|]$", "").split(", ", -1);
      return counted(Stream.of(paths).map(this::name).toList());
    }
    int space = said.indexOf(' ');
    if (FACTS.contains(key) && index == 0 && space > 0) {
      return titles
          .apply(said.substring(0, space))
          .map(title -> Text.join(" · ", title, said.substring(space + 1)))
          .orElse(argument);
    }
    return argument;
  }
}

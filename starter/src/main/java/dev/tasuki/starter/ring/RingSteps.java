package dev.tasuki.starter.ring;

import com.google.common.collect.Lists;
import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.FinishOutcome;
import dev.tasuki.runbook.definition.Gate;
import dev.tasuki.runbook.definition.OnDenied;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.OnTimeout;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.definition.Until;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The steps of a run over a ring: a gate for each wave, and in it a child run for each target.
 * Targets and parameters are constants, so the digest that an approval names covers them.
 */
final class RingSteps {
  private final String runbook;
  private final boolean diagnoses;
  private final Optional<RingWatch> watch;
  private final RingUnits units;
  private final Locale language;

  /** Ids of the steps that run a child, in order, each with its target. */
  private final List<Placed> children = new ArrayList<>();

  private record Placed(String id, Target target) {}

  /** A target with its checked parameters. */
  record Child(Target target, SortedMap<String, Object> parameters) {}

  /**
   * The targets covered by one approval request.
   *
   * @param watched the number of targets monitored afterwards, including earlier parts of the same
   *     configured wave
   * @param note text shown after the target names in the request
   */
  record Wave(
      List<Child> children, int atMost, Optional<Duration> soak, int watched, String note) {}

  /**
   * For one run.
   *
   * @param diagnoses then nobody is asked, and a target that fails stops no other
   * @param watch absent where only the outcomes count
   */
  RingSteps(
      String runbook,
      boolean diagnoses,
      Optional<RingWatch> watch,
      RingUnits units,
      Locale language) {
    this.units = units;
    this.runbook = runbook;
    this.diagnoses = diagnoses;
    this.watch = watch;
    this.language = language;
  }

  List<Step> of(List<Wave> waves) {
    List<Step> steps = new ArrayList<>();
    for (int number = 1; number <= waves.size(); number++) {
      Wave wave = waves.get(number - 1);
      steps.add(wave(wave, number, waves.size()));
      List<Step> after = watchers(wave, number);
      if (!diagnoses && number < waves.size() && wave.soak().isPresent()) {
        after.add(
            new Step.Wait(
                head("soak" + number, Text.of("ring.soak", number).in(language), Optional.empty()),
                new Template(wave.soak().get().toSeconds() + "s")));
      }
      steps.addAll(together("after" + number, Text.of("ring.watch", number).in(language), after));
    }
    if (diagnoses) {
      String unread = joined(" || ", one -> "state.%s!='done'".formatted(one.id()));
      steps.add(finish("unread", FinishOutcome.FAILED, Optional.of(unread)));
    }
    steps.add(finish("outcomes", FinishOutcome.DONE, Optional.empty()));
    return steps;
  }

  private Step wave(Wave wave, int number, int all) {
    String id = "wave" + number;
    List<Step> steps = new ArrayList<>();
    for (int i = 0; i < wave.children().size(); i++) {
      Target target = wave.children().get(i).target();
      String before = childId(children.size() + i) + "Before";
      if (!diagnoses) {
        units.check(childId(children.size() + i) + "Unit", target).ifPresent(steps::add);
      }
      watchOf(target).ifPresent(it -> steps.add(it.before(before, target)));
    }
    List<List<Child>> batches = Lists.partition(wave.children(), wave.atMost());
    for (int batch = 0; batch < batches.size(); batch++) {
      int first = children.size();
      List<Step> runs = batches.get(batch).stream().map(this::run).toList();
      steps.addAll(
          together(id + "Part" + (batch + 1), Text.of("ring.together").in(language), runs));
      if (!diagnoses) {
        children.subList(first, children.size()).forEach(one -> steps.add(handedOver(one)));
      }
    }
    List<Target> targets = wave.children().stream().map(Child::target).toList();
    String names = targets.stream().map(Target::name).collect(Collectors.joining(", "));
    Target judged =
        targets.stream()
            .filter(one -> one.environment().equals(RingRunbook.PRODUCTION))
            .findFirst()
            .orElse(targets.getFirst());
    boolean unseen = watch.filter(it -> !targets.stream().allMatch(it::sees)).isPresent();
    String ask =
        Text.of(unseen ? "ring.ask-unseen" : "ring.ask", number, all, runbook, names).in(language)
            + constant(wave.note());
    return new Step.Group(
        head(id, Text.of("ring.wave", number, all).in(language), Optional.empty()),
        steps,
        diagnoses ? Cover.NONE : gated(ask, judged),
        Optional.empty(),
        OnTimeout.HOLD);
  }

  private List<Step> watchers(Wave wave, int number) {
    List<Step> steps = new ArrayList<>();
    for (Placed one : children.subList(children.size() - wave.watched(), children.size())) {
      Duration soak = wave.soak().orElse(Duration.ZERO);
      watchOf(one.target())
          .map(it -> it.after(one.id() + "After" + number, one.id() + "Before", one.target(), soak))
          .ifPresent(steps::add);
    }
    return steps;
  }

  private Optional<RingWatch> watchOf(Target target) {
    return watch.filter(it -> it.sees(target));
  }

  private static List<Step> together(String id, String title, List<Step> steps) {
    return steps.size() <= 1
        ? steps
        : List.of(
            new Step.Parallel(
                head(id, title, Optional.empty()),
                steps,
                Cover.NONE,
                Optional.empty(),
                OnTimeout.HOLD));
  }

  private static String childId(int index) {
    return "target" + (index + 1);
  }

  private Step run(Child child) {
    String id = childId(children.size());
    children.add(new Placed(id, child.target()));
    SortedMap<String, Object> with = new TreeMap<>();
    child.parameters().forEach((name, value) -> with.put(name, constant(value)));
    return new Step.Run(
        new Step.Head(
            id,
            true,
            Optional.of(new Template(child.target().name())),
            Optional.empty(),
            diagnoses ? OnFailure.CONTINUE : OnFailure.HOLD),
        new Template(runbook),
        with,
        Optional.empty(),
        true,
        cover(Optional.empty(), child.target()));
  }

  /** A child that hands over has ended well, but has not done the work. */
  private Step handedOver(Placed child) {
    String name = child.target().name();
    return new Step.Group(
        head(
            child.id() + "HandedOver",
            Text.of("ring.handed-over", name).in(language),
            Optional.of("steps.%s.outcome=='handed-over'".formatted(child.id()))),
        List.of(),
        gated(Text.of("ring.go-on", runbook, name).in(language), child.target()),
        Optional.empty(),
        OnTimeout.HOLD);
  }

  private Step finish(String id, FinishOutcome outcome, Optional<String> when) {
    String form = diagnoses ? "%s: ${state.%s}" : "%s: ${steps.%s.outcome}";
    return new Step.Finish(
        head(id, Text.of("ring." + id).in(language), when),
        outcome,
        new Template(joined(", ", one -> form.formatted(one.target().name(), one.id()))),
        Optional.empty(),
        new TreeMap<>());
  }

  private String joined(String between, Function<Placed, String> each) {
    return children.stream().map(each).collect(Collectors.joining(between));
  }

  /**
   * A denial holds the run, because unwinding would mark every earlier wave as a failed rollback.
   */
  private static Cover gated(String ask, Target judged) {
    return cover(
        Optional.of(new Gate(new Template(ask), List.of(), Optional.empty(), OnDenied.HOLD)),
        judged);
  }

  private static Cover cover(Optional<Gate> gate, Target target) {
    return new Cover(
        gate, List.of(), List.of(), Optional.of(new Template(target.name())), List.of());
  }

  private static Step.Head head(String id, String title, Optional<String> when) {
    return new Step.Head(
        id, true, Optional.of(new Template(title)), when.map(Expression::new), OnFailure.HOLD);
  }

  /** What a person typed is never evaluated. */
  private static Object constant(Object value) {
    return switch (value) {
      case String text -> text.replace("${", "$${");
      case List<?> list -> list.stream().map(RingSteps::constant).toList();
      default -> value;
    };
  }

  /** A read of the ring itself, on the target of this name. */
  static Step read(
      String id,
      String title,
      String target,
      String action,
      SortedMap<String, Object> with,
      Map<String, Expression> keep,
      Optional<Until> until) {
    return new Step.Action(
        new Step.Head(id, true, Optional.of(new Template(title)), Optional.empty(), OnFailure.HOLD),
        action,
        with,
        until,
        new TreeMap<>(keep),
        Optional.empty(),
        new Cover(
            Optional.empty(), List.of(), List.of(), Optional.of(new Template(target)), List.of()),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }
}

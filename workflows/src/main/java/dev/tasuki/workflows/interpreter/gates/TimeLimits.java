package dev.tasuki.workflows.interpreter.gates;

import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.runbook.definition.Gate;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.definition.TimeLimit;
import dev.tasuki.runs.view.parts.ApprovedTime;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.ValueText;
import dev.tasuki.workflows.interpreter.state.GateMemory;
import dev.tasuki.workflows.interpreter.state.TimedMemory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The part of an approval request that says how long its changes stay, and how they are undone. */
record TimeLimits(Run run, Approvals approvals) {
  private static final Duration LONGEST = Duration.ofDays(400);
  private static final int MOST_STEPS = 8;
  private static final int MOST_VALUES = 12;
  private static final Pattern ONE_OUTPUT =
      Pattern.compile(
          "output\\.(\\w+)|\\$\\{\\s*steps\\.(\\w+)\\.([\\w.]+)\\.orValue\\([^()]*\\)\\s*}");

  /**
   * Evaluates the time for the gate's first request. Later requests show the same.
   *
   * @throws RunbookException if it is no duration, or out of bounds
   */
  void settle(Node node) {
    Optional<TimeLimit> limit = node.gate().flatMap(Gate::limit);
    if (limit.isEmpty() || run.memory.timed().isPresent()) {
      return;
    }
    Duration length = duration(node, limit.get().length());
    Duration longest =
        limit.get().upTo().map(it -> duration(node, it)).orElse(length.multipliedBy(2));
    if (longest.compareTo(length) < 0) {
      throw new RunbookException(
          RunbookError.VALUE_OUT_OF_BOUNDS,
          Text.of("timed.beyond-bound", ValueText.of(length), ValueText.of(longest)));
    }
    run.memory.limitTime(node.path, length, longest);
  }

  private Duration duration(Node node, Template template) {
    Duration time = run.templates.duration(node, template);
    if (time.toSeconds() < 1 || time.compareTo(LONGEST) > 0) {
      throw new RunbookException(
          RunbookError.VALUE_OUT_OF_BOUNDS,
          Text.of("timed.out-of-range", DurationText.write(time)));
    }
    return Duration.ofSeconds(time.toSeconds());
  }

  private Optional<TimedMemory> of(Node node) {
    return run.memory.timed().filter(it -> it.gate().equals(node.path));
  }

  /** What the request's digest covers of the time. */
  Optional<GateMemory.Covered> covered(Node node) {
    return of(node)
        .map(it ->
            new GateMemory.Covered(
                true, "", "for " + it.length() + " " + it.longest(), new TreeMap<>()));
  }

  Optional<ApprovedTime> shown(Node node) {
    return of(node).map(it -> new ApprovedTime(it.length(), it.longest(), wayBack(node)));
  }

  /** The last change is undone first, by its steps in their own order. */
  private List<Text> wayBack(Node node) {
    List<GateMemory.Aside> undos =
        run.gate(node).contents.cleanups().stream()
            .filter(it -> it.role().equals("undo"))
            .collect(Collectors.groupingBy(this::change, LinkedHashMap::new, Collectors.toList()))
            .reversed()
            .values()
            .stream()
            .flatMap(List::stream)
            .toList();
    List<Text> lines = new ArrayList<>(undos.stream().limit(MOST_STEPS).map(this::line).toList());
    if (undos.size() > MOST_STEPS) {
      lines.add(Text.of("list.and-more", undos.size() - MOST_STEPS));
    }
    node.gate()
        .flatMap(Gate::limit)
        .flatMap(TimeLimit::unchecked)
        .ifPresent(why -> lines.add(Text.of("timed.unchecked", why)));
    return lines;
  }

  private Node change(GateMemory.Aside undo) {
    return run.tree.node(undo.at()).origin.orElseThrow();
  }

  /** The request shows the code and the variables of a script elsewhere. */
  private Text line(GateMemory.Aside undo) {
    Node node = run.tree.node(undo.at());
    Text title =
        node.step.head().title().isPresent()
            ? Text.literal(run.templates.label(node))
            : Text.of("timed.undo-of", run.templates.label(change(undo)));
    if (ScriptRules.applyTo(undo.action())) {
      return title;
    }
    SortedMap<String, Text> values = new TreeMap<>();
    undo.input()
        .forEach((name, value) ->
            collect(name, value, leaf -> Text.literal(ValueText.of(leaf)), values));
    undo.deferred()
        .forEach((name, written) ->
            collect(
                name,
                written.startsWith("output.") ? written : Json.read(written, Object.class),
                leaf -> later(undo, leaf),
                values));
    List<Text> named =
        values.entrySet().stream()
            .map(it -> Text.join("=", it.getKey(), Run.cut(it.getValue(), 120)))
            .toList();
    return Text.of(
        "timed.undo-with", title, Text.join(", ", ShortList.ofTexts(named, MOST_VALUES)));
  }

  private static void collect(
      String name, Object tree, Function<Object, Text> shown, Map<String, Text> values) {
    if (tree instanceof Map<?, ?> map && !map.isEmpty()) {
      String prefix = name.equals("params") ? "" : name + ".";
      map.forEach((key, value) ->
          collect(prefix + key, Objects.requireNonNullElse(value, "null"), shown, values));
    } else if (!tree.equals("")) {
      values.put(name, shown.apply(tree));
    }
  }

  /** A value of an input that is not known as a whole. */
  private Text later(GateMemory.Aside undo, Object written) {
    Matcher output = ONE_OUTPUT.matcher(written.toString());
    if (output.matches() && output.group(1) != null) {
      return Text.of("timed.value-of-change", output.group(1));
    }
    if (output.matches() && change(undo).step.name().equals(output.group(2))) {
      return Text.of("timed.value-of-change", output.group(3));
    }
    return approvals
        .settled(undo, written)
        .map(it -> Text.literal(ValueText.of(it)))
        .orElse(Text.of("timed.value-later"));
  }
}

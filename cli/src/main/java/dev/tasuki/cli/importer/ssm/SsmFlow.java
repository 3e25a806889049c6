package dev.tasuki.cli.importer.ssm;

import static dev.tasuki.runbook.draft.DraftStep.map;

import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftOrigin;
import dev.tasuki.runbook.draft.DraftParameters;
import dev.tasuki.runbook.draft.DraftStep;
import dev.tasuki.runbook.draft.DraftStep.Condition;
import dev.tasuki.runbook.draft.DraftText;
import dev.tasuki.runbook.draft.NotUnderstoodException;
import dev.tasuki.values.yaml.YamlWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.Pattern;

/** Follows the jumps between the steps of an Automation, and nests them as a runbook does. */
final class SsmFlow {
  private static final String BRANCH = "aws:branch";
  private static final String ASSERT = "aws:assertAwsResourceProperty";
  private static final String JUMP = "step:";
  private static final int DEEPEST = 7;

  private final Draft draft;
  private final SsmValues values;
  private final SsmActions actions;
  private final List<Object> trees;
  private final List<String> names;
  private final int end;
  private final Set<Integer> reached = new HashSet<>();

  SsmFlow(Draft draft, SsmValues values, List<Object> trees) {
    this.draft = draft;
    this.values = values;
    this.actions = new SsmActions(draft, values);
    this.trees = trees;
    this.names = trees.stream().map(tree -> new SsmFields(tree).text("name")).toList();
    this.end = trees.size();
  }

  List<DraftStep> steps() {
    return sequence(0, end, Set.of(), 0);
  }

  /** Those that only a failure or a cancellation leads to, or nothing: name → as it is written. */
  Map<String, String> leftOut() {
    Map<String, String> left = new LinkedHashMap<>();
    for (int i = 0; i < end; i++) {
      if (!reached.contains(i)) {
        left.put(names.get(i), yaml(trees.get(i)));
      }
    }
    return left;
  }

  private SsmFields step(int at) {
    return new SsmFields(trees.get(at));
  }

  private int position(String name) {
    if (!names.contains(name)) {
      throw new NotUnderstoodException("draft.file.jump", name);
    }
    return names.indexOf(name);
  }

  /** The steps that may follow; the last is the one that does if no condition says otherwise. */
  private List<Integer> ways(int at) {
    SsmFields step = step(at);
    String next = step.text("nextStep");
    int plain =
        step.text("isEnd").equalsIgnoreCase("true")
            ? end
            : next.isEmpty() ? at + 1 : position(next);
    if (step.text("action").equals(BRANCH)) {
      SsmFields inputs = step.fields("inputs");
      List<Integer> ways = new ArrayList<>();
      inputs
          .list("Choices")
          .forEach(one -> ways.add(position(new SsmFields(one).text("NextStep"))));
      ways.add(inputs.text("Default").isEmpty() ? plain : position(inputs.text("Default")));
      return ways;
    }
    String failure = step.text("onFailure");
    return step.text("action").equals(ASSERT) && failure.startsWith(JUMP)
        ? List.of(plain, position(failure.substring(JUMP.length())))
        : List.of(plain);
  }

  /** The nearest step that every way from this one passes. */
  private int join(int from) {
    for (int candidate : reachable(from, -1)) {
      if (candidate != from && !reachable(from, candidate).contains(end)) {
        return candidate;
      }
    }
    return end;
  }

  /** Nearest first. */
  private Set<Integer> reachable(int from, int avoided) {
    Set<Integer> found = new LinkedHashSet<>();
    Deque<Integer> open = new ArrayDeque<>(List.of(from));
    while (!open.isEmpty()) {
      int at = open.removeFirst();
      if (at != avoided && found.add(at) && at != end) {
        open.addAll(ways(at));
      }
    }
    return found;
  }

  private List<DraftStep> sequence(int from, int stop, Set<Integer> before, int depth) {
    List<DraftStep> steps = new ArrayList<>();
    Set<Integer> passed = new HashSet<>(before);
    int at = from;
    while (at != stop && at != end && !draft.overfull()) {
      if (!passed.add(at) || depth > DEEPEST) {
        // A runbook cannot jump, and what follows in it must not run as if it had.
        String text = draft.text("draft.finish.jump", names.get(at));
        steps.add(
            new DraftStep()
                .set("finish", map("outcome", "handed-over", "message", text))
                .decide(draft.text("draft.todo.jump", names.get(at))));
        break;
      }
      reached.add(at);
      List<Integer> ways = ways(at);
      if (ways.size() == 1) {
        steps.addAll(step(at).text("action").equals(BRANCH) ? List.of() : single(at));
        at = ways.getFirst();
      } else {
        int join = join(at);
        steps.addAll(choice(at, ways, way -> sequence(way, join, passed, depth + 1)));
        at = join;
      }
    }
    return steps;
  }

  private static String yaml(Object tree) {
    return YamlWriter.write(tree).replaceFirst("^---\\s*", "").strip();
  }

  private DraftOrigin origin(int at) {
    SsmFields step = step(at);
    String written =
        yaml(map("action", step.text("action"), "inputs", step.find("inputs").orElse("")));
    String description =
        step.text("description").replaceFirst("(?s)^[#\\s]*(.*?)(\\n|\\.\\s|。|$).*", "$1");
    return new DraftOrigin(
        draft.nextOrigin(),
        draft.text("draft.place.step", names.get(at)),
        description.isBlank() ? names.get(at) : description,
        written,
        values.filled(written));
  }

  private List<DraftStep> single(int at) {
    SsmFields step = step(at);
    DraftOrigin origin = origin(at);
    List<DraftStep> steps = new ArrayList<>();
    try {
      draft.requireAccepted(origin);
      if (step.text("action").matches("aws:(approve|pause)")) {
        return List.of(question(step, origin));
      }
      steps.addAll(actions.steps(step));
      if (step.text("action").equals(ASSERT)) {
        steps.add(
            new DraftStep()
                .set("assert", new Condition(holds(steps.getFirst())))
                .set("message", draft.text("draft.assert.property", names.get(at))));
      }
      steps = new ArrayList<>(draft.actions(origin, steps));
    } catch (NotUnderstoodException why) {
      steps = new ArrayList<>(byHand(at, origin, why));
    }
    for (String key : List.of("onFailure", "onCancel")) {
      if (!step.text(key).matches("(?i)|abort")) {
        steps.getFirst().decide(draft.text("draft.todo.failure", key + ": " + step.text(key)));
      }
    }
    return List.copyOf(steps);
  }

  private static String holds(DraftStep read) {
    return "steps." + read.id() + "." + SsmActions.HOLDS;
  }

  private DraftStep question(SsmFields step, DraftOrigin origin) {
    String message = DraftText.line(step.fields("inputs").text("Message"), 500);
    String text =
        draft.text("draft.ask.goOn", message.isEmpty() ? origin.title() : values.filled(message));
    DraftStep ask = draft.ask(step.text("name"), text, map("goOn", map("type", "bool")));
    DraftStep agreed =
        new DraftStep()
            .set("assert", new Condition("steps." + ask.id() + ".goOn"))
            .set("message", draft.text("draft.assert.declined"));
    DraftStep group = new DraftStep().set("steps", List.of(ask, agreed));
    draft.actions(origin, List.of(group));
    return step.text("action").equals("aws:approve")
        ? group.decide(draft.text("draft.todo.approvers"))
        : group;
  }

  /** Turns the step into a manual task. The responder enters any outputs that later steps read. */
  private List<DraftStep> byHand(int at, DraftOrigin origin, NotUnderstoodException why) {
    String name = names.get(at);
    Map<String, String> outputs = new LinkedHashMap<>();
    Map<String, Object> fields = new LinkedHashMap<>();
    Pattern.compile("\\{\\{\\s*" + Pattern.quote(name) + "\\.([\\w.]+)\\s*}}")
        .matcher(trees.toString())
        .results()
        .map(one -> one.group(1))
        .distinct()
        .forEach(output -> {
          String field = DraftParameters.free(output, "value", fields.keySet());
          outputs.put(output, field);
          fields.put(field, draft.text("draft.field.value", output));
        });
    boolean reads = step(at).text("action").endsWith("AwsResourceProperty");
    List<DraftStep> tasks = draft.byHand(origin, draft.reason(why), !reads, fields);
    values.forget(name);
    outputs.forEach(
        (output, field) -> values.define(name + "." + output, Draft.field(tasks.getLast(), field)));
    return tasks;
  }

  private List<DraftStep> choice(int at, List<Integer> ways, IntFunction<List<DraftStep>> follow) {
    SsmFields step = step(at);
    DraftOrigin origin = origin(at);
    List<DraftStep> steps = new ArrayList<>();
    List<String> conditions = new ArrayList<>();
    DraftStep choose = new DraftStep();
    try {
      draft.requireAccepted(origin);
      if (step.text("action").equals(ASSERT)) {
        steps.addAll(actions.steps(step));
        conditions.add(holds(steps.getFirst()));
      } else {
        step.fields("inputs")
            .list("Choices")
            .forEach(one -> conditions.add(values.condition(new SsmFields(one))));
      }
      steps.add(choose);
      steps = draft.actions(origin, steps);
    } catch (NotUnderstoodException why) {
      List<String> choices = ways.stream().map(this::name).distinct().toList();
      String rule = DraftText.shown(origin.written(), 800);
      DraftStep ask =
          draft
              .ask(
                  names.get(at),
                  draft.text("draft.ask.branch", rule),
                  map("next", map("type", "string", "choices", choices)))
              .comment(origin.place())
              .decide(draft.text("draft.todo.branch", draft.reason(why)));
      conditions.clear();
      ways.subList(0, ways.size() - 1)
          .forEach(way ->
              conditions.add("steps." + ask.id() + ".next == " + DraftText.expression(name(way))));
      choose = new DraftStep();
      steps = List.of(ask, choose);
    }
    List<Object> cases = new ArrayList<>();
    for (int i = 0; i < conditions.size(); i++) {
      List<DraftStep> inside = follow.apply(ways.get(i));
      cases.add(
          map(
              "when",
              new Condition(conditions.get(i)),
              "steps",
              inside.isEmpty() ? nothing() : inside));
    }
    choose.set("choose", cases).set("otherwise", follow.apply(ways.getLast()));
    return steps;
  }

  /** A case needs a step. */
  private static List<DraftStep> nothing() {
    return List.of(new DraftStep().set("wait", "1s"));
  }

  private String name(int at) {
    return at == end ? "-" : names.get(at);
  }
}

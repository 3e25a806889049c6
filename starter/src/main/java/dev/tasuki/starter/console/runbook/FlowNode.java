package dev.tasuki.starter.console.runbook;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.runbook.plan.ExclusiveSteps;
import dev.tasuki.runbook.plan.KnownText;
import dev.tasuki.runbook.plan.PlannedStep;
import dev.tasuki.runbook.plan.PlannedStep.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A box in the picture of a runbook. Reads that follow each other are one box.
 *
 * @param shape {@code read}, {@code wait}, {@code change}, {@code ask}, {@code run}, {@code end};
 *     or with boxes inside {@code gate}, {@code loop}, {@code group}, {@code finally}, {@code fork}
 *     with its {@code branch} boxes, and {@code cases}, of whose boxes at most one runs
 * @param word the risk of a change, the outcome of an end; otherwise empty
 * @param when the expression without which it is skipped; otherwise empty
 * @param next the runbook that an end hands over to; otherwise empty
 */
public record FlowNode(
    String shape, String label, String word, String when, String next, List<FlowNode> inside) {
  private static final int LONGEST = 160;

  static List<FlowNode> of(List<PlannedStep> steps) {
    List<FlowNode> nodes = new ArrayList<>();
    for (List<List<PlannedStep>> group :
        ExclusiveSteps.grouped(trees(steps).stream().filter(FlowNode::isDrawn).toList())) {
      for (FlowNode node : alternatives(group)) {
        if (!(node.isRead() && !nodes.isEmpty() && nodes.getLast().isRead())) {
          nodes.add(node);
        }
      }
    }
    return nodes;
  }

  private static boolean isDrawn(List<PlannedStep> tree) {
    return !List.of(Kind.SET, Kind.ASSERT).contains(tree.getFirst().kind());
  }

  /** Stacks alternatives vertically, because nested alternatives would not fit side by side. */
  private static List<FlowNode> alternatives(List<List<PlannedStep>> group) {
    List<FlowNode> all = group.stream().flatMap(tree -> gated(tree).stream()).toList();
    List<FlowNode> cases = all.stream().filter(node -> !node.isRead()).toList();
    return group.size() < 2 || cases.size() != group.size()
        ? all
        : List.of(new FlowNode("cases", "", "", "", "", cases));
  }

  private FlowNode always() {
    return new FlowNode(shape, label, word, "", next, inside);
  }

  private static List<FlowNode> gated(List<PlannedStep> tree) {
    PlannedStep step = tree.getFirst();
    List<FlowNode> nodes = nodes(step, tree.subList(1, tree.size()));
    return step.gate()
        .map(ask ->
            List.of(
                node(
                    "gate",
                    ask,
                    "",
                    step,
                    nodes.stream()
                        .map(node ->
                            node.when().equals(step.when().orElse("")) ? node.always() : node)
                        .toList())))
        .orElse(nodes);
  }

  private static List<FlowNode> nodes(PlannedStep step, List<PlannedStep> below) {
    String name = step.title();
    return switch (step.kind()) {
      case ACTION -> Stream.concat(Stream.of(action(step, name)), of(below).stream()).toList();
      case RUN ->
          List.of(
              node(
                  "run",
                  step.title().isEmpty() ? step.words().getFirst() : name,
                  "",
                  step,
                  List.of()));
      case ASK ->
          List.of(
              node(
                  "ask", step.title().isEmpty() ? step.words().get(1) : name, "", step, List.of()));
      case FINISH ->
          List.of(
              new FlowNode(
                  "end",
                  cut(step.title().isEmpty() ? step.words().get(1) : name),
                  step.words().getFirst(),
                  step.when().orElse(""),
                  step.words().size() > 2 ? step.words().get(2) : "",
                  List.of()));
      case WAIT ->
          List.of(
              node(
                  "wait",
                  step.title().isEmpty() ? step.words().getFirst() : name,
                  "",
                  step,
                  List.of()));
      case CHOOSE, PARALLEL -> fork(step, below);
      case LOOP -> framed("loop", step.title(), step, of(below));
      case FINALLY -> framed("finally", "", step, of(below));
      case PHASE, GROUP, BLOCK, CASE, OTHERWISE ->
          step.when().isPresent() && step.gate().isEmpty()
              ? framed("group", step.title(), step, of(below))
              : of(below);
      case SET, ASSERT, FIELD, CHECK, UNDO -> List.of();
    };
  }

  private static FlowNode action(PlannedStep step, String title) {
    String name =
        title.isEmpty()
            ? step.calls()
                .map(call -> step.words().getFirst() + " " + call)
                .orElseGet(() -> withId(step.words().getFirst(), step))
            : title;
    String risk = step.risk().orElse(Risk.READ.word());
    if (Risk.ofWord(risk).changes()) {
      return node("change", name, risk, step, List.of());
    }
    return step.words().size() > 2
        ? node("wait", name, "", step, List.of())
        : new FlowNode("read", "", "", "", "", List.of());
  }

  /** All scripts have the same action, so only their ids tell them apart. */
  private static String withId(String action, PlannedStep step) {
    return action.startsWith("script.") ? action + " (" + step.step() + ")" : action;
  }

  private static List<FlowNode> fork(PlannedStep step, List<PlannedStep> below) {
    List<FlowNode> branches = new ArrayList<>();
    List<FlowNode> after = new ArrayList<>();
    for (List<PlannedStep> tree : trees(below)) {
      PlannedStep head = tree.getFirst();
      if (head.kind() == Kind.FINALLY) {
        after.addAll(of(tree));
      } else {
        String word =
            step.kind() == Kind.PARALLEL
                ? "parallel"
                : head.kind() == Kind.CASE ? "case" : "otherwise";
        branches.add(
            new FlowNode(
                "branch",
                head.kind() == Kind.CASE ? cut(head.title()) : "",
                word,
                head.kind() == Kind.CASE ? head.words().getFirst() : "",
                "",
                of(tree)));
      }
    }
    List<FlowNode> all = branches.stream().flatMap(branch -> branch.inside().stream()).toList();
    List<FlowNode> fork =
        all.stream().allMatch(FlowNode::isRead)
            ? all
            : List.of(node("fork", step.title(), "", step, branches));
    return Stream.concat(fork.stream(), after.stream()).toList();
  }

  private static List<FlowNode> framed(
      String shape, String label, PlannedStep step, List<FlowNode> inside) {
    return inside.stream().allMatch(FlowNode::isRead)
        ? inside
        : List.of(node(shape, label, "", step, inside));
  }

  private static FlowNode node(
      String shape, String label, String word, PlannedStep step, List<FlowNode> inside) {
    return new FlowNode(shape, cut(label), word, step.when().orElse(""), "", inside);
  }

  /** The whole sentences that fit, and at least the first. */
  private static String cut(String label) {
    return KnownText.firstSentences(label, LONGEST);
  }

  /** Each step of the outermost level, followed by those inside it. */
  private static List<List<PlannedStep>> trees(List<PlannedStep> steps) {
    List<List<PlannedStep>> trees = new ArrayList<>();
    for (PlannedStep step : steps) {
      if (step.depth() <= steps.getFirst().depth()) {
        trees.add(new ArrayList<>());
      }
      trees.getLast().add(step);
    }
    return trees;
  }

  private boolean isRead() {
    return shape.equals("read");
  }
}

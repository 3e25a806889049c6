package dev.tasuki.runbook.library;

import dev.tasuki.runbook.plan.ExclusiveSteps;
import dev.tasuki.runbook.plan.KnownText;
import dev.tasuki.runbook.plan.PlannedStep;
import dev.tasuki.runbook.plan.PlannedStep.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The way of a runbook in Mermaid: choices, approval requests, changes, waits and ends. Reads are
 * left out.
 */
final class RunbookDiagram {
  private final StringBuilder text = new StringBuilder("flowchart TD\n");
  private final PageLanguage language;
  private final List<String> conditions = new ArrayList<>();
  private int nodes;

  /** An arrow that has no end yet. */
  private record Arrow(String from, String label) {}

  private RunbookDiagram(PageLanguage language) {
    this.language = language;
  }

  static String of(List<PlannedStep> steps, PageLanguage language) {
    RunbookDiagram diagram = new RunbookDiagram(language);
    List<Arrow> open =
        diagram.draw(
            steps, diagram.node("([%s])", language.say("Read the state", "状態を確認"), List.of()));
    if (!open.isEmpty()) {
      diagram.node("([%s])", language.say("done", "完了"), open);
    }
    return "```mermaid\n" + diagram.text + "```\n" + diagram.expressions();
  }

  /** The numbered conditions, folded away until the reader asks for them. */
  private String expressions() {
    if (conditions.isEmpty()) {
      return "";
    }
    StringBuilder list = new StringBuilder();
    for (int i = 0; i < conditions.size(); i++) {
      list.append("%d. `%s`\n".formatted(i + 1, conditions.get(i).replaceAll("\\s+", " ")));
    }
    return "\n<details><summary>%s</summary>\n\n%s\n</details>\n"
        .formatted(language.say("Conditions", "条件式"), list);
  }

  /** An arrow's label. It carries the title of a step that has no box of its own. */
  private String condition(String expression, PlannedStep step) {
    if (!conditions.contains(expression)) {
      conditions.add(expression);
    }
    String number = language.say("condition ", "条件 ") + (conditions.indexOf(expression) + 1);
    boolean boxed = drawn(step) || step.kind() == Kind.CHOOSE;
    return boxed || step.title().isEmpty() ? number : number + ": " + step.title();
  }

  /** Each step of the outermost level, followed by those inside it. */
  static List<List<PlannedStep>> trees(List<PlannedStep> steps) {
    List<List<PlannedStep>> trees = new ArrayList<>();
    for (PlannedStep step : steps) {
      if (step.depth() <= steps.getFirst().depth()) {
        trees.add(new ArrayList<>());
      }
      trees.getLast().add(step);
    }
    return trees;
  }

  static List<PlannedStep> inside(List<PlannedStep> tree) {
    return tree.subList(1, tree.size());
  }

  private List<Arrow> draw(List<PlannedStep> steps, List<Arrow> from) {
    List<Arrow> open = from;
    List<List<PlannedStep>> shown =
        trees(steps).stream()
            .filter(tree ->
                tree.getFirst().kind() != Kind.UNDO
                    && tree.stream().anyMatch(RunbookDiagram::drawn))
            .toList();
    for (List<List<PlannedStep>> alternatives : ExclusiveSteps.grouped(shown)) {
      List<Arrow> after = new ArrayList<>();
      for (List<PlannedStep> tree : alternatives) {
        after.addAll(tree(tree, open));
      }
      if (alternatives.getFirst().getFirst().when().isEmpty()) {
        open = after;
      } else if (!after.isEmpty()) {
        // The ways through the steps meet the way around them.
        open = node("((%s))", " ", Stream.concat(after.stream(), open.stream()).toList());
      }
    }
    return open;
  }

  private static boolean drawn(PlannedStep step) {
    return step.gate().isPresent()
        || RunbookPage.changes(step)
        || List.of(Kind.ASK, Kind.FINISH, Kind.RUN).contains(step.kind())
        || (step.kind() == Kind.ACTION && step.words().size() > 2);
  }

  private List<Arrow> tree(List<PlannedStep> tree, List<Arrow> from) {
    PlannedStep step = tree.getFirst();
    String name = RunbookPage.name(step);
    List<Arrow> open =
        step.when().isPresent() ? labelled(from, condition(step.when().get(), step)) : from;
    if (step.gate().isPresent()) {
      open = labelled(node("{{%s}}", step.gate().get(), open), language.say("approved", "承認"));
    }
    return switch (step.kind()) {
      case RUN ->
          draw(
              inside(tree),
              node(
                  "(%s)",
                  step.title().isEmpty()
                      ? language.say("Run the runbook %s", "ランブック %s を実行").formatted(name)
                      : name,
                  open));
      case ACTION ->
          draw(inside(tree), node(RunbookPage.changes(step) ? "[%s]" : "(%s)", name, open));
      case ASK -> node("{{%s}}", step.title().isEmpty() ? step.words().get(1) : name, open);
      case FINISH -> {
        node(
            "([%s])",
            step.words().get(0)
                + (step.words().size() > 2 ? " → " + step.words().get(2) : "")
                + ": "
                + (step.title().isEmpty() ? step.words().get(1) : name),
            open);
        yield List.of();
      }
      case CHOOSE ->
          choice(
              tree,
              node(
                  "{%s}",
                  step.title().isEmpty() ? language.say("Which case?", "どの場合か") : name, open));
      case LOOP ->
          draw(
              inside(tree),
              labelled(
                  open,
                  language.say("for each ‹%s›", "‹%s› ごと").formatted(step.words().getFirst())));
      case FINALLY ->
          draw(inside(tree), labelled(open, language.say("also after a failure", "失敗した場合も実行")));
      default -> draw(inside(tree), open);
    };
  }

  private List<Arrow> choice(List<PlannedStep> tree, List<Arrow> fork) {
    List<Arrow> open = new ArrayList<>();
    List<PlannedStep> otherwise = List.of();
    List<PlannedStep> lastly = List.of();
    for (List<PlannedStep> branch : trees(inside(tree))) {
      PlannedStep head = branch.getFirst();
      switch (head.kind()) {
        case CASE ->
            open.addAll(
                draw(inside(branch), labelled(fork, condition(head.words().getFirst(), head))));
        case OTHERWISE -> otherwise = inside(branch);
        default -> lastly = branch;
      }
    }
    open.addAll(draw(otherwise, labelled(fork, language.say("otherwise", "それ以外"))));
    return draw(lastly, open);
  }

  private List<Arrow> labelled(List<Arrow> arrows, String label) {
    return arrows.stream()
        .map(one ->
            new Arrow(
                one.from(),
                one.label().isEmpty() || one.label().endsWith(label)
                    ? label
                    : one.label() + language.say("; ", "、") + label))
        .toList();
  }

  private List<Arrow> node(String shape, String words, List<Arrow> from) {
    String id = "n" + nodes++;
    text.append("  ").append(id).append(shape.replace("%s", quoted(words, 90))).append('\n');
    for (Arrow arrow : from) {
      String label = arrow.label().isEmpty() ? "" : "|" + quoted(arrow.label(), 130) + "|";
      text.append("  %s -->%s %s\n".formatted(arrow.from(), label, id));
    }
    return List.of(new Arrow(id, ""));
  }

  private String quoted(String words, int longest) {
    String line =
        KnownText.firstSentences(
            words.replaceAll("\\s+", " "),
            language == PageLanguage.JAPANESE ? longest * 2 / 3 : longest);
    return '"'
        + line.replaceAll("[\"`]", "'")
            .replace("<", "#lt;")
            .replace(">", "#gt;")
            .replace("|", "#124;")
        + '"';
  }
}

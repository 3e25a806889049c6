package dev.tasuki.runbook.plan;

import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.expression.ExpressionTree;
import dev.tasuki.runbook.expression.ExpressionTree.Call;
import dev.tasuki.runbook.expression.ExpressionTree.Constant;
import dev.tasuki.runbook.expression.ExpressionTree.Field;
import dev.tasuki.runbook.expression.ExpressionTree.Items;
import dev.tasuki.values.message.Messages;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Says a condition in words, such as {@code if there are no causes}. */
final class ConditionWords {
  /** Functions that leave a value what its name says. */
  private static final Pattern PLAIN =
      Pattern.compile(
          "size|orValue|value|string|int|double|duration|timestamp|quantity|_\\[\\??_]|_[-+*/%]_");

  private final ValueSources sources;
  private final ValueWords values;
  private final Terms terms;
  private final Messages messages;
  private final boolean inBlock;

  /**
   * For the conditions of one runbook or block.
   *
   * @param inBlock whether {@code params} are those of a block, which users do not fill in
   */
  ConditionWords(ValueSources sources, boolean inBlock, Locale language) {
    this.sources = sources;
    this.values = new ValueWords(sources, language);
    this.terms = new Terms(language);
    this.messages = Messages.of(ConditionWords.class, language);
    this.inBlock = inBlock;
  }

  String of(Expression condition) {
    String clause =
        ExpressionTree.written(condition.text())
            .map(tree -> clause(tree, true, ""))
            .orElseGet(() -> say("fits", true, messages.text("value.any")));
    return Terms.spaced(messages.text("when", clause));
  }

  /** When the last branch of a choice is taken. */
  String otherwise() {
    return messages.text("when", messages.text("when.no-other"));
  }

  /**
   * A part of a condition.
   *
   * @param holds false for its negation
   * @param around the word that joins it with its neighbours; empty if it has none
   */
  private String clause(ExpressionTree tree, boolean holds, String around) {
    if (tree instanceof Field field && field.reading() == ExpressionTree.Reading.ASKED) {
      return say("present", holds, operand(tree));
    }
    if (!(tree instanceof Call call)) {
      return isPlain(tree) ? flag(tree, holds) : say("fits", holds, values.noun(tree));
    }
    if (call.arguments().isEmpty()) {
      return say("fits", holds, values.noun(tree));
    }
    ExpressionTree left = call.arguments().getFirst();
    ExpressionTree right = call.arguments().getLast();
    boolean logical = List.of("!_", "_&&_", "_||_").contains(call.function());
    if (!logical && !(isSize(left) && is(right, 0L)) && !(isPlain(left) && isPlain(right))) {
      return say("fits", holds, values.noun(tree));
    }
    return switch (call.function()) {
      case "!_" -> clause(left, !holds, around);
      case "_&&_" -> joined(left, right, holds, holds ? "and" : "or", around);
      case "_||_" -> joined(left, right, holds, holds ? "or" : "and", around);
      case "_==_" -> equal(left, right, holds);
      case "_!=_" -> equal(left, right, !holds);
      case "_>_" -> more(left, right, holds);
      case "_<=_" -> more(left, right, !holds);
      case "_<_" -> say("less", holds, operand(left), operand(right));
      case "_>=_" -> say("less", !holds, operand(left), operand(right));
      case "@in" ->
          right instanceof Items
              ? say("one-of", holds, operand(left), operand(right))
              : say("contains", holds, operand(right), operand(left));
      case "startsWith" -> say("begins", holds, operand(left), operand(right));
      case "endsWith" -> say("ends", holds, operand(left), operand(right));
      case "contains" -> say("contains", holds, operand(left), operand(right));
      case "hasValue" -> say("present", holds, operand(left));
      case "orValue", "value" -> clause(left, holds, around);
      default -> say("fits", holds, values.noun(tree));
    };
  }

  private static boolean isPlain(ExpressionTree tree) {
    return !tree.any(
        part ->
            part instanceof ExpressionTree.Loop
                || (part instanceof Call call && !PLAIN.matcher(call.function()).matches()));
  }

  /** A value that is true or false. */
  private String flag(ExpressionTree tree, boolean holds) {
    List<String> path = ValueWords.path(tree);
    if (path.isEmpty() || isParameter(tree)) {
      return say("set", holds, operand(tree));
    }
    String name = terms.flag(path.getLast());
    Optional<String> step =
        path.size() > 2 && path.getFirst().equals("steps")
            ? sources.title(path.get(1))
            : Optional.empty();
    return step.isPresent() ? say("reports", holds, name, step.get()) : say("holds", holds, name);
  }

  private boolean isParameter(ExpressionTree tree) {
    return !inBlock && tree.path().filter(path -> path.matches("params\\.\\??\\w+")).isPresent();
  }

  private String joined(
      ExpressionTree left, ExpressionTree right, boolean holds, String word, String around) {
    String both =
        messages.text("when." + word, clause(left, holds, word), clause(right, holds, word));
    return around.isEmpty() || around.equals(word) ? both : messages.text("when.group", both);
  }

  private String equal(ExpressionTree left, ExpressionTree right, boolean holds) {
    if (left.path().equals(Optional.of("run.mode")) && is(right, "diagnose")) {
      return say("diagnosing", holds);
    }
    if (is(right, "")) {
      return say("present", !holds, operand(left));
    }
    return isSize(left) && is(right, 0L)
        ? some(left, !holds)
        : say("is", holds, operand(left), operand(right));
  }

  private String more(ExpressionTree left, ExpressionTree right, boolean holds) {
    return isSize(left) && is(right, 0L)
        ? some(left, holds)
        : say("more", holds, operand(left), operand(right));
  }

  /** A filtered list is not the list that its name stands for. */
  private String some(ExpressionTree size, boolean holds) {
    ExpressionTree list = size.inside().getFirst();
    String noun = values.noun(list);
    if (!isPlain(list)) {
      return say("fitting", holds, noun);
    }
    if (isParameter(list)) {
      return say("present", holds, operand(list));
    }
    return say(noun.endsWith("s") ? "some" : "present", holds, noun);
  }

  private String operand(ExpressionTree tree) {
    return switch (tree) {
      case Constant constant ->
          constant.value() instanceof String text
              ? messages.text("when.quoted", text)
              : constant.value().toString();
      case Items items ->
          items.items().stream()
              .map(this::operand)
              .reduce((some, next) -> messages.text("when.list", some, next))
              .orElse("[]");
      case Call call when call.function().equals("duration") ->
          operand(call.arguments().getFirst());
      case Call call when call.function().matches("_[-+*/%]_") ->
          operand(call.arguments().getFirst())
              + " "
              + call.function().charAt(1)
              + " "
              + operand(call.arguments().getLast());
      default ->
          isParameter(tree)
              ? messages.text("value.parameter", ValueWords.path(tree).getLast())
              : values.noun(tree);
    };
  }

  private static boolean isSize(ExpressionTree tree) {
    return tree instanceof Call call && call.function().equals("size");
  }

  private static boolean is(ExpressionTree tree, Object value) {
    return tree instanceof Constant constant && constant.value().equals(value);
  }

  private String say(String key, boolean holds, Object... operands) {
    return messages.text("when." + key + (holds ? "" : ".not"), operands);
  }
}

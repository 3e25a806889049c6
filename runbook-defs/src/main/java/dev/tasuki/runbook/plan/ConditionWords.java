package dev.tasuki.runbook.plan;

import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.expression.ExpressionTree;
import dev.tasuki.runbook.expression.ExpressionTree.Call;
import dev.tasuki.runbook.expression.ExpressionTree.Constant;
import dev.tasuki.runbook.expression.ExpressionTree.Field;
import dev.tasuki.runbook.expression.ExpressionTree.Items;
import dev.tasuki.values.message.Text;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Says a condition in words, such as {@code if there are no causes}. */
final class ConditionWords {
  /** Functions whose result can still be described by the name of their argument. */
  private static final Pattern PLAIN =
      Pattern.compile(
          "size|orValue|value|string|int|double|duration|timestamp|quantity|_\\[\\??_]|_[-+*/%]_");

  /** A pattern that only lists words. */
  private static final Pattern WORDS = Pattern.compile("(?:\\(\\?i\\))?(\\w[\\w ?|]*)");

  private static final Pattern KIND = Pattern.compile("([A-Z][A-Za-z]+)/");

  private final ValueSources sources;
  private final ConditionPhrases phrases;
  private final ValueWords values;
  private final Terms terms;
  private final Locale language;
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
    this.language = language;
    this.inBlock = inBlock;
    this.phrases = new ConditionPhrases(sources, language, this::operand);
  }

  String of(Expression condition) {
    String clause =
        ExpressionTree.written(condition.text())
            .map(tree -> clause(tree, true, ""))
            .orElseGet(() -> say("fits", true, Text.of("planned.words.value.any").in(language)));
    return Terms.spaced(Text.of("planned.words.when", clause).in(language));
  }

  /** When the last branch of a choice is taken. */
  String otherwise() {
    return Text.of("planned.words.when", Text.of("planned.words.when.no-other").in(language))
        .in(language);
  }

  /**
   * A part of a condition.
   *
   * @param holds false for its negation
   * @param around the word that joins it with its neighbours; empty if it has none
   */
  private String clause(ExpressionTree tree, boolean holds, String around) {
    return phrases.of(tree, holds).orElseGet(() -> byNames(tree, holds, around));
  }

  private String byNames(ExpressionTree tree, boolean holds, String around) {
    if (tree instanceof Field field && field.reading() == ExpressionTree.Reading.ASKED) {
      return present(tree, holds);
    }
    Optional<Items> sought = sought(tree);
    if (sought.isPresent()) {
      return say("one-among", holds, subject(tree), operand(sought.get()));
    }
    if (!(tree instanceof Call call)) {
      return isPlain(tree) ? flag(tree, holds) : fits(tree, holds);
    }
    if (call.arguments().isEmpty()) {
      return fits(tree, holds);
    }
    ExpressionTree left = call.arguments().getFirst();
    ExpressionTree right = call.arguments().getLast();
    boolean logical = List.of("!_", "_&&_", "_||_", "_?_:_").contains(call.function());
    if (!logical && !countsNone(left, right) && !(isPlain(left) && isPlain(right))) {
      return fits(tree, holds);
    }
    return switch (call.function()) {
      case "!_" -> clause(left, !holds, around);
      case "_&&_" -> joined(left, right, holds, holds ? "and" : "or", around);
      case "_||_" -> joined(left, right, holds, holds ? "or" : "and", around);
      case "_?_:_" -> either(left, call.arguments().get(1), right, holds, around);
      case "_==_" -> equal(left, right, holds);
      case "_!=_" -> equal(left, right, !holds);
      case "_>_" -> more(left, right, holds);
      case "_<=_" -> more(left, right, !holds);
      case "_<_" -> say("less", holds, subject(left), subject(right));
      case "_>=_" -> say("less", !holds, subject(left), subject(right));
      case "@in" -> among(left, right, holds);
      case "startsWith" -> begins(left, right, holds);
      case "endsWith" -> say("ends", holds, subject(left), subject(right));
      case "contains" -> say("contains", holds, subject(left), subject(right));
      case "matches" -> matches(left, right, holds);
      case "hasValue" -> present(left, holds);
      case "orValue", "value" -> clause(left, holds, around);
      default -> fits(tree, holds);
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
    return path.size() > 2 && path.getFirst().equals("steps")
        ? say("reports", holds, name, values.step(path.get(1), sources))
        : say("holds", holds, name);
  }

  private boolean isParameter(ExpressionTree tree) {
    return !inBlock && tree.path().filter(path -> path.matches("params\\.\\??\\w+")).isPresent();
  }

  private String joined(
      ExpressionTree left, ExpressionTree right, boolean holds, String word, String around) {
    return grouped(pair(word, clause(left, holds, word), clause(right, holds, word)), word, around);
  }

  private String either(
      ExpressionTree test,
      ExpressionTree then,
      ExpressionTree otherwise,
      boolean holds,
      String around) {
    String one = pair("and", clause(test, true, "and"), clause(then, holds, "and"));
    String other = pair("and", clause(test, false, "and"), clause(otherwise, holds, "and"));
    return grouped(
        pair("or", grouped(one, "and", "or"), grouped(other, "and", "or")), "or", around);
  }

  private String pair(String word, String first, String second) {
    return Text.of(
            "planned.words.when." + word,
            word.equals("and") ? terms.continued(first) : first,
            second)
        .in(language);
  }

  private String grouped(String both, String word, String around) {
    return around.isEmpty() || around.equals(word)
        ? both
        : Text.of("planned.words.when.group", both).in(language);
  }

  private String equal(ExpressionTree left, ExpressionTree right, boolean holds) {
    if (is(right, "")) {
      return present(left, !holds);
    }
    if (isState(left) && (is(right, "done") || is(right, "denied") || is(right, "not-run"))) {
      return say("step-" + written((Constant) right), holds, step(left));
    }
    if (countsNone(left, right)) {
      return some(left, !holds);
    }
    return subject(left).equals(subject(right))
        ? say("same", holds, values.noun(left))
        : say("is", holds, subject(left), subject(right));
  }

  private String among(ExpressionTree value, ExpressionTree list, boolean holds) {
    if (!(list instanceof Items items)) {
      return say("among", holds, subject(list), subject(value));
    }
    if (isState(value)
        && items.items().stream().allMatch(item -> is(item, "skipped") || is(item, "not-run"))) {
      return say("step-not-run", holds, step(value));
    }
    return say("one-of", holds, subject(value), operand(items));
  }

  /** A name that begins with {@code Deployment/} is that of a Deployment. */
  private String begins(ExpressionTree name, ExpressionTree prefix, boolean holds) {
    Matcher kind = KIND.matcher(prefix instanceof Constant constant ? written(constant) : "");
    if (!kind.matches()) {
      return say("begins", holds, subject(name), subject(prefix));
    }
    return say(
        "kind", holds, subject(name), kind.group(1), kind.group(1).matches("[AEIOU].*") ? 1 : 0);
  }

  private String matches(ExpressionTree text, ExpressionTree pattern, boolean holds) {
    Matcher words = WORDS.matcher(pattern instanceof Constant constant ? written(constant) : "");
    if (!words.matches()) {
      return fits(text, holds);
    }
    List<String> sought =
        Stream.of(words.group(1).replace("?", "").split("\\|", -1))
            .map(word -> Text.of("planned.words.when.quoted", word).in(language))
            .toList();
    return say(
        sought.size() == 1 ? "contains" : "contains-one", holds, subject(text), listed(sought));
  }

  /** The values that {@code list.exists(item, item in [...])} looks for. */
  private static Optional<Items> sought(ExpressionTree tree) {
    if (tree instanceof ExpressionTree.Loop loop
        && is(loop.begins(), false)
        && isPlain(loop.over())
        && loop.step().inside().getLast() instanceof Call test
        && test.function().equals("@in")
        && test.arguments().getFirst().path().equals(Optional.of(loop.item()))
        && test.arguments().getLast() instanceof Items items) {
      return Optional.of(items);
    }
    return Optional.empty();
  }

  private String present(ExpressionTree value, boolean holds) {
    return say(isParameter(value) ? "given" : "present", holds, subject(value));
  }

  private String fits(ExpressionTree value, boolean holds) {
    return say("fits", holds, subject(value));
  }

  private static boolean isState(ExpressionTree tree) {
    return tree.path().filter(path -> path.matches("state\\.\\w+")).isPresent();
  }

  private String step(ExpressionTree state) {
    return values.step(ValueWords.path(state).getLast(), sources);
  }

  private String more(ExpressionTree left, ExpressionTree right, boolean holds) {
    return countsNone(left, right)
        ? some(left, holds)
        : say("more", holds, subject(left), subject(right));
  }

  /** A filtered list is not the list that its name stands for. */
  private String some(ExpressionTree size, boolean holds) {
    ExpressionTree list = size.inside().getFirst();
    String noun = values.noun(list);
    if (!isPlain(list)) {
      return say("fitting", holds, noun);
    }
    return noun.endsWith("s") && !isParameter(list)
        ? say("some", holds, noun)
        : present(list, holds);
  }

  /** An operand, with an article if it is a named value. */
  private String subject(ExpressionTree tree) {
    boolean named =
        !isParameter(tree) && !ValueWords.path(tree).isEmpty() && !(tree instanceof Items);
    return named ? Text.of("planned.words.value.the", operand(tree)).in(language) : operand(tree);
  }

  private String listed(List<String> items) {
    return items.stream()
        .reduce((some, next) -> Text.of("planned.words.when.list", some, next).in(language))
        .orElse("[]");
  }

  private String operand(ExpressionTree tree) {
    return switch (tree) {
      case Constant constant ->
          constant.value() instanceof String text
              ? Text.of("planned.words.when.quoted", text).in(language)
              : written(constant);
      case Items items -> listed(items.items().stream().map(this::operand).toList());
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
              ? Text.of("planned.words.value.parameter", ValueWords.path(tree).getLast())
                  .in(language)
              : values.noun(tree);
    };
  }

  /** Whether a size is compared with zero. */
  static boolean countsNone(ExpressionTree left, ExpressionTree right) {
    return left instanceof Call call && call.function().equals("size") && is(right, 0L);
  }

  static String written(Constant constant) {
    return constant.value() instanceof Double number
        ? BigDecimal.valueOf(number).stripTrailingZeros().toPlainString()
        : constant.value().toString();
  }

  static boolean is(ExpressionTree tree, Object value) {
    return tree instanceof Constant constant && constant.value().equals(value);
  }

  private String say(String key, boolean holds, Object... operands) {
    return Text.of("planned.words.when." + key + (holds ? "" : ".not"), operands).in(language);
  }
}

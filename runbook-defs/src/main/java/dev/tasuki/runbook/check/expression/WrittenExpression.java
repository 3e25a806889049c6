package dev.tasuki.runbook.check.expression;

import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.expression.ExpressionTree;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** An expression without errors, where it is written, for rules that look into it. */
final class WrittenExpression {
  private static final List<ExpressionRule> RULES =
      List.of(
          new FractionsKept(),
          new OpenedListsIndexed(),
          new TextComparedAsText(),
          new WordsExist(),
          new PlacesFilled(),
          new OptionalsOpened(),
          new CustomFieldsOpened(),
          new RemovedFieldsUnread());

  private final Subject subject;
  private final Scalar scalar;
  private final Scope scope;
  private final String text;
  private final int begin;
  private final Set<Integer> told = new HashSet<>();
  private final Set<String> asked = new HashSet<>();

  /**
   * One expression.
   *
   * @param begin where it begins in the scalar
   */
  WrittenExpression(Subject subject, Scalar scalar, Scope scope, String text, int begin) {
    this.subject = subject;
    this.scalar = scalar;
    this.scope = scope;
    this.text = text;
    this.begin = begin;
  }

  Subject subject() {
    return subject;
  }

  Scope scope() {
    return scope;
  }

  CloserTypes.Seen types() {
    return subject.program().closerTypes().new Seen(scope);
  }

  /**
   * Adds all warnings about it.
   *
   * @param used whether its value itself is needed, as text or to decide something
   */
  void check(ExpressionTree tree, boolean used) {
    if (used) {
      OptionalsOpened.opened(this, tree, types());
    }
    asked(tree);
    subject.answersRead().passedOn(this, tree);
    check(tree, types());
  }

  private void asked(ExpressionTree part) {
    if (part instanceof ExpressionTree.Field field
        && field.reading() == ExpressionTree.Reading.ASKED) {
      field.path().ifPresent(asked::add);
    }
    if (part instanceof ExpressionTree.Call call
        && call.function().equals("@in")
        && call.arguments().getFirst() instanceof ExpressionTree.Constant name) {
      call.arguments().get(1).path().ifPresent(path -> asked.add(path + "." + name.value()));
    }
    part.inside().forEach(this::asked);
  }

  /** Whether the expression looks whether this field is there, by {@code has} or {@code in}. */
  boolean asksFor(ExpressionTree.Field field) {
    return field.path().filter(asked::contains).isPresent();
  }

  private void check(ExpressionTree part, CloserTypes.Seen types) {
    RULES.forEach(rule -> rule.check(this, part, types));
    subject.answersRead().note(this, part, types);
    if (part instanceof ExpressionTree.Loop loop) {
      check(loop.over(), types);
      check(loop.begins(), types);
      check(loop.step(), types.inside(loop));
      check(loop.result(), types.after(loop));
    } else {
      part.inside().forEach(inner -> check(inner, types));
    }
  }

  /** A warning about a part; one for each place. */
  void warning(RunbookError code, ExpressionTree part, Text message, Text hint) {
    int from = part.offset();
    int length = 1;
    if (part instanceof ExpressionTree.Field field) {
      // CEL names the place of the dot.
      from = Math.max(from, text.indexOf(field.name(), from));
      length = field.name().length();
    } else if (part instanceof ExpressionTree.Constant constant
        && constant.value() instanceof String word) {
      length = word.length() + 2;
    } else if (part instanceof ExpressionTree.Call call && call.function().equals("@in")) {
      length = 2;
    } else if (part instanceof ExpressionTree.Call call && call.function().matches("_[^_]+_")) {
      length = call.function().length() - 2;
    }
    if (told.add(from)) {
      subject.add(
          Problem.warning(code, scalar.placeOf(begin + from, length), message).withHint(hint));
    }
  }
}

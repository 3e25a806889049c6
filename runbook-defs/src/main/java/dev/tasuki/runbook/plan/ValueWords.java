package dev.tasuki.runbook.plan;

import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.expression.ExpressionTree;
import dev.tasuki.runbook.expression.ExpressionTree.Call;
import dev.tasuki.runbook.expression.ExpressionTree.Constant;
import dev.tasuki.runbook.expression.ExpressionTree.Field;
import dev.tasuki.runbook.expression.ExpressionTree.Loop;
import dev.tasuki.runbook.expression.ExpressionTree.Name;
import dev.tasuki.runbook.expression.TemplateText;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says what an expression will give, such as {@code ‹version›} for {@code steps.fn.version}. */
final class ValueWords {
  private static final Set<String> ROOTS =
      Set.of("params", "vars", "steps", "limits", "result", "run");

  /** Fields that only choose the form of a value. */
  private static final Set<String> FORMS = Set.of("en", "ja", "inWords");

  /** Fields that read worse with the name of their owner. */
  private static final Set<String> UNQUALIFIED = Set.of("before", "after", "object");

  private static final int MOST_SOURCES = 5;

  private final ValueSources sources;
  private final Locale language;
  private final Terms terms;

  /** A value's display name, and whether it is too vague to help a reader. */
  private record Noun(String text, boolean vague) {}

  ValueWords(ValueSources sources, Locale language) {
    this.sources = sources;
    this.language = language;
    this.terms = new Terms(language);
  }

  /** What stands in a text in the place of this expression. */
  String inText(String code) {
    return ExpressionTree.written(code)
        .map(this::inText)
        .orElseGet(
            () ->
                Text.of("planned.words.value", Text.of("planned.words.value.any").in(language))
                    .in(language));
  }

  private String inText(ExpressionTree tree) {
    if (tree instanceof Constant constant) {
      return constant.value().toString();
    }
    if (tree instanceof Call call) {
      List<ExpressionTree> given = call.arguments();
      if (call.function().equals("_?_:_") && call.any(ValueWords::isWritten)) {
        return either(inText(given.get(1)), inText(given.get(2)));
      }
      if (call.function().equals("_+_") && call.any(ValueWords::isWritten)) {
        return inText(given.getFirst()) + inText(given.getLast());
      }
      if (call.function().equals("counted") && given.size() > 1) {
        return Text.of("planned.words.value", Text.of("planned.words.value.count").in(language))
                .in(language)
            + " "
            + inText(given.getLast())
            + (given.size() == 2 ? "s" : "");
      }
    }
    return Text.of("planned.words.value", Terms.spaced(noun(tree))).in(language);
  }

  private static boolean isWritten(ExpressionTree tree) {
    return tree instanceof Constant constant && constant.value() instanceof String;
  }

  private String either(String one, String other) {
    if (one.isBlank() || other.isBlank()) {
      String text = one + other;
      return (text.startsWith(" ") || text.startsWith(",") ? " " : "")
          + Text.of("planned.words.value.possibly", text.replaceFirst("^[,、]", "").strip())
              .in(language)
          + (text.endsWith(" ") ? " " : "");
    }
    return (one.startsWith(" ") ? " " : "")
        + (one.equals(other)
            ? one.strip()
            : Text.of("planned.words.value.either", bare(one), bare(other)).in(language));
  }

  /** What stands for a second value of the same name. A known value stays as it is. */
  String another(String said) {
    String name = bare(said);
    return name.equals(said.strip())
        ? said
        : Text.of(
                "planned.words.value",
                Terms.spaced(Text.of("planned.words.value.another", name).in(language)))
            .in(language);
  }

  private static String bare(String text) {
    return text.strip().replaceFirst("^‹([^‹›]*)›$", "$1");
  }

  /** What the value is called, without marks. */
  String noun(ExpressionTree tree) {
    return noun(tree, sources, MOST_SOURCES).text();
  }

  private Noun noun(ExpressionTree tree, ValueSources scope, int sourcesLeft) {
    if (tree instanceof Call call && call.function().equals("size")) {
      Noun counted = noun(call.arguments().getFirst(), scope, sourcesLeft);
      return new Noun(
          counted.vague()
              ? Text.of("planned.words.value.count").in(language)
              : Text.of("planned.words.value.count-of", counted.text()).in(language),
          counted.vague());
    }
    List<String> path = path(tree);
    if (path.isEmpty()) {
      return new Noun(Text.of("planned.words.value.any").in(language), true);
    }
    Noun own = noun(path, scope);
    if (!own.vague() || sourcesLeft == 0) {
      return own;
    }
    return scope
        .of(path)
        .map(source -> noun(source.tree(), source.scope(), sourcesLeft - 1))
        .filter(found -> !found.vague())
        .orElse(own);
  }

  private Noun noun(List<String> path, ValueSources scope) {
    String last = path.getLast();
    if (path.equals(List.of("now"))) {
      return new Noun(Text.of("planned.words.value.now").in(language), false);
    }
    if (path.size() == 2 && path.getFirst().equals("state")) {
      return new Noun(Text.of("planned.words.value.state", step(last, scope)).in(language), false);
    }
    String owner = path.size() > 1 ? path.get(path.size() - 2) : "";
    if (!Terms.isVague(last)
        || UNQUALIFIED.contains(last)
        || ROOTS.contains(owner)
        || !Terms.isThing(owner)) {
      return new Noun(terms.of(last), Terms.isVague(last));
    }
    return new Noun(
        last.equals("name") || last.equals("names")
            ? terms.of(owner)
            : Text.of("planned.words.value.of", terms.of(owner), terms.of(last)).in(language),
        false);
  }

  /** The names that lead to the value, past functions that only pick from it or convert it. */
  static List<String> path(ExpressionTree tree) {
    return switch (tree) {
      case Name name -> List.of(name.name());
      case Field field ->
          FORMS.contains(field.name())
              ? path(field.of())
              : Stream.concat(
                      path(field.of()).stream(),
                      Stream.of(field.name().replaceFirst("(?<=.)InWords$", "")))
                  .toList();
      case Loop loop -> path(loop.over());
      case Call call when call.function().equals("_?_:_") ->
          firstPath(call.arguments().subList(1, 3));
      default -> firstPath(tree.inside());
    };
  }

  private static List<String> firstPath(List<ExpressionTree> parts) {
    return parts.stream()
        .map(ValueWords::path)
        .filter(path -> !path.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /** A step by its title, in quotes; never by its id. */
  String step(String id, ValueSources scope) {
    return scope
        .title(id)
        .map(title -> Text.of("planned.words.when.quoted", inTitle(title)).in(language))
        .orElseGet(() -> Text.of("planned.words.value.step").in(language));
  }

  /** A title may name the state of a step, which is not followed any further. */
  private String inTitle(Template title) {
    return TemplateText.parse(title.text()).parts().stream()
        .map(
            part ->
                switch (part) {
                  case TemplateText.Literal literal -> literal.text();
                  case TemplateText.Code code ->
                      inText(code.text().contains("state") ? "" : code.text());
                })
        .collect(Collectors.joining());
  }
}

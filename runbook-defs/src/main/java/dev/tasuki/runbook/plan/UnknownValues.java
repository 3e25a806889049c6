package dev.tasuki.runbook.plan;

import dev.tasuki.runbook.expression.ExpressionTree;
import dev.tasuki.runbook.expression.ExpressionTree.Call;
import dev.tasuki.runbook.expression.ExpressionTree.Constant;
import dev.tasuki.runbook.expression.ExpressionTree.Field;
import dev.tasuki.runbook.expression.ExpressionTree.Name;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Marks a value that only the run will know with the name that its author gave it, such as {@code
 * ‹db.writer›} for {@code steps.db.writer}. Text that the author wrote inside the expression stays,
 * because it may be a warning to approvers.
 */
final class UnknownValues {
  private static final String NAMELESS = "‹?›";

  private final Locale language;

  /** The ids of the runbook's forms. */
  private final Set<String> forms;

  UnknownValues(Locale language, Set<String> forms) {
    this.forms = forms;
    this.language = language;
  }

  String of(String code) {
    return ExpressionTree.written(code).map(this::of).orElse(NAMELESS);
  }

  private String of(ExpressionTree tree) {
    if (tree instanceof Constant constant) {
      return constant.value().toString();
    }
    if (!(tree instanceof Call call)) {
      return named(tree);
    }
    List<ExpressionTree> given = call.arguments();
    return switch (call.function()) {
      case "_?_:_" -> either(of(given.get(1)), of(given.get(2)));
      case "_+_" ->
          call.any(UnknownValues::isText)
              ? of(given.getFirst()) + of(given.getLast())
              : named(call);
      case "size" -> "‹N›";
      case "counted" -> "‹N› " + of(given.getLast()) + (given.size() == 2 ? "s" : "");
      default -> named(call);
    };
  }

  private static boolean isText(ExpressionTree tree) {
    return tree instanceof Constant constant && constant.value() instanceof String;
  }

  private String either(String one, String other) {
    String both = one + other;
    String before = both.startsWith(" ") || both.startsWith(",") ? " " : "";
    if (one.isBlank() || other.isBlank()) {
      return before
          + Text.of("planned.possibly", both.replaceFirst("^[,、]", "").strip()).in(language)
          + (both.endsWith(" ") ? " " : "");
    }
    return one.equals(other) ? one : before + "‹" + bare(one) + " / " + bare(other) + "›";
  }

  private static String bare(String text) {
    return text.strip().replaceFirst("^‹([^‹›]*)›$", "$1");
  }

  private String named(ExpressionTree tree) {
    return firstPath(tree).map(path -> "‹" + name(path) + "›").orElse(NAMELESS);
  }

  private String name(String path) {
    String[] parts = path.split("\\.", 3);
    return parts.length == 3 && parts[0].equals("steps") && forms.contains(parts[1])
        ? Text.of("planned.from-form", parts[2]).in(language)
        : path.replaceAll("^(params|vars|(.*\\.)?steps)\\.|\\.(en|ja)$", "");
  }

  private static Optional<String> firstPath(ExpressionTree tree) {
    if (tree instanceof Name name) {
      return Optional.of(name.name());
    }
    if (tree instanceof Field field) {
      return firstPath(field.of()).map(path -> path + "." + field.name());
    }
    return tree.inside().stream().flatMap(part -> firstPath(part).stream()).findFirst();
  }
}

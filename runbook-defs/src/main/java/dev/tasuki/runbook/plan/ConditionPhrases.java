package dev.tasuki.runbook.plan;

import dev.tasuki.runbook.expression.ExpressionTree;
import dev.tasuki.runbook.expression.ExpressionTree.Call;
import dev.tasuki.runbook.expression.ExpressionTree.Constant;
import dev.tasuki.runbook.expression.ExpressionTree.Field;
import dev.tasuki.runbook.expression.ExpressionTree.Loop;
import dev.tasuki.runbook.expression.ExpressionTree.Name;
import dev.tasuki.values.message.ResourceText;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Plain-language phrases for conditions on shipped actions, blocks and runbooks, from {@code
 * phrases.txt}.
 */
final class ConditionPhrases {
  private static final Pattern ALTERNATIVES = Pattern.compile("\\[([^/\\]]*)/([^\\]]*)]");
  private static final Map<String, String> ENGLISH = read(1);
  private static final Map<String, String> JAPANESE = read(2);

  private final ValueSources sources;
  private final Map<String, String> phrases;
  private final Function<ExpressionTree, String> operands;

  /**
   * For the conditions of one runbook or block.
   *
   * @param operands says what a value is compared with
   */
  ConditionPhrases(
      ValueSources sources, Locale language, Function<ExpressionTree, String> operands) {
    this(sources, language.getLanguage().equals("ja") ? JAPANESE : ENGLISH, operands);
  }

  /** The same with another table, whose keys are an owner, a space and a test. */
  ConditionPhrases(
      ValueSources sources,
      Map<String, String> phrases,
      Function<ExpressionTree, String> operands) {
    this.sources = sources;
    this.phrases = phrases;
    this.operands = operands;
  }

  private static Map<String, String> read(int column) {
    Map<String, String> all = new HashMap<>();
    List<String> owners = List.of();
    for (String line : ResourceText.of(ConditionPhrases.class, "phrases.txt").lines().toList()) {
      if (line.isBlank() || line.startsWith("#")) {
        continue;
      }
      if (line.endsWith(":")) {
        owners = List.of(line.substring(0, line.length() - 1).split(" ", -1));
        continue;
      }
      String[] cells = line.split(" \\| ", -1);
      owners.forEach(owner -> all.put(owner + " " + cells[0], cells[column]));
    }
    return Map.copyOf(all);
  }

  /**
   * Empty if the table does not have this test.
   *
   * @param holds false for its negation
   */
  Optional<String> of(ExpressionTree test, boolean holds) {
    if (test instanceof Loop loop) {
      return ConditionWords.is(loop.begins(), false)
          ? find(loop.over(), "exists", holds)
          : Optional.empty();
    }
    if (!(test instanceof Call call) || call.arguments().isEmpty()) {
      return find(test, "", holds);
    }
    ExpressionTree left = call.arguments().getFirst();
    ExpressionTree right = call.arguments().getLast();
    return switch (call.function()) {
      case "hasValue" -> find(left, "", holds);
      case "endsWith" -> compared(left, "endsWith", right, holds);
      case "matches" -> find(left, "matches", holds);
      case "_==_" -> equal(left, right, holds);
      case "_!=_" -> equal(left, right, !holds);
      case "_>_" -> more(left, right, holds);
      case "_<=_" -> more(left, right, !holds);
      case "_<_" -> compared(left, "<", right, holds);
      case "_>=_" -> compared(left, "<", right, !holds);
      case "@in" -> compared(left, "in", right, holds);
      default -> Optional.empty();
    };
  }

  private Optional<String> equal(ExpressionTree left, ExpressionTree right, boolean holds) {
    if (ConditionWords.is(right, "") || ConditionWords.countsNone(left, right)) {
      return find(left, "", !holds);
    }
    return compared(left, "==", right, holds).or(() -> compared(right, "==", left, holds));
  }

  private Optional<String> more(ExpressionTree left, ExpressionTree right, boolean holds) {
    return ConditionWords.countsNone(left, right)
        ? find(left, "", holds)
        : compared(left, ">", right, holds);
  }

  private Optional<String> compared(
      ExpressionTree left, String operator, ExpressionTree right, boolean holds) {
    Optional<String> exact =
        right instanceof Constant constant
            ? find(left, operator + " " + ConditionWords.written(constant), holds)
            : Optional.empty();
    return exact.or(
        () ->
            find(left, operator, holds).map(phrase -> phrase.replace("#", operands.apply(right))));
  }

  private Optional<String> find(ExpressionTree value, String test, boolean holds) {
    return keys(value).stream()
        .flatMap(key -> Stream.ofNullable(phrases.get((key + " " + test).strip())))
        .findFirst()
        .map(phrase -> ALTERNATIVES.matcher(phrase).replaceAll(holds ? "$1" : "$2"));
  }

  /** The owner and name of a value, the most exact first. */
  private List<String> keys(ExpressionTree value) {
    if (value instanceof Call call && call.function().matches("_[+*]_")) {
      // Only the file that has this sum knows what it means.
      return keys(call.arguments().getFirst()).stream().limit(1).toList();
    }
    List<String> path = path(value);
    if (path.size() < 2) {
      return List.of();
    }
    if (!List.of("steps", "vars", "params").contains(path.getFirst())) {
      return List.of(key(sources.file(), path, 0), key("*", path, 0));
    }
    Optional<String> called =
        path.getFirst().equals("steps") ? sources.giver(path) : Optional.empty();
    return Stream.concat(
            Stream.of(key(sources.file(), path, 1)), called.map(id -> key(id, path, 2)).stream())
        .toList();
  }

  private static String key(String owner, List<String> path, int from) {
    return owner + " " + String.join(".", path.subList(from, path.size()));
  }

  /** Empty for a value that is worked out, and not only read or counted. */
  private static List<String> path(ExpressionTree value) {
    return switch (value) {
      case Name name -> List.of(name.name());
      case Field field when field.name().equals("en") || path(field.of()).isEmpty() ->
          path(field.of());
      case Field field ->
          Stream.concat(path(field.of()).stream(), Stream.of(field.name())).toList();
      case Call call when List.of("orValue", "value", "size").contains(call.function()) ->
          path(call.arguments().getFirst());
      default -> List.of();
    };
  }
}

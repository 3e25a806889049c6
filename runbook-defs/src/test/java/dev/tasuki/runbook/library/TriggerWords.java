package dev.tasuki.runbook.library;

import dev.tasuki.runbook.definition.Trigger;
import dev.tasuki.runbook.definition.TriggerStart;
import dev.tasuki.runbook.expression.ExpressionTree;
import dev.tasuki.runbook.expression.ExpressionTree.Call;
import dev.tasuki.runbook.expression.ExpressionTree.Constant;
import dev.tasuki.runbook.expression.ExpressionTree.Field;
import dev.tasuki.runbook.expression.ExpressionTree.Items;
import dev.tasuki.runbook.trigger.AlertFailure;
import dev.tasuki.values.message.ResourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says for which alerts a trigger starts what, as a row of the runbook's page. */
final class TriggerWords {
  private static final Map<String, String> SOURCES =
      Map.of(
          "alertmanager",
          "Alertmanager",
          "cloudwatch",
          "CloudWatch",
          "eventbridge",
          "EventBridge",
          "falco",
          "Falco",
          "guardduty",
          "GuardDuty",
          "securityhub",
          "Security Hub",
          "health",
          "AWS Health",
          "sns",
          "SNS");

  private final PageLanguage language;

  TriggerWords(PageLanguage language) {
    this.language = language;
  }

  List<String> row(Trigger trigger) {
    String source =
        trigger.source().equals(Trigger.ANY_SOURCE)
            ? language.say("any", "すべて")
            : SOURCES.getOrDefault(trigger.source(), trigger.source());
    String alerts = condition(trigger.when().text());
    String last =
        language.say(" Only if the alert starts no other runbook.", "ほかのランブックが開始されない場合に限ります。");
    return List.of(source, trigger.otherwise() ? alerts + last : alerts, start(trigger.start()));
  }

  private String start(TriggerStart start) {
    return switch (start) {
      case DIAGNOSE -> language.say("a diagnosis", "診断");
      case PROPOSE -> language.say("a diagnosis that proposes the fix", "診断と修正の提案");
      case EXECUTE -> language.say("the whole run", "実行全体");
    };
  }

  /** A sentence for each part that must hold. The expression follows if a part has no words. */
  String condition(String expression) {
    List<Optional<String>> parts =
        operands(ExpressionTree.written(expression).orElseThrow(), "_&&_")
            .map(part -> clause(part, true))
            .toList();
    String said =
        parts.stream()
            .flatMap(Optional::stream)
            .map(clause -> language.say(sentence(clause), clause + "。"))
            .collect(Collectors.joining(language.say(" ", "")));
    if (parts.stream().allMatch(Optional::isPresent)) {
      return said;
    }
    return (said + language.say(" The whole condition: ", "条件の全体: ") + code(expression.strip()))
        .strip();
  }

  private static String sentence(String clause) {
    String begun = clause.startsWith("(") ? "either " + clause : clause;
    return Character.toUpperCase(begun.charAt(0)) + begun.substring(1) + ".";
  }

  private static Stream<ExpressionTree> operands(ExpressionTree tree, String operator) {
    return tree instanceof Call call && call.function().equals(operator)
        ? call.arguments().stream().flatMap(part -> operands(part, operator))
        : Stream.of(tree);
  }

  private Optional<String> clause(ExpressionTree tree, boolean holds) {
    if (tree instanceof Field field && field.reading() == ExpressionTree.Reading.ASKED) {
      return present(tree, holds);
    }
    if (!(tree instanceof Call call)) {
      return tree.path()
          .flatMap(_ -> subject(tree))
          .map(name -> say("%s is %s", "%s が %s である", name, code(String.valueOf(holds))));
    }
    ExpressionTree left = call.arguments().getFirst();
    ExpressionTree right = call.arguments().getLast();
    return switch (call.function()) {
      case "!_" -> clause(left, !holds);
      case "_&&_", "_||_" -> holds ? joined(call) : Optional.empty();
      case "_==_" -> among(left, List.of(right), holds);
      case "_!=_" -> among(left, List.of(right), !holds);
      case "@in" ->
          right instanceof Items items
              ? among(left, items.items(), holds)
              : tested(right, left, "contains", holds);
      case "startsWith", "endsWith", "contains", "matches" ->
          tested(left, right, call.function(), holds);
      default -> Optional.empty();
    };
  }

  private Optional<String> joined(Call call) {
    List<String> parts = new ArrayList<>();
    for (ExpressionTree part : operands(call, call.function()).toList()) {
      boolean nested =
          part instanceof Call inner && List.of("_&&_", "_||_").contains(inner.function());
      Optional<String> said = clause(part, true);
      if (said.isEmpty()) {
        return said;
      }
      parts.add(nested ? say("(%s)", "（%s）", said.get()) : said.get());
    }
    String between =
        call.function().equals("_&&_")
            ? language.say(", and ", "、かつ")
            : language.say(", or ", "、または");
    return Optional.of(String.join(between, parts));
  }

  private Optional<String> among(ExpressionTree value, List<ExpressionTree> wanted, boolean holds) {
    List<String> texts = wanted.stream().flatMap(one -> text(one).stream()).toList();
    if (texts.size() != wanted.size()) {
      return Optional.empty();
    }
    if (texts.contains("")) {
      return texts.size() == 1 ? present(value, !holds) : Optional.empty();
    }
    if (value.path().equals(Optional.of("alert.failure"))) {
      return holds ? Optional.of(failures(texts)) : Optional.empty();
    }
    String values = listed(texts.stream().map(TriggerWords::code).toList());
    return subject(value)
        .map(name ->
            holds
                ? say("%s is %s", "%s が %s である", name, values)
                : say("%s is not %s", "%s が %s でない", name, values));
  }

  private String failures(List<String> words) {
    List<String> meanings =
        words.stream().map(word -> say("“%s” (`%s`)", "「%s」（`%s`）", meaning(word), word)).toList();
    return say(
        "the alert reports %s",
        "アラートの内容が%sである", String.join(language.say(" or ", "または"), meanings));
  }

  private String meaning(String word) {
    String english =
        AlertFailure.all().stream()
            .filter(one -> one.word().equals(word))
            .findFirst()
            .orElseThrow()
            .means();
    String japanese =
        ResourceText.of(TriggerWords.class, "failures.ja.txt")
            .lines()
            .filter(line -> line.startsWith(word + "="))
            .findFirst()
            .orElseThrow(() -> new AssertionError("failures.ja.txt lacks " + word))
            .substring(word.length() + 1);
    return language.say(english, japanese);
  }

  private Optional<String> present(ExpressionTree value, boolean holds) {
    return subject(value)
        .map(name ->
            holds ? say("%s is given", "%s がある", name) : say("%s is not given", "%s がない", name));
  }

  private Optional<String> tested(
      ExpressionTree value, ExpressionTree with, String test, boolean holds) {
    String form =
        switch (test) {
          case "startsWith" ->
              holds
                  ? language.say("%s begins with %s", "%s が %s で始まる")
                  : language.say("%s does not begin with %s", "%s が %s で始まらない");
          case "endsWith" ->
              holds
                  ? language.say("%s ends with %s", "%s が %s で終わる")
                  : language.say("%s does not end with %s", "%s が %s で終わらない");
          case "contains" ->
              holds
                  ? language.say("%s contains %s", "%s が %s を含む")
                  : language.say("%s does not contain %s", "%s が %s を含まない");
          default ->
              holds
                  ? language.say("%s matches the pattern %s", "%s がパターン %s に一致する")
                  : language.say("%s does not match the pattern %s", "%s がパターン %s に一致しない");
        };
    return subject(value)
        .flatMap(name -> text(with).map(text -> spaced(form.formatted(name, code(text)))));
  }

  /** Empty for a value that is worked out, or that has a default other than the empty text. */
  private Optional<String> subject(ExpressionTree value) {
    if (value instanceof Call call && call.function().equals("orValue")) {
      return text(call.arguments().getLast())
          .filter(String::isEmpty)
          .flatMap(_ -> subject(call.arguments().getFirst()));
    }
    return value.path().map(path -> path.replace("?", "")).flatMap(this::named);
  }

  private Optional<String> named(String path) {
    if (path.startsWith("alert.labels.")) {
      return Optional.of(
          language.say("the label ", "ラベル ") + code(path.substring("alert.labels.".length())));
    }
    if (path.startsWith("alert.detail.")) {
      return Optional.of(
          language.say("the event's field ", "イベントのフィールド ")
              + code(path.substring("alert.detail.".length())));
    }
    String name =
        switch (path) {
          case "alert.name" -> language.say("the alert's name", "アラート名");
          case "alert.severity" -> language.say("the severity", "重大度");
          case "alert.source" -> language.say("the source", "ソース");
          case "alert.meaning" -> language.say("the kind of alert", "アラートの種類");
          case "alert.object.kind" -> language.say("the kind of object", "対象の種類");
          case "alert.object.resourceType" -> language.say("the type of resource", "リソースの種類");
          case "alert.object.resource" -> language.say("the resource", "リソース名");
          case "alert.object.workload" -> language.say("the workload", "ワークロード");
          case "alert.object.namespace" -> language.say("the namespace", "名前空間");
          case "alert.object.node" -> language.say("the node", "ノード");
          case "alert.object.nodeName" -> language.say("the node's name", "ノード名");
          case "alert.object.budget" ->
              language.say("the PodDisruptionBudget", "PodDisruptionBudget の名前");
          default -> "";
        };
    return Optional.of(name).filter(it -> !it.isEmpty());
  }

  private String listed(List<String> items) {
    if (items.size() == 1) {
      return items.getFirst();
    }
    String allButLast = String.join(", ", items.subList(0, items.size() - 1));
    return language.say(allButLast + " or " + items.getLast(), String.join("、", items) + " のいずれか");
  }

  private String say(String english, String japanese, Object... parts) {
    return spaced(language.say(english, japanese).formatted(parts));
  }

  /** Japanese has a space only beside Latin letters and code. */
  private static String spaced(String text) {
    return text.replaceAll("(?<=[\\u3040-\\u9fff]) (?=[\\u3040-\\u9fff])", "")
        .replace("いずれかでない", "いずれでもない");
  }

  private static Optional<String> text(ExpressionTree tree) {
    return tree instanceof Constant constant && constant.value() instanceof String text
        ? Optional.of(text)
        : Optional.empty();
  }

  private static String code(String text) {
    return "`" + text + "`";
  }
}

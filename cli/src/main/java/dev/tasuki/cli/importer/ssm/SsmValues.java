package dev.tasuki.cli.importer.ssm;

import static dev.tasuki.runbook.draft.DraftStep.map;

import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftText;
import dev.tasuki.runbook.draft.NotUnderstoodException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Resolves SSM {@code {{ references }}} to parameters, outputs of earlier steps, or the target. */
final class SsmValues {
  private static final Pattern REFERENCE = Pattern.compile("\\{\\{\\s*([^{}\\s]+)\\s*}}");

  private final Draft draft;
  private final Map<String, String> known = new HashMap<>();

  SsmValues(Draft draft, SsmFields parameters) {
    this.draft = draft;
    known.put("global:REGION", DraftText.of("target.region"));
    known.put("global:ACCOUNT_ID", DraftText.of("target.id"));
    known.put("automation:EXECUTION_ID", DraftText.of("uuid(run.id)"));
    parameters.all().forEach((name, tree) -> parameter(name, new SsmFields(tree)));
  }

  /** Maps and secrets stay unknown: their steps become tasks. */
  private void parameter(String name, SsmFields given) {
    String written = given.text("type");
    if (written.contains("Map") || DraftText.namesSecret(name)) {
      return;
    }
    String type =
        switch (written) {
          case "Integer" -> "int";
          case "Boolean" -> "bool";
          default -> written.contains("List") ? "list" : "string";
        };
    Map<String, Object> definition =
        map(
            "type",
            type,
            "of",
            type.equals("list") ? "string" : "",
            "description",
            DraftText.line(given.text("description"), 200));
    if (given.text("default").contains("{{")) {
      String description =
          draft.text(
              "draft.parameter.default",
              definition.getOrDefault("description", name),
              given.text("default"));
      definition.put("description", DraftText.line(description, 400));
    } else {
      given.find("default").ifPresent(value -> definition.put("default", typed(type, value)));
    }
    if (type.matches("string|int")) {
      List<Object> choices =
          given.list("allowedValues").stream().map(one -> typed(type, one)).toList();
      definition.putAll(
          map(
              "choices",
              choices.isEmpty() ? "" : choices,
              "pattern",
              type.equals("int") ? "" : given.text("allowedPattern")));
    }
    String unit = type.equals("list") ? "Items" : "Chars";
    for (String bound : List.of("min", "max")) {
      given.find(bound + unit).ifPresent(value -> definition.put(bound, typed("int", value)));
    }
    known.put(name, draft.parameters().declare(name, name, definition));
  }

  private static Object typed(String type, Object value) {
    String text = value.toString();
    return switch (type) {
      case "int" -> text.matches("-?[0-9]{1,18}") ? Long.valueOf(text) : text;
      case "bool" -> text.matches("(?i)true|false") ? Boolean.valueOf(text) : text;
      case "list" ->
          text.isEmpty()
              ? List.of()
              : SsmFields.asList(value).stream().map(String::valueOf).toList();
      default -> text;
    };
  }

  void define(String reference, String text) {
    known.put(reference, text);
  }

  void forget(String step) {
    known.keySet().removeIf(reference -> reference.startsWith(step + "."));
  }

  /** With expressions in place of all references. */
  Object resolved(Object tree) {
    return switch (tree) {
      case Map<?, ?> map -> {
        Map<String, Object> resolved = new LinkedHashMap<>();
        map.forEach((name, value) -> resolved.put(text(name), resolved(value)));
        yield resolved;
      }
      case List<?> list -> list.stream().map(this::resolved).toList();
      case String text -> text(text);
      default -> tree;
    };
  }

  String text(Object scalar) {
    return REFERENCE
        .matcher(scalar.toString())
        .replaceAll(found ->
            Matcher.quoteReplacement(
                Optional.ofNullable(known.get(found.group(1)))
                    .orElseThrow(
                        () -> new NotUnderstoodException("draft.why.reference", found.group()))));
  }

  /** For users: references that are not known stay as they are. */
  String filled(String text) {
    return REFERENCE
        .matcher(text)
        .replaceAll(found -> {
          String value = known.getOrDefault(found.group(1), found.group());
          return Matcher.quoteReplacement(
              switch (draft.parameters().typeOf(value)) {
                case "list" -> DraftText.of(DraftText.whole(value).orElseThrow() + ".join(\",\")");
                case "other" -> found.group();
                default -> value;
              });
        });
  }

  /** The expression for one of the choices of {@code aws:branch}. */
  String condition(SsmFields choice) {
    for (Map.Entry<String, String> joint :
        List.of(Map.entry("And", " && "), Map.entry("Or", " || "))) {
      if (choice.all().containsKey(joint.getKey())) {
        return choice.list(joint.getKey()).stream()
            .map(one -> "(" + condition(new SsmFields(one)) + ")")
            .collect(Collectors.joining(joint.getValue()));
      }
    }
    if (choice.all().containsKey("Not")) {
      return "!(" + condition(choice.fields("Not")) + ")";
    }
    String left = asText(text(choice.required("Variable")));
    choice.find("NextStep");
    if (choice.rest().size() != 1) {
      throw new NotUnderstoodException("draft.why.value", choice.rest().toString());
    }
    String operator = choice.rest().keySet().iterator().next();
    String right = asText(text(choice.required(operator)));
    String form =
        switch (operator) {
          case "StringEquals" -> "%s == %s";
          case "EqualsIgnoreCase", "BooleanEquals" -> "(%s).lowerAscii() == (%s).lowerAscii()";
          case "StartsWith" -> "(%s).startsWith(%s)";
          case "EndsWith" -> "(%s).endsWith(%s)";
          case "Contains" -> "(%s).contains(%s)";
          case "NumericEquals" -> "double(%s) == double(%s)";
          case "NumericGreater" -> "double(%s) > double(%s)";
          case "NumericLesser" -> "double(%s) < double(%s)";
          case "NumericGreaterOrEquals" -> "double(%s) >= double(%s)";
          case "NumericLesserOrEquals" -> "double(%s) <= double(%s)";
          default -> throw new NotUnderstoodException("draft.why.option", operator);
        };
    return form.formatted(left, right);
  }

  /** An expression for a text. */
  String asText(String text) {
    return DraftText.whole(text)
        .filter(_ -> draft.parameters().typeOf(text).equals("string"))
        .orElseGet(() -> DraftText.expression(text));
  }
}

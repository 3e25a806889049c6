package dev.tasuki.runbook.draft.command;

import static dev.tasuki.runbook.draft.DraftStep.map;

import dev.tasuki.catalogue.aws.operation.AwsOperation;
import dev.tasuki.catalogue.aws.operation.AwsService;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.catalogue.aws.operation.AwsShape;
import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftStep;
import dev.tasuki.runbook.draft.DraftText;
import dev.tasuki.runbook.draft.NotUnderstoodException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One operation of AWS: turns what is written with the names of its API into an aws.call. */
public record ImportedAwsCall(Draft draft, AwsService service, AwsOperation operation) {
  private static final Pattern PATH_PART = Pattern.compile("\\.(\\w+)|\\[([0-9]{1,4})]");

  /**
   * A part of the answer.
   *
   * @param expression over {@code result}
   * @param type in the words of parameters; {@code other} for what no parameter can be
   */
  public record Selected(String expression, String type) {}

  /** By the name that the API has, or the AWS CLI. */
  public static ImportedAwsCall of(Draft draft, String serviceName, String name) {
    AwsService service =
        AwsServices.find(serviceName)
            .orElseThrow(
                () -> new NotUnderstoodException("draft.why.operation", serviceName, name));
    return service.operationNames().stream()
        .filter(one -> letters(one).equals(letters(name)))
        .findFirst()
        .map(one -> new ImportedAwsCall(draft, service, service.operation(one)))
        .orElseThrow(() -> new NotUnderstoodException("draft.why.operation", serviceName, name));
  }

  /** What all spellings of a name have in common. */
  static String letters(String name) {
    return name.replaceAll("[-_]", "").toLowerCase(Locale.ROOT);
  }

  AwsShape input() {
    return service.shape(operation.input());
  }

  /**
   * The step.
   *
   * @param given its parameters, by the names of the API
   * @param more other inputs of aws.call
   */
  public DraftStep step(String id, Map<?, ?> given, Map<String, Object> more) {
    Map<String, Object> with = map("service", service.name(), "operation", operation.name());
    if (!given.isEmpty()) {
      with.put("params", fit(input(), given));
    }
    with.putAll(more);
    DraftStep step = DraftStep.action(draft.id(id), "aws.call", with);
    return more.containsKey("waiter") ? step.set("timeout", "30m") : step;
  }

  /** Later steps rely on what is kept, so a list that was cut fails the step. */
  public DraftStep keeping(DraftStep step, Map<String, Object> keep) {
    return (operation.paging().isPresent() ? step.input("complete", true) : step).set("keep", keep);
  }

  private Object fit(AwsShape shape, Object value) {
    String type = value instanceof String text ? draft.parameters().typeOf(text) : "";
    return switch (shape.type()) {
      case STRUCTURE, MAP -> entries(shape, value);
      case LIST -> {
        List<?> items = value instanceof List<?> list ? list : List.of(value);
        if (items.size() == 1
            && items.getFirst() instanceof String one
            && draft.parameters().typeOf(one).equals("list")) {
          yield one;
        }
        yield items.stream().map(one -> fit(service.shape(shape.element().shape()), one)).toList();
      }
      case STRING -> {
        String text = scalar(value);
        yield type.matches("int|bool") ? DraftText.of(DraftText.expression(text)) : text;
      }
      case INTEGER, LONG -> draft.parameters().number(scalar(value));
      case FLOAT, DOUBLE -> {
        String text = scalar(value);
        yield text.matches("-?[0-9]{1,15}(\\.[0-9]{1,15})?")
            ? Double.valueOf(text)
            : converted("double", text);
      }
      case BOOLEAN -> {
        String text = scalar(value);
        if (text.matches("(?i)true|false")) {
          yield Boolean.valueOf(text);
        }
        yield type.equals("bool") ? text : converted("bool", text);
      }
      case TIMESTAMP ->
          DraftText.isConstant(scalar(value))
              ? scalar(value)
              : converted("timestamp", scalar(value));
      case BLOB, DOCUMENT -> throw new NotUnderstoodException("draft.why.value", value.toString());
    };
  }

  private static String converted(String function, String text) {
    return DraftText.whole(text)
        .map(expression -> DraftText.of(function + "(" + expression + ")"))
        .orElseThrow(() -> new NotUnderstoodException("draft.why.value", text));
  }

  private static String scalar(Object value) {
    if (value instanceof Map || value instanceof List) {
      throw new NotUnderstoodException("draft.why.value", value.toString());
    }
    return value.toString();
  }

  private Map<String, Object> entries(AwsShape shape, Object value) {
    if (!(value instanceof Map<?, ?> given)) {
      throw new NotUnderstoodException("draft.why.value", value.toString());
    }
    Map<String, Object> fitted = new LinkedHashMap<>();
    boolean record = shape.type() == AwsShape.Type.STRUCTURE;
    for (Map.Entry<?, ?> one : given.entrySet()) {
      String key = one.getKey().toString();
      AwsShape.Member member =
          record
              ? member(shape, key)
                  .filter(known -> !known.name().equals("dryRun"))
                  .orElseThrow(() -> new NotUnderstoodException("draft.why.option", key))
              : shape.element();
      if (member.secret()) {
        throw new NotUnderstoodException("draft.why.secret");
      }
      fitted.put(record ? member.name() : key, fit(service.shape(member.shape()), one.getValue()));
    }
    return fitted;
  }

  static Optional<AwsShape.Member> member(AwsShape shape, String name) {
    return shape.members().stream()
        .filter(one -> letters(one.apiName()).equals(letters(name)))
        .findFirst();
  }

  private boolean isMapOfTexts(AwsShape shape) {
    return shape.type() == AwsShape.Type.MAP
        && service.shape(shape.element().shape()).type() == AwsShape.Type.STRING;
  }

  /** A path of names and positions, such as {@code .Reservations[0].OwnerId}; no other query. */
  public Selected select(String path) {
    AwsShape shape = service.shape(operation.output());
    StringBuilder expression = new StringBuilder("result");
    Matcher part = PATH_PART.matcher(path);
    for (int at = 0; at < path.length(); at = part.end()) {
      Optional<AwsShape.Member> member = Optional.empty();
      if (part.region(at, path.length()).lookingAt()) {
        if (part.group(1) != null && shape.type() == AwsShape.Type.STRUCTURE) {
          member = member(shape, part.group(1));
          member.ifPresent(one -> expression.append('.').append(one.name()));
        } else if (part.group(1) != null && isMapOfTexts(shape)) {
          member = Optional.of(shape.element());
          expression.append(".?").append(part.group(1)).append(".orValue(\"\")");
        } else if (part.group(2) != null && shape.type() == AwsShape.Type.LIST) {
          member = Optional.of(shape.element());
          expression.append(part.group());
        }
      }
      shape =
          service.shape(
              member
                  .orElseThrow(() -> new NotUnderstoodException("draft.why.value", path))
                  .shape());
    }
    return new Selected(
        expression.toString(),
        switch (shape.type()) {
          case STRING -> "string";
          case INTEGER, LONG -> "int";
          case BOOLEAN -> "bool";
          case LIST -> "list";
          case STRUCTURE, MAP, FLOAT, DOUBLE, TIMESTAMP, BLOB, DOCUMENT -> "other";
        });
  }
}

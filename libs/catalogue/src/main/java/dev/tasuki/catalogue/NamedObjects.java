package dev.tasuki.catalogue;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the values by which the input of an action names hosts and objects. */
public final class NamedObjects {
  /** The models of AWS do not mark the fields that name a resource, so their names have to tell. */
  private static final Pattern AWS_RESOURCE =
      Pattern.compile(
          "(?i)(.*(id|identifier|name|arn)|bucket|cluster|queueUrl|resource|service)s?");

  private NamedObjects() {}

  /** They are the contract's target fields, unless the action is a request to AWS. */
  public static Stream<Object> in(
      String action, List<String> targetFields, Map<String, Object> input) {
    return action.equals("aws.call")
        ? inRequest("", input.getOrDefault("params", List.of()))
        : targetFields.stream().flatMap(field -> Stream.ofNullable(input.get(field)));
  }

  private static Stream<Object> inRequest(String field, Object value) {
    return switch (value) {
      case Map<?, ?> fields ->
          fields.entrySet().stream()
              .filter(one -> one.getValue() != null)
              .flatMap(one -> inRequest(String.valueOf(one.getKey()), one.getValue()));
      case List<?> items ->
          items.stream().filter(Objects::nonNull).flatMap(item -> inRequest(field, item));
      default -> AWS_RESOURCE.matcher(field).matches() ? Stream.of(value) : Stream.empty();
    };
  }
}

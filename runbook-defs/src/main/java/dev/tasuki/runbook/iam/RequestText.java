package dev.tasuki.runbook.iam;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One text among the parameters of a request.
 *
 * @param path the names that lead to it, in lower case
 * @param item the outermost list item that it stands in, such as {@code [instanceids]3}; else empty
 */
public record RequestText(List<String> path, String item, String value) {
  public RequestText {
    path = List.copyOf(path);
  }

  /** All that are not empty. */
  public static List<RequestText> in(Object params) {
    return below(List.of(), "", params).toList();
  }

  private static Stream<RequestText> below(List<String> path, String item, Object value) {
    return switch (value) {
      case Map<?, ?> map ->
          map.entrySet().stream()
              .filter(field -> field.getValue() != null)
              .flatMap(field -> below(with(path, field.getKey()), item, field.getValue()));
      case Collection<?> items -> {
        List<?> list = items.stream().filter(Objects::nonNull).toList();
        yield IntStream.range(0, list.size())
            .boxed()
            .flatMap(at -> below(path, item.isEmpty() ? path.toString() + at : item, list.get(at)));
      }
      case String text when !text.isBlank() && !path.isEmpty() ->
          Stream.of(new RequestText(path, item, text.strip()));
      default -> Stream.empty();
    };
  }

  private static List<String> with(List<String> path, Object name) {
    return Stream.concat(path.stream(), Stream.of(name.toString().toLowerCase(Locale.ROOT)))
        .toList();
  }

  /** The name of its own field, without the s of a plural. */
  public String field() {
    return path.getLast().replaceFirst("s$", "");
  }

  public boolean isArn() {
    return value.startsWith("arn:");
  }

  public boolean isTag() {
    return path.stream().anyMatch(name -> name.startsWith("tag") || name.endsWith("tags"));
  }

  /** Whether it may hand a role to a service. */
  boolean passesRole() {
    return value.contains(":role/")
        || path.stream()
            .anyMatch(name -> name.matches(".*(role|instanceprofile|launchtemplate).*"));
  }

  /** Without the value, which may be secret. */
  @Override
  public String toString() {
    return String.join(".", path);
  }
}

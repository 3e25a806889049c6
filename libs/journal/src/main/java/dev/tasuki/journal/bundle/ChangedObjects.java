package dev.tasuki.journal.bundle;

import dev.tasuki.journal.chain.StoredEntry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Names what a change was made to, from the entries before it: the effects that approvers read, and
 * the input that was sent. Pages are compared byte by byte, so it only quotes what is stored.
 */
record ChangedObjects(List<StoredEntry> entries) {
  private static final int MOST_VALUES = 20;
  private static final int LONGEST_VALUE = 200;

  /** Of an intent, or of what became of one. */
  List<String> of(StoredEntry change) {
    Optional<StoredEntry> intent =
        entries.reversed().stream()
            .filter(one -> one.entry().kind().equals("intent") && sameStep(one, change))
            .filter(one ->
                change.named("intent").isEmpty()
                    ? one.number() <= change.number()
                    : change.named("intent").contains(one.entry().id()))
            .findFirst();
    return intent.stream()
        .flatMap(one ->
            Stream.concat(
                effects(one), values("", one.entry().details().get("input")).limit(MOST_VALUES)))
        .toList();
  }

  private static boolean sameStep(StoredEntry one, StoredEntry other) {
    return one.entry().run().equals(other.entry().run())
        && one.entry().step().equals(other.entry().step());
  }

  private Stream<String> effects(StoredEntry intent) {
    return entries.stream()
        .filter(one ->
            one.entry().kind().equals("question") && one.entry().run().equals(intent.entry().run()))
        .map(one -> one.entry().details().getOrDefault("question", Map.of()))
        .filter(request -> field(request, "digest").anyMatch(intent.named("question")::contains))
        .limit(1)
        .flatMap(request -> field(request, "steps"))
        .filter(step -> field(step, "path").anyMatch(intent.entry().step()::equals))
        .flatMap(step -> field(step, "effects"))
        .map(String::valueOf);
  }

  /** The value of a field, or the items of a list. */
  private static Stream<?> field(Object object, String name) {
    Object value = object instanceof Map<?, ?> fields ? fields.get(name) : null;
    return value instanceof List<?> items ? items.stream() : Stream.ofNullable(value);
  }

  private static Stream<String> values(String path, @Nullable Object value) {
    return switch (value) {
      case null -> Stream.empty();
      case Map<?, ?> fields ->
          fields.entrySet().stream()
              .flatMap(
                  it -> values((path.isEmpty() ? "" : path + ".") + it.getKey(), it.getValue()));
      case List<?> items -> items.stream().flatMap(item -> values(path, item));
      default ->
          Stream.of(String.valueOf(value))
              .filter(text -> !text.isEmpty() && text.length() <= LONGEST_VALUE)
              .map(text -> path + ": " + text);
    };
  }
}

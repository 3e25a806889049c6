package dev.tasuki.activities.plugin;

import dev.tasuki.activities.outbound.KnownSecrets;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Removes secrets from everything that one call of an action hands to Tasuki. */
final class CallMask {
  private static final int LONGEST_LINE = 600;

  /** The search for credentials skips what is far beyond the part that is shown. */
  private static final int LONGEST_SEARCHED = 16 * 1024;

  private final UnaryOperator<String> secrets;
  private final Set<String> credentials = new HashSet<>();
  private volatile KnownSecrets known = new KnownSecrets(List.of());

  CallMask(UnaryOperator<String> secrets) {
    this.secrets = secrets;
  }

  static CallMask withoutSecrets() {
    return new CallMask(UnaryOperator.identity());
  }

  /** Adds credentials that the call has been given. */
  synchronized void add(Collection<String> more) {
    if (credentials.addAll(more)) {
      known = new KnownSecrets(credentials);
    }
  }

  /** Masks only known values, because a guess would corrupt what later steps and the undo use. */
  String data(String text) {
    return secrets.apply(known.removedFromData(text));
  }

  /** Masks a JSON value with its keys. */
  @Nullable Object value(@Nullable Object json) {
    return switch (json) {
      case String text -> data(text);
      case List<?> items -> items.stream().map(this::value).toList();
      case Map<?, ?> fields -> {
        Map<String, @Nullable Object> masked = new TreeMap<>();
        fields.forEach((name, field) -> masked.put(data(name.toString()), value(field)));
        yield masked;
      }
      case null, default -> json;
    };
  }

  /** Masks the values of fields whose names the code has fixed. */
  SortedMap<String, Object> fields(Map<String, Object> fields) {
    SortedMap<String, Object> masked = new TreeMap<>(fields);
    masked.replaceAll((_, field) -> Objects.requireNonNull(value(field)));
    return masked;
  }

  /** Returns a bounded line for users, also without what only looks like a credential. */
  String line(String text) {
    return OutsideText.line(
        Masks.over(ShortText.of(known.removedFrom(data(text)), LONGEST_SEARCHED)), LONGEST_LINE);
  }

  Text text(String english, String japanese) {
    return english.equals(japanese)
        ? Text.literal(line(english))
        : Text.translated(line(english), line(japanese));
  }
}

package dev.tasuki.catalogue.declared;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import dev.tasuki.values.type.VisibleText;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * A value in a contract file. Asking for something that it is not causes a {@link RunbookException}
 * that names its path.
 */
record ContractNode(String path, JsonNode json) {
  private static final int LONGEST_SENTENCE = 1000;
  private static final Duration LONGEST_TIME = Duration.ofDays(365);

  Optional<ContractNode> find(String key) {
    if (!json.isObject()) {
      throw wrongType("map");
    }
    return json.hasNonNull(key)
        ? Optional.of(new ContractNode(pathOf(key), json.get(key)))
        : Optional.empty();
  }

  ContractNode get(String key) {
    return find(key).orElseThrow(() -> invalid(Text.of("declared.missing", pathOf(key))));
  }

  List<ContractNode> list(String key) {
    return find(key).map(ContractNode::items).orElse(List.of());
  }

  boolean flag(String key) {
    Optional<ContractNode> flag = find(key);
    if (flag.isPresent() && !flag.get().json.isBoolean()) {
      throw flag.get().wrongType("bool");
    }
    return flag.isPresent() && flag.get().json.booleanValue();
  }

  String text() {
    if (!json.isTextual()) {
      throw wrongType("string");
    }
    return json.textValue();
  }

  /** Text that is only shown: it is cut, put on one line, and has no invisible characters. */
  String sentence() {
    return ShortText.of(
        VisibleText.ofCode(text().replaceAll("[\\s\\p{Z}]+", " ").strip()), LONGEST_SENTENCE);
  }

  /** Text that has a meaning, and so is refused rather than altered. */
  String exact() {
    return satisfying(text -> text.length() <= LONGEST_SENTENCE && text.matches("[\\P{C}\\t\\n]*"));
  }

  String matching(String pattern) {
    return satisfying(_ -> exact().matches(pattern));
  }

  String satisfying(Predicate<String> test) {
    if (!test.test(text())) {
      throw wrongValue();
    }
    return text();
  }

  <E extends Enum<E>> E oneOf(Set<E> constants) {
    Map<String, E> words = new LinkedHashMap<>();
    constants.forEach(constant -> words.put(constant.name().toLowerCase(Locale.ROOT), constant));
    return Optional.ofNullable(words.get(text()))
        .orElseThrow(
            () -> invalid(Text.of("declared.not-one-of", path, String.join(", ", words.keySet()))));
  }

  Duration duration(Duration shortest) {
    return DurationText.parse(exact())
        .filter(time -> time.compareTo(shortest) >= 0 && time.compareTo(LONGEST_TIME) <= 0)
        .orElseThrow(() ->
            invalid(
                Text.of(
                    "declared.wrong-time",
                    path,
                    DurationText.write(shortest),
                    DurationText.write(LONGEST_TIME))));
  }

  RunbookException wrongValue() {
    return invalid(Text.of("declared.wrong-value", path, ContractFile.shown(json.toString())));
  }

  static RunbookException invalid(Text message) {
    return new RunbookException(RunbookError.OWN_ACTION_INVALID, message);
  }

  private List<ContractNode> items() {
    if (!json.isArray()) {
      throw wrongType("list");
    }
    return IntStream.range(0, json.size())
        .mapToObj(index -> new ContractNode(path + "[" + index + "]", json.get(index)))
        .toList();
  }

  private RunbookException wrongType(String type) {
    return invalid(Text.of("declared.wrong-type", path.isEmpty() ? "JSON" : path, type));
  }

  private String pathOf(String key) {
    return path.isEmpty() ? key : path + "." + key;
  }
}

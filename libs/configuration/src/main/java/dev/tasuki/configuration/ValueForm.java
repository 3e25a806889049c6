package dev.tasuki.configuration;

import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.time.DateTimeException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** What a single value of {@code tasuki.yml} must look like, and what it means. */
@FunctionalInterface
public interface ValueForm<T> {
  /** The meaning of a value; what is wrong with it is told to the binder. */
  Optional<T> read(Scalar value, Binder in);

  static ValueForm<String> matching(String pattern, Text expected, Text hint) {
    return (value, in) ->
        value.text().matches(pattern) ? Optional.of(value.text()) : in.isNo(value, expected, hint);
  }

  /** Read from its text, since the value of a variable is none of YAML's numbers. */
  static ValueForm<Integer> number(int digits, int least, int most, Text expected, Text hint) {
    return (value, in) ->
        Optional.of(value.text())
            .filter(text -> text.length() <= digits && text.matches("\\d+"))
            .map(Integer::valueOf)
            .filter(number -> number >= least && number <= most)
            .or(() -> in.isNo(value, expected, hint));
  }

  /** Read by a parser of {@code java.time}. */
  static <T> ValueForm<T> time(Function<String, T> parser, Text expected, Text hint) {
    return (value, in) -> {
      try {
        return Optional.of(parser.apply(value.text()));
      } catch (DateTimeException e) {
        return in.isNo(value, expected, hint);
      }
    };
  }

  /** One of these words; the nearest is proposed for any other. */
  static ValueForm<String> oneOf(List<String> words, Text one, Text many) {
    Text all = Text.of("name.known", many, String.join(", ", words));
    return (value, in) ->
        words.contains(value.text())
            ? Optional.of(value.text())
            : in.isNo(value, one, NearestName.hint(value.text(), words, many).orElse(all));
  }
}

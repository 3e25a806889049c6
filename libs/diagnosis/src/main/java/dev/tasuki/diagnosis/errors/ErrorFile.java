package dev.tasuki.diagnosis.errors;

import static dev.tasuki.diagnosis.errors.TableFile.invalid;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One YAML file of the table, as docs/reference/logs.md describes it. */
record ErrorFile(
    @Nullable String software,
    List<Integer> ports,
    @JsonProperty("code-forms") List<String> codeForms,
    List<Row> rows) {
  private static final int SHORTEST_PHRASE = 2;
  private static final Pattern OWN_NAME = Pattern.compile("[a-z][a-z0-9]*(-[a-z0-9]+)*");

  record Row(
      List<String> codes,
      List<String> says,
      @Nullable AtFault fault,
      boolean symptom,
      @Nullable String en,
      @Nullable String ja,
      @Nullable String next) {}

  /**
   * The phrases of all rows of a file.
   *
   * @throws RunbookException {@code INPUT_INVALID}
   */
  static List<ErrorPhrase> phrases(String name, String yaml) {
    ErrorFile file = TableFile.parse(yaml, ErrorFile.class);
    if (file.rows().isEmpty()) {
      throw invalid(Text.of("diagnosis.rows-none"));
    }
    List<ErrorPhrase> phrases = new ArrayList<>();
    for (int i = 0; i < file.rows().size(); i++) {
      phrases.addAll(file.phrases(name, i));
    }
    return phrases;
  }

  private List<ErrorPhrase> phrases(String name, int index) {
    Row row = rows.get(index);
    AtFault fault = row.fault();
    String english = row.en();
    if (row.codes().isEmpty() || fault == null || english == null) {
      throw invalid(Text.of("diagnosis.rows-incomplete", index + 1));
    }
    KnownError known =
        new KnownError(
            name + ":" + row.codes().getFirst(),
            Objects.requireNonNullElse(software, name),
            ports,
            fault,
            row.symptom(),
            Text.translated(english, Objects.requireNonNullElse(row.ja(), english)),
            Objects.requireNonNullElse(row.next(), ""));
    Stream<String> ofCodes =
        row.codes().stream()
            .filter(OWN_NAME.asMatchPredicate().negate())
            .flatMap(code -> codeForms.stream().map(form -> form.replace("{}", code)));
    List<ErrorPhrase> phrases =
        Stream.concat(row.says().stream(), ofCodes)
            .map(written -> ErrorPhrase.of(written, known))
            .toList();
    if (phrases.isEmpty()
        || phrases.stream().anyMatch(phrase -> phrase.length() < SHORTEST_PHRASE)) {
      throw invalid(Text.of("diagnosis.rows-incomplete", index + 1));
    }
    return phrases;
  }
}

package dev.tasuki.catalogue.script;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import dev.tasuki.values.json.ExactNumbers;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.type.ListText;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.type.Values;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The type that a step declares for an output of its script, such as {@code int}.
 *
 * @param optional whether the script may leave it out, which is written as {@code optional int}
 */
public record DeclaredOutput(Type type, boolean optional) {
  private static final String OPTIONAL = "optional ";

  /** How the text that the script wrote is read. */
  public enum Type {
    STRING,
    INT,
    NUMBER,
    BOOL,
    /** A list of the lines that are not blank, each trimmed. */
    LINES,
    JSON,
    /** The result holds a reference in place of the value. */
    SECRET,

    /** The script writes a file's path, and the result holds the file's reference. */
    FILE,
    /** A file that only the scripts of its run can read, and that is deleted when the run ends. */
    SECRET_FILE;

    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    public boolean isFile() {
      return this == FILE || this == SECRET_FILE;
    }
  }

  public static Optional<DeclaredOutput> parse(String written) {
    boolean optional = written.startsWith(OPTIONAL);
    String word = optional ? written.substring(OPTIONAL.length()) : written;
    return Arrays.stream(Type.values())
        .filter(type -> type.word().equals(word))
        .findFirst()
        .map(type -> new DeclaredOutput(type, optional));
  }

  /** Leaves out invalid declarations, which {@link ScriptRules} reports. */
  static SortedMap<String, DeclaredOutput> allOf(Map<?, ?> written) {
    SortedMap<String, DeclaredOutput> all = new TreeMap<>();
    written.forEach((name, type) ->
        parse(String.valueOf(type)).ifPresent(output -> all.put(name.toString(), output)));
    return all;
  }

  /** The JSON value of what the script wrote; empty if the text is not of this type. */
  public Optional<Object> read(String text) {
    String word = text.strip();
    try {
      return switch (type) {
        case STRING, SECRET, FILE, SECRET_FILE -> Optional.of(text);
        case INT -> Optional.of(Long.parseLong(word));
        case NUMBER ->
            Optional.of(ExactNumbers.real(new BigDecimal(word)))
                .filter(number -> Double.isFinite(number.doubleValue()))
                .map(Object.class::cast);
        case BOOL ->
            word.matches("(?i)true|false")
                ? Optional.of(Boolean.parseBoolean(word))
                : Optional.empty();
        case LINES -> Optional.of(ListText.lines(text));
        case JSON ->
            Optional.<Object>ofNullable(
                    Json.mapper()
                        .readerFor(Object.class)
                        .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                        .readValue(text))
                .flatMap(Values::fromCel)
                .map(Values::toJson);
      };
    } catch (NumberFormatException | JsonProcessingException notOfThisType) {
      return Optional.empty();
    }
  }

  ValueType valueType() {
    ValueType value =
        switch (type) {
          case STRING, FILE, SECRET_FILE -> new ValueType.Text();
          case INT -> new ValueType.Int();
          case NUMBER -> new ValueType.Real();
          case BOOL -> new ValueType.Bool();
          case LINES -> new ValueType.Listing(new ValueType.Text());
          case JSON -> new ValueType.Dyn();
          case SECRET -> new ValueType.Secret();
        };
    return optional ? new ValueType.Maybe(value) : value;
  }
}

package dev.tasuki.catalogue.aws.operation;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A JSON object of a model file, which leaves out what is false or empty. It is read without
 * Jackson's mapper, whose 500 classes {@code tasuki check} would load for this alone.
 */
record ModelEntry(Map<String, Object> fields) {
  private static final JsonFactory JSON = new JsonFactory();

  static ModelEntry parse(String json) {
    try (JsonParser parser = JSON.createParser(json)) {
      parser.nextToken();
      return (ModelEntry) current(parser);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Object current(JsonParser parser) throws IOException {
    return switch (parser.currentToken()) {
      case START_OBJECT -> {
        Map<String, Object> fields = new HashMap<>();
        while (parser.nextValue() != JsonToken.END_OBJECT) {
          fields.put(parser.currentName(), current(parser));
        }
        yield new ModelEntry(fields);
      }
      case START_ARRAY -> {
        List<Object> items = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
          items.add(current(parser));
        }
        yield items;
      }
      case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> parser.getNumberValue();
      default -> parser.getText();
    };
  }

  <T> Optional<T> find(String key, Class<T> type) {
    return Optional.ofNullable(fields.get(key)).map(type::cast);
  }

  <T> T get(String key, Class<T> type) {
    return find(key, type).orElseThrow(() -> new IllegalStateException(this + " has no " + key));
  }

  String text(String key) {
    return get(key, String.class);
  }

  Optional<String> findText(String key) {
    return find(key, String.class);
  }

  boolean is(String key) {
    return find(key, Boolean.class).orElse(false);
  }

  List<String> texts(String key) {
    return items(key).stream().map(String.class::cast).toList();
  }

  <T> List<T> each(String key, Function<ModelEntry, T> reader) {
    return items(key).stream().map(ModelEntry.class::cast).map(reader).toList();
  }

  private List<?> items(String key) {
    return (List<?>) fields.getOrDefault(key, List.of());
  }
}

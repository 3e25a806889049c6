package dev.tasuki.values.message;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads a record that has texts {@link WithEnglish}. It joins the two fields of each into one
 * {@link Text}, and passes the object on to Jackson's own reader. Either field may be missing:
 * English alone is {@linkplain Text#unkeyed shown as it is} in every language.
 */
final class EnglishFieldReader extends DelegatingDeserializer {
  private static final long serialVersionUID = 1L;

  private final transient List<Pair> pairs;

  /**
   * The names of the two fields.
   *
   * @param type of the text's field: a text, a list or an optional
   */
  record Pair(String english, String text, Class<?> type) {}

  EnglishFieldReader(JsonDeserializer<?> plain, List<Pair> pairs) {
    super(plain);
    this.pairs = List.copyOf(pairs);
  }

  @Override
  protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> plain) {
    return new EnglishFieldReader(plain, pairs);
  }

  @Override
  public Object deserialize(JsonParser json, DeserializationContext context) throws IOException {
    // The parser stands inside the object if the name of its type has been read.
    JsonToken token = json.isExpectedStartObjectToken() ? json.nextToken() : json.currentToken();
    if (token != JsonToken.FIELD_NAME && token != JsonToken.END_OBJECT) {
      return super.deserialize(json, context);
    }
    Map<String, List<String>> english = new HashMap<>();
    Map<String, List<Text>> texts = new HashMap<>();
    TokenBuffer joined = context.bufferForInputBuffering(json);
    joined.writeStartObject();
    for (; token == JsonToken.FIELD_NAME; token = json.nextToken()) {
      String name = json.currentName();
      Optional<Pair> pair = pairOf(name);
      if (pair.isEmpty()) {
        joined.copyCurrentStructure(json);
      } else if (name.equals(pair.get().english())) {
        english.put(name, values(json, context, pair.get(), String.class));
      } else {
        texts.put(name, values(json, context, pair.get(), Text.class));
      }
    }
    for (Pair pair : pairs) {
      write(
          pair,
          join(
              english.getOrDefault(pair.english(), List.of()),
              texts.getOrDefault(pair.text(), List.of())),
          joined);
    }
    joined.writeEndObject();
    return super.deserialize(joined.asParserOnFirstToken(), context);
  }

  private Optional<Pair> pairOf(String name) {
    for (Pair pair : pairs) {
      if (name.equals(pair.english()) || name.equals(pair.text())) {
        return Optional.of(pair);
      }
    }
    return Optional.empty();
  }

  /** Reads the value of the field whose name the parser stands at. */
  private static <T> List<T> values(
      JsonParser json, DeserializationContext context, Pair pair, Class<T> type)
      throws IOException {
    if (json.nextToken() == JsonToken.VALUE_NULL) {
      return List.of();
    }
    return pair.type() == List.class
        ? context.readValue(
            json, context.getTypeFactory().constructCollectionType(List.class, type))
        : List.of(context.readValue(json, type));
  }

  private static List<Text> join(List<String> english, List<Text> texts) {
    if (english.isEmpty()) {
      return texts;
    }
    List<Text> joined = new ArrayList<>();
    for (int at = 0; at < english.size(); at++) {
      Text text = texts.size() == english.size() ? texts.get(at) : Text.EMPTY;
      joined.add(text.withEnglish(english.get(at)));
    }
    return joined;
  }

  private static void write(Pair pair, List<Text> texts, TokenBuffer json) throws IOException {
    json.writeFieldName(pair.text());
    if (pair.type() == List.class) {
      json.writeStartArray();
      for (Text text : texts) {
        json.writeEmbeddedObject(text);
      }
      json.writeEndArray();
    } else if (texts.isEmpty() && pair.type() == Optional.class) {
      json.writeNull();
    } else {
      json.writeEmbeddedObject(texts.isEmpty() ? Text.EMPTY : texts.getFirst());
    }
  }
}

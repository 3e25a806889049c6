package dev.tasuki.values.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.google.common.primitives.Bytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** A value as compressed JSON, in which each long text, such as a script, stands once. */
public final class PackedJson {
  private static final int SHORTEST_SHARED = 256;

  /** Begins the number of a shared text. A text that begins so is always shared itself. */
  private static final String MARK = "\0";

  private PackedJson() {}

  /**
   * What a value consists of before it is compressed.
   *
   * @param shared its distinct long texts
   * @param rest the bytes of its JSON without them
   */
  public record Parts(List<String> shared, long rest) {}

  public static Parts parts(Object value) {
    Map<String, Integer> numbers = new LinkedHashMap<>();
    long rest = body(value, Json.mapper().writer(), numbers).length;
    return new Parts(List.copyOf(numbers.keySet()), rest);
  }

  /** Returns the list of the shared texts, a line break, and the value with their numbers. */
  public static byte[] json(Object value) {
    return json(value, Json.mapper().writer());
  }

  /** Packs a value as {@link Json#storing} writes it. */
  public static String of(Object value) {
    return pack(json(value, Json.storing()));
  }

  private static byte[] json(Object value, ObjectWriter writer) {
    Map<String, Integer> numbers = new LinkedHashMap<>();
    byte[] body = body(value, writer, numbers);
    try {
      return Bytes.concat(
          Json.mapper().writeValueAsBytes(numbers.keySet()), new byte[] {'\n'}, body);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static byte[] body(Object value, ObjectWriter writer, Map<String, Integer> numbers) {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    try (JsonGenerator sharing =
        new JsonGeneratorDelegate(Json.mapper().createGenerator(body), false) {
          @Override
          public void writeString(String text) throws IOException {
            boolean shared = text.length() >= SHORTEST_SHARED || text.startsWith(MARK);
            super.writeString(
                shared ? MARK + numbers.computeIfAbsent(text, _ -> numbers.size()) : text);
          }
        }) {
      writer.writeValue(sharing, value);
      return body.toByteArray();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static String pack(byte[] json) {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream out = new DeflaterOutputStream(packed)) {
      out.write(json);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Base64.getEncoder().encodeToString(packed.toByteArray());
  }

  public static <T> T unpack(String packed, Class<T> type) {
    try (JsonParser parser =
        Json.mapper()
            .createParser(
                new InflaterInputStream(
                    new ByteArrayInputStream(Base64.getDecoder().decode(packed))))) {
      String[] texts = Json.mapper().readValue(parser, String[].class);
      return Json.mapper().readValue(new SharedTexts(parser, texts), type);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Gives every reader the same instance of a shared text. */
  private static final class SharedTexts extends JsonParserDelegate {
    private final String[] texts;

    SharedTexts(JsonParser parser, String[] texts) {
      super(parser);
      this.texts = texts;
    }

    @Override
    public String getText() throws IOException {
      String text = super.getText();
      return hasToken(JsonToken.VALUE_STRING) && text.startsWith(MARK)
          ? texts[Integer.parseInt(text.substring(1))]
          : text;
    }

    @Override
    public boolean hasTextCharacters() {
      return false;
    }

    @Override
    public String getValueAsString() throws IOException {
      return hasToken(JsonToken.VALUE_STRING) ? getText() : super.getValueAsString();
    }
  }
}

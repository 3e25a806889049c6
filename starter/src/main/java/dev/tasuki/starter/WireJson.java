package dev.tasuki.starter;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import io.micronaut.core.type.Argument;
import io.micronaut.json.JsonMapper;
import io.micronaut.json.JsonStreamConfig;
import io.micronaut.json.tree.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Lets Micronaut write answers with Tasuki's mapper. Its own is on Jackson 3, and would not see the
 * serialisers of Tasuki's types.
 */
record WireJson(ObjectMapper mapper) implements JsonMapper {
  private ObjectReader reader(Argument<?> type) {
    return mapper.readerFor(mapper.constructType(type.asType()));
  }

  @Override
  public <T> T readValueFromTree(JsonNode tree, Argument<T> type) throws IOException {
    return readValue(writeValueAsBytes(tree.getValue()), type);
  }

  @Override
  public <T> T readValue(InputStream json, Argument<T> type) throws IOException {
    return reader(type).readValue(json);
  }

  @Override
  public <T> T readValue(byte[] json, Argument<T> type) throws IOException {
    return reader(type).readValue(json);
  }

  @Override
  public JsonNode writeValueToTree(@Nullable Object value) {
    return JsonNode.from(mapper.convertValue(value, Object.class));
  }

  @Override
  public <T> JsonNode writeValueToTree(Argument<T> type, @Nullable T value) {
    return writeValueToTree(value);
  }

  @Override
  public void writeValue(OutputStream out, @Nullable Object value) throws IOException {
    out.write(writeValueAsBytes(value));
  }

  @Override
  public <T> void writeValue(OutputStream out, Argument<T> type, @Nullable T value)
      throws IOException {
    writeValue(out, value);
  }

  @Override
  public byte[] writeValueAsBytes(@Nullable Object value) throws IOException {
    return mapper.writeValueAsBytes(value);
  }

  @Override
  public <T> byte[] writeValueAsBytes(Argument<T> type, @Nullable T value) throws IOException {
    return writeValueAsBytes(value);
  }

  @Override
  public JsonStreamConfig getStreamConfig() {
    return JsonStreamConfig.DEFAULT;
  }
}

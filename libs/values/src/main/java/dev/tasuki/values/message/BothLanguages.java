package dev.tasuki.values.message;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Optional;

/**
 * Marks a {@link Text}, or a list or an optional of them, that is written as {@code {"en": …, "ja":
 * …}} for readers that know no keys: runbooks and clients of the API.
 */
@Retention(RetentionPolicy.RUNTIME)
@JacksonAnnotationsInside
@JsonSerialize(using = BothLanguages.Serializer.class)
public @interface BothLanguages {
  /**
   * Writes a translated text unchanged, because a signature may cover it, and any other {@link
   * Text#rendered}.
   */
  final class Serializer extends JsonSerializer<Object> {
    @Override
    public void serialize(Object value, JsonGenerator json, SerializerProvider provider)
        throws IOException {
      switch (value) {
        case Text text
            when text.form() instanceof List<?> form && form.indexOf(TextForm.TRANSLATED) == 0 -> {
          json.writeStartObject();
          json.writeStringField("en", form.get(1).toString());
          json.writeStringField("ja", form.get(2).toString());
          json.writeEndObject();
        }
        case Text text -> serialize(text.rendered(), json, provider);
        case Optional<?> text -> serialize(text.orElseThrow(), json, provider);
        case List<?> texts -> {
          json.writeStartArray();
          for (Object text : texts) {
            serialize(text, json, provider);
          }
          json.writeEndArray();
        }
        default -> throw new IllegalArgumentException(value.getClass() + " is not a Text");
      }
    }

    @Override
    public boolean isEmpty(SerializerProvider provider, Object value) {
      return Optional.empty().equals(value) || List.of().equals(value);
    }
  }
}

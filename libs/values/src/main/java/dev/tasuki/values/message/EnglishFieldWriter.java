package dev.tasuki.values.message;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import java.util.List;
import java.util.Optional;

/**
 * Writes one of the two fields of a text that is marked {@link WithEnglish}. A text of which only
 * the English is known is left out, so that a record of an earlier release keeps its digest.
 */
final class EnglishFieldWriter extends BeanPropertyWriter {
  /** The attribute of a writer whose output only Tasuki reads. */
  static final String STORING = "tasuki.storing";

  private static final long serialVersionUID = 1L;

  private final boolean writesEnglish;
  private final boolean alwaysStored;

  private EnglishFieldWriter(
      BeanPropertyWriter field, String name, boolean writesEnglish, boolean alwaysStored) {
    super(field, PropertyName.construct(name));
    this.writesEnglish = writesEnglish;
    this.alwaysStored = alwaysStored;
  }

  static BeanPropertyWriter ofEnglish(BeanPropertyWriter field, WithEnglish english) {
    return new EnglishFieldWriter(field, english.value(), true, english.stored());
  }

  static BeanPropertyWriter ofText(BeanPropertyWriter field, WithEnglish english) {
    return new EnglishFieldWriter(field, field.getName(), false, english.stored());
  }

  @Override
  public void serializeAsField(Object record, JsonGenerator json, SerializerProvider provider)
      throws Exception {
    Object value = get(record);
    List<Text> texts = textsIn(value);
    boolean onlyEnglish = texts.stream().allMatch(Text::isUnkeyed);
    if (!writesEnglish) {
      if (!onlyEnglish) {
        provider.defaultSerializeField(getName(), value, json);
      }
    } else if (onlyEnglish ? !isLeftOut(value) : needsEnglish(texts, provider)) {
      provider.defaultSerializeField(
          getName(),
          value instanceof List<?> ? Text.inEnglish(texts) : texts.getFirst().english(),
          json);
    }
  }

  /** Follows the {@code @JsonInclude} of the field or of its class. */
  private boolean isLeftOut(Object value) {
    if (Optional.empty().equals(value)) {
      return true;
    }
    return MARKER_FOR_EMPTY.equals(_suppressableValue)
        ? List.of().equals(value) || Text.EMPTY.equals(value)
        : _suppressableValue != null && _suppressableValue.equals(value);
  }

  private boolean needsEnglish(List<Text> texts, SerializerProvider provider) {
    return provider.getAttribute(STORING) == null
        || alwaysStored
        || !texts.stream().allMatch(Text::isWholeWithoutEnglish);
  }

  private static List<Text> textsIn(Object value) {
    return switch (value) {
      case List<?> list -> list.stream().map(Text.class::cast).toList();
      case Optional<?> optional -> optional.stream().map(Text.class::cast).toList();
      default -> List.of((Text) value);
    };
  }
}

package dev.tasuki.values.message;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.deser.BeanDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import java.util.ArrayList;
import java.util.List;

/** Teaches Jackson to write and read the fields that are marked {@link WithEnglish}. */
public final class EnglishFields {
  private EnglishFields() {}

  public static Module module() {
    return new SimpleModule("english-fields")
        .setSerializerModifier(new Writing())
        .setDeserializerModifier(new Reading());
  }

  /** Leaves out the English that its text gives again when it is read. */
  public static ObjectWriter forStoring(ObjectWriter writer) {
    return writer.withAttribute(EnglishFieldWriter.STORING, true);
  }

  private static final class Writing extends BeanSerializerModifier {
    private static final long serialVersionUID = 1L;

    @Override
    public List<BeanPropertyWriter> changeProperties(
        SerializationConfig config, BeanDescription bean, List<BeanPropertyWriter> fields) {
      List<BeanPropertyWriter> written = new ArrayList<>();
      for (BeanPropertyWriter field : fields) {
        WithEnglish english = field.getAnnotation(WithEnglish.class);
        written.add(english == null ? field : EnglishFieldWriter.ofEnglish(field, english));
      }
      for (BeanPropertyWriter field : fields) {
        WithEnglish english = field.getAnnotation(WithEnglish.class);
        if (english != null) {
          String before = english.textAfter().isEmpty() ? english.value() : english.textAfter();
          int at = written.stream().map(BeanPropertyWriter::getName).toList().indexOf(before);
          written.add(at + 1, EnglishFieldWriter.ofText(field, english));
        }
      }
      return written;
    }
  }

  private static final class Reading extends BeanDeserializerModifier {
    private static final long serialVersionUID = 1L;

    @Override
    public JsonDeserializer<?> modifyDeserializer(
        DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> plain) {
      if (!(plain instanceof BeanDeserializer)) {
        return plain;
      }
      List<EnglishFieldReader.Pair> pairs = new ArrayList<>();
      for (BeanPropertyDefinition field : bean.findProperties()) {
        AnnotatedMember member = field.getPrimaryMember();
        WithEnglish english = member == null ? null : member.getAnnotation(WithEnglish.class);
        if (english != null) {
          pairs.add(
              new EnglishFieldReader.Pair(
                  english.value(), field.getName(), field.getRawPrimaryType()));
        }
      }
      return pairs.isEmpty() ? plain : new EnglishFieldReader(plain, pairs);
    }
  }
}

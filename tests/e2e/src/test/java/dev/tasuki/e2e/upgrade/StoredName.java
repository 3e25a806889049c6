package dev.tasuki.e2e.upgrade;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.WithEnglish;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.TreeMap;

/**
 * One name in stored JSON: {@code .field}, {@code =value} of an enum, {@code property=subtype}, or
 * {@code :name} of an action's answer type. Lists, maps and optionals have no names of their own.
 *
 * @param owner the type in whose JSON it stands
 */
record StoredName(JavaType owner, String name) {
  static final JavaType NOTHING = typeOf(void.class);
  private static final JavaType TEXT_SCHEMA =
      Json.mapper()
          .getTypeFactory()
          .constructFromCanonical("dev.tasuki.catalogue.SchemaReader$TextSchema");

  static JavaType typeOf(Type type) {
    return content(Json.mapper().constructType(type));
  }

  private static JavaType content(JavaType type) {
    return type.getContentType() == null ? type : content(type.getContentType());
  }

  /** The names in a type's JSON, each with the type of what stands under it. */
  static Map<String, JavaType> in(JavaType type) {
    Class<?> raw = type.getRawClass();
    Map<String, JavaType> names = new TreeMap<>();
    if (!raw.getName().startsWith("dev.tasuki.")) {
      return names;
    }
    if (raw.isAnnotationPresent(TypeName.class)) {
      names.put(":" + raw.getAnnotation(TypeName.class).value(), NOTHING);
    }
    if (raw.isEnum()) {
      for (Object constant : raw.getEnumConstants()) {
        names.put("=" + Json.convert(constant, String.class), NOTHING);
      }
    } else if (raw.isAnnotationPresent(JsonSubTypes.class)) {
      String property = raw.getAnnotation(JsonTypeInfo.class).property();
      for (JsonSubTypes.Type subtype : raw.getAnnotation(JsonSubTypes.class).value()) {
        names.put(property + "=" + subtype.name(), typeOf(subtype.value()));
      }
    } else if (raw.isSealed()) {
      for (Class<?> variant : raw.getPermittedSubclasses()) {
        in(typeOf(variant)).forEach(names::putIfAbsent);
      }
    } else {
      names.putAll(fields(Json.mapper().getSerializationConfig().introspect(type)));
    }
    return names;
  }

  private static Map<String, JavaType> fields(BeanDescription bean) {
    if (bean.findJsonValueAccessor() != null) {
      return in(content(bean.findJsonValueAccessor().getType()));
    }
    Map<String, JavaType> fields = new TreeMap<>();
    for (BeanPropertyDefinition field : bean.findProperties()) {
      if (field.couldSerialize()) {
        JavaType type =
            field.getAccessor().hasAnnotation(BothLanguages.class)
                ? TEXT_SCHEMA
                : content(field.getAccessor().getType());
        boolean unwrapped = field.getAccessor().hasAnnotation(JsonUnwrapped.class);
        WithEnglish english = field.getAccessor().getAnnotation(WithEnglish.class);
        if (english != null) {
          fields.put("." + english.value(), typeOf(String.class));
        }
        fields.putAll(unwrapped ? in(type) : Map.of("." + field.getName(), type));
      }
    }
    return fields;
  }
}

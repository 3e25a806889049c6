package dev.tasuki.activities.aws.sdk;

import dev.tasuki.catalogue.aws.operation.AwsService;
import dev.tasuki.catalogue.aws.operation.AwsShape;
import dev.tasuki.catalogue.aws.operation.AwsShape.Member;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.MomentText;
import dev.tasuki.values.type.Values;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.core.SdkField;
import software.amazon.awssdk.core.SdkPojo;
import software.amazon.awssdk.core.document.Document;
import software.amazon.awssdk.core.traits.ListTrait;
import software.amazon.awssdk.core.traits.MapTrait;
import software.amazon.awssdk.core.util.SdkAutoConstructList;
import software.amazon.awssdk.core.util.SdkAutoConstructMap;
import software.amazon.awssdk.utils.builder.Buildable;

/** Plain values to the SDK's objects and back, named as the service's model names them. */
final class SdkValues {
  private final AwsService service;

  SdkValues(AwsService service) {
    this.service = service;
  }

  /**
   * Sets the fields of a builder.
   *
   * @throws RunbookException {@code INPUT_INVALID}; it names no value, since that may be a secret
   */
  void fill(SdkPojo builder, String shape, Map<?, ?> given, String path) {
    Map<String, SdkField<?>> fields = fields(builder);
    given.forEach((name, value) -> {
      String at = path + "." + name;
      Member member = service.shape(shape).member(name.toString()).orElse(null);
      SdkField<?> field = member == null ? null : field(fields, member);
      if (member == null || field == null) {
        throw new RunbookException(RunbookError.INPUT_INVALID, Text.of("aws.no-parameter", at));
      }
      // AWS does not tell a member that is null from one that is absent.
      if (value != null) {
        field.set(builder, toSdk(field, member.shape(), value, at));
      }
    });
  }

  private Object toSdk(SdkField<?> field, String shapeName, Object value, String path) {
    AwsShape shape = service.shape(shapeName);
    try {
      return switch (shape.type()) {
        case STRUCTURE -> {
          SdkPojo builder = field.constructor().get();
          fill(builder, shapeName, as(Map.class, value), path);
          yield ((Buildable) builder).build();
        }
        case LIST -> {
          SdkField<?> inner = field.getTrait(ListTrait.class).memberFieldInfo();
          Collection<?> items = as(Collection.class, value);
          yield items.stream()
              .map(item -> toSdk(inner, shape.element().shape(), item, path + "[]"))
              .toList();
        }
        case MAP -> {
          SdkField<?> inner = field.getTrait(MapTrait.class).valueFieldInfo();
          Map<?, ?> entries = as(Map.class, value);
          Map<String, Object> typed = new TreeMap<>();
          entries.forEach((key, item) ->
              typed.put(
                  key.toString(), toSdk(inner, shape.element().shape(), item, path + "." + key)));
          yield typed;
        }
        case STRING, TIMESTAMP, INTEGER, LONG, FLOAT, DOUBLE -> scalar(field, text(value));
        case BOOLEAN ->
            value.equals("true") || (!value.equals("false") && as(Boolean.class, value));
        case BLOB ->
            SdkBytes.fromByteArray(
                value instanceof byte[] bytes ? bytes : Base64.getDecoder().decode(text(value)));
        case DOCUMENT -> document(value);
      };
    } catch (IllegalArgumentException | ArithmeticException e) {
      String type =
          shape.type() == AwsShape.Type.BLOB
              ? "Base64"
              : shape.type().name().toLowerCase(Locale.ROOT);
      throw new RunbookException(RunbookError.INPUT_INVALID, Text.of("aws.wrong-type", path, type));
    }
  }

  private static <T> T as(Class<T> type, Object value) {
    if (!type.isInstance(value)) {
      throw new IllegalArgumentException();
    }
    return type.cast(value);
  }

  private static String text(Object value) {
    return value instanceof Number || value instanceof Boolean || value instanceof Instant
        ? value.toString()
        : as(String.class, value);
  }

  /** By the SDK's type: it takes some of the model's strings as numbers or times. */
  private static Object scalar(SdkField<?> field, String text) {
    return switch (field.marshallingType().getTargetClass().getSimpleName()) {
      case "Integer" -> new BigDecimal(text).intValueExact();
      case "Long" -> new BigDecimal(text).longValueExact();
      case "Float" -> new BigDecimal(text).floatValue();
      case "Double" -> new BigDecimal(text).doubleValue();
      case "BigDecimal" -> new BigDecimal(text);
      case "Instant" -> MomentText.parse(text).orElseThrow(IllegalArgumentException::new);
      default -> text;
    };
  }

  private static Document document(@Nullable Object value) {
    return switch (value) {
      case null -> Document.fromNull();
      case Map<?, ?> entries -> {
        Document.MapBuilder map = Document.mapBuilder();
        entries.forEach((key, item) -> map.putDocument(key.toString(), document(item)));
        yield map.build();
      }
      case List<?> items -> Document.fromList(items.stream().map(SdkValues::document).toList());
      case Number number -> Document.fromNumber(number.toString());
      case Boolean bool -> Document.fromBoolean(bool);
      default -> Document.fromString(value.toString());
    };
  }

  /** The members that AWS sent. */
  SortedMap<String, Object> read(SdkPojo answer, String shape) {
    Map<String, SdkField<?>> fields = fields(answer);
    SortedMap<String, Object> plain = new TreeMap<>();
    for (Member member : service.shape(shape).members()) {
      Optional.ofNullable(field(fields, member))
          // getValueOrDefault alone would make up a client token where AWS sent none.
          .filter(field -> answerHas(answer, field))
          .flatMap(field -> plain(field.getValueOrDefault(answer), member.shape()))
          .ifPresent(value -> plain.put(member.name(), value));
    }
    return plain;
  }

  /** Reads the field twice, because a value that the SDK generates differs on each read. */
  private static boolean answerHas(SdkPojo answer, SdkField<?> field) {
    return !(field.getValueOrDefault(answer) instanceof String text)
        || text.equals(field.getValueOrDefault(answer));
  }

  private Optional<Object> plain(@Nullable Object value, String shape) {
    return switch (value) {
      case null -> Optional.empty();
      case SdkAutoConstructList<?> _, SdkAutoConstructMap<?, ?> _ -> Optional.empty();
      case SdkPojo structure -> Optional.of(read(structure, shape));
      case List<?> items ->
          Optional.of(
              items.stream().flatMap(item -> plain(item, element(shape)).stream()).toList());
      case Map<?, ?> entries -> {
        SortedMap<String, Object> map = new TreeMap<>();
        entries.forEach((key, item) ->
            plain(item, element(shape)).ifPresent(known -> map.put(String.valueOf(key), known)));
        yield Optional.of(map);
      }
      case Document json -> Optional.ofNullable(json(json));
      case SdkBytes bytes ->
          Optional.of(Base64.getEncoder().encodeToString(bytes.asByteArrayUnsafe()));
      case Instant time -> Optional.of(time.toString());
      case BigDecimal amount -> Optional.of(amount.toPlainString());
      case Integer _, Long _ -> Optional.of(((Number) value).longValue());
      // JSON has no NaN. By way of text, so that the float 0.1 stays 0.1.
      case Number real ->
          Double.isFinite(real.doubleValue())
              ? Optional.of(Double.valueOf(real.toString()))
              : Optional.empty();
      default -> Optional.of(value);
    };
  }

  private static @Nullable Object json(Document document) {
    if (document.isMap()) {
      SortedMap<String, @Nullable Object> fields = new TreeMap<>();
      document.asMap().forEach((name, field) -> fields.put(name, json(field)));
      return fields;
    }
    if (document.isList()) {
      return document.asList().stream().map(SdkValues::json).toList();
    }
    return document.isNumber()
        ? Values.fromCel(Json.read(document.asNumber().stringValue(), Number.class)).orElseThrow()
        : document.unwrap();
  }

  private String element(String name) {
    return service.shape(name).element().shape();
  }

  /** Where Java reserves the name, as with {@code Return}, the field is named like its getter. */
  private static @Nullable SdkField<?> field(Map<String, SdkField<?>> fields, Member member) {
    return fields.get(fields.containsKey(member.sdkName()) ? member.sdkName() : member.name());
  }

  private static Map<String, SdkField<?>> fields(SdkPojo object) {
    Map<String, SdkField<?>> byName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    object.sdkFields().forEach(field -> byName.put(field.memberName(), field));
    return byName;
  }
}

package dev.tasuki.catalogue.answer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.tasuki.catalogue.masking.CredentialNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Masks possible credentials anywhere in an object, keeping its structure. It covers Secret values
 * (also in nested Secrets), environment variable values, annotations and fields named like
 * credentials, object copies in annotations, and whatever {@link Masks} finds in other text.
 */
public final class CredentialMasking {
  /** The placeholder for a masked value. */
  public static final String MARK = "(hidden)";

  /** A longer annotation of a Secret may be a copy of it. */
  private static final int SECRET_ANNOTATION = 512;

  private static final Pattern ENVIRONMENT =
      Pattern.compile("(?:.*[a-z])?(?:env|Env|envs|Envs|(?:env|Env)(?:Vars?|ironment))");
  private static final Pattern CREDENTIAL =
      Pattern.compile(
          "(?i).*(?:password|passwd|passphrase|token|private-?_?key|secret-?_?(?:access-?_?)?key"
              + "|access-?_?key|api-?_?key|client-?_?secret|credential)s?");
  private static final Pattern CREDENTIAL_ANNOTATION =
      Pattern.compile("(?i).*(?:token|passw|passphrase|secret|credential|api-?key|private-?key).*");

  /** Matches what stands in the place of a masked value. */
  public static final Pattern MARKS = Pattern.compile("\\(hidden(?: #[0-9a-f]{4,16}| [0-9]+)?\\)");

  private static final Pattern COPY = Pattern.compile("(?i).*last-?applied.*");

  private static final Set<String> COMMAND_LINES = Set.of("command", "args");

  private final BiFunction<String, JsonNode, String> mask;

  private CredentialMasking(BiFunction<String, JsonNode, String> mask) {
    this.mask = mask;
  }

  /** A copy in which every such value is {@link #MARK}. */
  public static JsonNode in(JsonNode object) {
    return in(object, (path, value) -> MARK);
  }

  /**
   * A copy in which every such value is what the mask makes of it.
   *
   * @param mask of the path and the value
   */
  public static JsonNode in(JsonNode object, BiFunction<String, JsonNode, String> mask) {
    return new CredentialMasking(mask).seen("", "", object);
  }

  private JsonNode seen(String path, String key, JsonNode value) {
    return switch (value) {
      case ObjectNode map -> map(path, key, map);
      case ArrayNode list -> list(path, key, list);
      case TextNode text ->
          hides(key, text)
              ? masked(path, text)
              : TextNode.valueOf(Masks.over(text.textValue(), within(path)));
      case JsonNode other -> other;
    };
  }

  private JsonNode map(String path, String key, ObjectNode map) {
    boolean secret = map.path("kind").asText().equals("Secret");
    boolean header =
        key.equals("httpHeaders") && CredentialNames.holdsCredential(map.path("name").asText());
    boolean variable = (isEnvironment(key) || header) && map.has("name") && map.has("value");
    boolean variables = isEnvironment(key) && !map.has("name");
    ObjectNode copy = map.objectNode();
    map.properties()
        .forEach(field -> {
          String name = field.getKey();
          String at = path + "/" + name;
          JsonNode value = field.getValue();
          boolean all =
              name.equals("stringData")
                  || (secret && name.equals("data"))
                  || (variable && name.equals("value"))
                  || (variables && value.isValueNode());
          if (all) {
            copy.set(name, whole(at, value));
          } else if (name.equals("annotations") && value instanceof ObjectNode notes) {
            copy.set(name, annotations(at, secret, notes));
          } else if (COMMAND_LINES.contains(name) && isWords(value)) {
            copy.set(name, words(at, name, map));
          } else {
            copy.set(name, seen(at, name, value));
          }
        });
    return copy;
  }

  private JsonNode list(String path, String key, ArrayNode list) {
    ArrayNode copy = list.arrayNode();

    for (int i = 0; i < list.size(); i++) {
      String at = path + "/" + i;
      JsonNode item = list.get(i);
      // Such as NAME=value; a field that is called so and no list may say which one this is.
      copy.add(isEnvironment(key) && item.isValueNode() ? masked(at, item) : seen(at, key, item));
    }
    return copy;
  }

  private static boolean isWords(JsonNode value) {
    return value.isArray() && value.valueStream().allMatch(JsonNode::isTextual);
  }

  /** A container's {@code args} go on where its {@code command} ends. */
  private JsonNode words(String path, String name, ObjectNode container) {
    List<String> words = new ArrayList<>();
    if (name.equals("args")) {
      container.path("command").forEach(word -> words.add(word.asText()));
    }
    int first = words.size();
    container.path(name).forEach(word -> words.add(word.asText()));
    ArrayNode copy = container.arrayNode();
    Masks.overWords(words, within(path)).subList(first, words.size()).forEach(copy::add);
    return copy;
  }

  /** The mask for a credential that is only a part of the text at this path. */
  private UnaryOperator<String> within(String path) {
    return part -> mask.apply(path, TextNode.valueOf(part));
  }

  private JsonNode annotations(String path, boolean secret, ObjectNode annotations) {
    ObjectNode copy = annotations.objectNode();
    annotations
        .properties()
        .forEach(field -> {
          String name = field.getKey();
          String at = path + "/" + name;
          boolean hide =
              hidesAnnotation(name)
                  || (secret && field.getValue().asText().length() > SECRET_ANNOTATION);
          copy.set(name, hide ? whole(at, field.getValue()) : seen(at, "", field.getValue()));
        });
    return copy;
  }

  static boolean hidesAnnotation(String name) {
    return COPY.matcher(name).matches() || CREDENTIAL_ANNOTATION.matcher(name).matches();
  }

  /** All of it, leaf by leaf. */
  private JsonNode whole(String path, JsonNode value) {
    return switch (value) {
      case ObjectNode map -> {
        ObjectNode copy = map.objectNode();
        map.properties()
            .forEach(field ->
                copy.set(field.getKey(), whole(path + "/" + field.getKey(), field.getValue())));
        yield copy;
      }
      case ArrayNode list -> {
        ArrayNode copy = list.arrayNode();
        for (int i = 0; i < list.size(); i++) {
          copy.add(whole(path + "/" + i, list.get(i)));
        }
        yield copy;
      }
      case JsonNode scalar -> masked(path, scalar);
    };
  }

  private JsonNode masked(String path, JsonNode value) {
    return TextNode.valueOf(mask.apply(path, value));
  }

  private static boolean isEnvironment(String key) {
    return ENVIRONMENT.matcher(key).matches();
  }

  /** Whether a field of this name and value looks like a credential. */
  public static boolean hides(String key, JsonNode scalar) {
    return scalar.isTextual()
        && CREDENTIAL.matcher(key).matches()
        && !CredentialNames.isHarmlessToken(key);
  }

  /** Whether a text has a mark from this masking, which would take the place of the real value. */
  public static boolean isMarked(String text) {
    return MARKS.matcher(text).find();
  }
}

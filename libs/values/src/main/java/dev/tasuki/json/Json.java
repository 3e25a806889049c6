package dev.tasuki.json;

/**
 * The released name of {@link dev.tasuki.values.json.Json}.
 *
 * @deprecated use {@link dev.tasuki.values.json.Json}
 */
@Deprecated
public final class Json extends dev.tasuki.values.json.Json {
  private Json() {}
}

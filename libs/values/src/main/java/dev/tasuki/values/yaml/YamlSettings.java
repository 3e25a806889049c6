package dev.tasuki.values.yaml;

import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.LoadSettingsBuilder;

/** The settings with which any YAML from outside is parsed. */
public final class YamlSettings {
  private static final int LARGEST_BUFFER = 32 * 1024 * 1024;

  private YamlSettings() {}

  /**
   * The parser fails if an emoji straddles the end of its buffer, so the buffer holds all text. A
   * placeholder such as {@code {{ name }}} is a key that is a mapping, and is left to the caller.
   */
  public static LoadSettingsBuilder forLength(long characters) {
    return LoadSettings.builder()
        .setAllowNonScalarKeys(true)
        .setBufferSize(Math.clamp(characters + 1, 1024, LARGEST_BUFFER));
  }
}

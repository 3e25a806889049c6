package dev.tasuki.values.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;

final class YamlSettingsTest {
  @ParameterizedTest
  @ValueSource(strings = {"", "a"})
  void anEmojiIsReadAtAnyPosition(String before) {
    String text = before + "🔥".repeat(2_000);

    assertThat(new Load(YamlSettings.forLength(text.length()).build()).loadFromString(text))
        .isEqualTo(text);
  }

  @Test
  void aPlaceholderDoesNotMakeTheOtherEntriesUnreadable() {
    String text = "name: shop\nimage: {{ image }}\n";

    Object read = new Load(YamlSettings.forLength(text.length()).build()).loadFromString(text);

    assertThat(read).extracting("name").isEqualTo("shop");
  }
}

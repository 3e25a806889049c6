package dev.tasuki.activities.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class YamlValuesTest {
  private static Optional<String> replaced(String text, String address, String value) {
    YamlValue old =
        YamlValues.of(text).stream()
            .filter(one -> one.address().equals(address))
            .findFirst()
            .orElseThrow();
    return YamlValues.replace(text, old, value);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "# The limit.\nlimits:\n    memory:   96Mi  # Measured.\n\ncpu: 1",
        "limits:\r\n  memory: \"96Mi\"\r\n",
        "\uFEFFlimits: { cpu: 1, memory: '96Mi' }\n",
        "# 上限 🙂🙂\nnote: 🙂\nlimits:\n  memory: 96Mi\n",
        "name: {{ .Release.Name }}\nlimits:\n  memory: 96Mi\n",
        "loop: &loop [*loop]\nlimits:\n  memory: 96Mi\n",
        "only a text\n---\nlimits:\n  memory: 96Mi\n",
        "{\"limits\": {\"memory\": \"96Mi\"}}",
        "---\n---\nother: 1\n---\nlimits:\n  memory: 96Mi\n...\n"
      })
  void onlyTheValueChanges(String text) {
    assertThat(replaced(text, "limits.memory", "144Mi")).contains(text.replace("96Mi", "144Mi"));
  }

  @Test
  void aValueHasItsObjectItsNamedPathAndItsLine() {
    String text =
        "a: 1\n---\nkind: Pod\nmetadata: { name: api, namespace: shop }\nspec:\n  containers:\n    - image: one\n      name: main\n";
    assertThat(YamlValues.of(text))
        .extracting(YamlValue::address, YamlValue::line)
        .contains(tuple("shop/Pod/api spec.containers.main.image", 7));
    assertThat(YamlValues.of("\uFEFF" + text)).extracting(YamlValue::line).startsWith(1, 3);
  }

  @Test
  void textThatWouldBecomeANumberIsQuoted() {
    assertThat(replaced("port: http\n", "port", "8080")).contains("port: \"8080\"\n");
    assertThat(replaced("port: 8081\n", "port", "8080")).contains("port: 8080\n");
  }

  @Test
  void aValueThatAnAliasRepeatsIsNotReplaced() {
    assertThat(replaced("api: &size { memory: 96Mi }\nweb: *size\n", "api.memory", "144Mi"))
        .isEmpty();
    assertThat(replaced("api: &size 96Mi\nweb: *size\n", "api", "144Mi")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"1\nother: 2", "a # b", "a: b", "*alias", "\"", ""})
  void aValueThatWouldBeMoreThanAValueIsNotWritten(String value) {
    assertThat(replaced("limit: 96Mi\n", "limit", value)).isEmpty();
  }

  @Test
  void aValueThatIsNestedTooDeeplyIsLeftOut() {
    String deep = "[".repeat(45) + "x" + "]".repeat(45);
    assertThat(YamlValues.of("a: " + deep + "\nb: 1\n"))
        .extracting(YamlValue::address)
        .containsExactly("b");
    assertThat(YamlValues.of("[".repeat(20_000))).isEmpty();
  }

  @Test
  void aTemplateAndAFileThatStandsForMillionsOfValuesHaveNone() {
    assertThat(YamlValues.of("name: {{ .Release.Name }}-api\n{{- end }}\n")).isEmpty();
    String laughs =
        IntStream.range(1, 12)
            .mapToObj(i -> "a%d: &a%d [*a%d, *a%3$d, *a%3$d, *a%3$d]\n".formatted(i, i, i - 1))
            .collect(Collectors.joining("", "a0: &a0 [x]\n", ""));
    assertThat(YamlValues.of(laughs)).isEmpty();
  }
}

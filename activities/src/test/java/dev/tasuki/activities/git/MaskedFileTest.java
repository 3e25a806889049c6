package dev.tasuki.activities.git;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.answer.FieldPlace;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.yaml.edit.SourceParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class MaskedFileTest {
  static Stream<String> files() throws IOException {
    String all = Files.readString(Path.of("src/test/resources/masking/repository-files.txt"));
    return Stream.of(all.split("(?m)^=== .*\n", -1))
        .skip(1)
        .flatMap(file -> Stream.of(file, file.replace("\n", "\r\n"), "\uFEFF# 🍣\n" + file));
  }

  private static List<String> lines(String text) {
    MaskedFile file = new MaskedFile(text, FieldPlace.ROOT);
    return IntStream.range(0, (int) text.lines().count()).mapToObj(file::line).toList();
  }

  @Test
  void aValueKeepsItsNullsAndDigits() {
    String json =
        "{\"amount\":12345678901234567.89,\"count\":12345678901234567890,\"limits\":[1,null],\"owner\":null}";
    String text =
        "amount: 12345678901234567.89\ncount: 12345678901234567890\nlimits: [1, null]\nowner: ~\n";

    Object value =
        new MaskedFile(text, FieldPlace.ROOT)
            .value(SourceParser.documents(text).orElseThrow().getFirst());

    assertThat(Json.write(Objects.requireNonNull(value))).isEqualTo(json);
  }

  @ParameterizedTest
  @MethodSource("files")
  void plantedValuesAreHiddenAndMarkedLinesStay(String marked) {
    String text = marked.replace(" ✓", "");
    MaskedFile file = new MaskedFile(text, FieldPlace.ROOT);

    assertThat(lines(text))
        .noneMatch(line -> line.contains("hunter"))
        .containsAll(
            marked
                .lines()
                .filter(line -> line.endsWith("✓"))
                .map(line -> line.replace("✓", "").strip())
                .toList());
    assertThat(YamlValues.of(text)).map(file::shown).noneMatch(value -> value.contains("hunter"));
    assertThat(file.text()).doesNotContain("hunter");
    assertThat(SourceParser.documents(text).orElse(List.of()))
        .allSatisfy(
            document -> assertThat(file.value(document)).asString().doesNotContain("hunter"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"auth", "passport", "token-service", "webhook", "external-secrets", "api-key"})
  void theNameOfAContainerOrSubchartHidesNothing(String name) {
    String text =
        """
        kind: Pod
        metadata: { name: NAME }
        spec:
          containers:
            - name: NAME
              image: NAME:v2
              args: [--workers, "4"]
        ---
        NAME:
          replicaCount: 2
          image: { repository: acme/NAME, tag: 286a068c1f0e4d5b9a7c3e2f1d0b8a6c4e2f0a1b }
          resources: { limits: { memory: 512Mi } }
        """
            .replace("NAME", name);
    MaskedFile file = new MaskedFile(text, FieldPlace.ROOT);

    assertThat(lines(text)).isEqualTo(text.lines().map(String::strip).toList());
    assertThat(YamlValues.of(text))
        .isNotEmpty()
        .allMatch(value -> file.isPlain(value) && file.shown(value).equals(value.value()));
  }

  @Test
  void aVariableCanBeEditedOnlyIfAFindingWouldShowIt() {
    String text = "env: { DB_HOST: db, DB_PASSWORD: db, PAYMENTS: correct-horse-battery }";
    MaskedFile file = new MaskedFile(text, FieldPlace.ROOT);

    assertThat(YamlValues.of(text)).map(file::isPlain).containsExactly(true, false, false);
    assertThat(YamlValues.of(text)).map(file::shown).containsOnly("***");
  }

  @Test
  void aListThatContainsItselfIsHidden() {
    assertThat(lines("env: &a [hunter, *a]")).containsExactly("env: ***");
  }
}

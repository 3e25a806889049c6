package dev.tasuki.diagnosis.errors;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.values.message.ResourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ErrorTableTest {
  private static final Path LINES = Path.of("src/test/resources/errors");

  static List<String> files() {
    return ErrorTable.SHIPPED;
  }

  @Test
  void everyFileIsLoaded() throws IOException {
    try (Stream<Path> files =
        Files.list(Path.of("src/main/resources/dev/tasuki/diagnosis/errors"))) {
      assertThat(files.map(file -> file.getFileName().toString().replace(".yaml", "")))
          .containsExactlyInAnyOrderElementsOf(ErrorTable.SHIPPED);
    }
  }

  @ParameterizedTest
  @MethodSource("files")
  void eachLineGetsItsRowAndAHealthyOneGetsNone(String file) throws IOException {
    List<String[]> lines =
        Files.readAllLines(LINES.resolve(file + ".txt")).stream()
            .filter(line -> line.contains("\t") && !line.startsWith("# "))
            .map(line -> line.split("\t", 2))
            .toList();

    assertThat(lines)
        .isNotEmpty()
        .allSatisfy(line ->
            assertThat(ErrorTable.shipped().find(line[1]).map(KnownError::id).orElse(file + ":-"))
                .as(line[1])
                .isEqualTo(file + ":" + line[0]));
  }

  @ParameterizedTest
  @MethodSource("files")
  void eachRowHasItsOwnIdBothLanguagesAndANextStep(String file) {
    List<KnownError> rows =
        ErrorFile.phrases(file, ResourceText.of(ErrorTable.class, file + ".yaml")).stream()
            .map(ErrorPhrase::row)
            .distinct()
            .toList();

    assertThat(rows).extracting(KnownError::id).doesNotHaveDuplicates();
    assertThat(rows)
        .allSatisfy(row -> {
          assertThat(row.meaning().english()).endsWith(".");
          assertThat(row.meaning().in(Locale.JAPANESE)).endsWith("。");
          assertThat(row.next().isEmpty()).as(row.id()).isEqualTo(row.isEveryday());
        });
  }

  @ParameterizedTest
  @CsvSource({
    "a DISK is full now,true",
    "disk full,true",
    "ramdisk is full,false",
    "disk is fully used,false",
    "full disk,false"
  })
  void aPhraseMatchesWholeWordsInTheirOrder(String line, boolean matches) {
    assertThat(
            ErrorTable.shipped()
                .withNormal(List.of("disk*full"))
                .find(line)
                .filter(row -> row.id().equals("own:normal"))
                .isPresent())
        .isEqualTo(matches);
  }
}

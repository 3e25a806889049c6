package dev.tasuki.values.type;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class FileReferenceTest {
  private static final String EMPTY =
      "sha256:e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";

  static Stream<Arguments> names() {
    return Stream.of(
        Arguments.of("注文 一覧 (1).csv", "注文_一覧_1_.csv"),
        Arguments.of("テ\u3099ータ.csv", "データ.csv"),
        Arguments.of("../../etc/passwd", "passwd"),
        Arguments.of("C:\\Users\\me\\a.txt", "a.txt"),
        Arguments.of("..", "_."),
        Arguments.of("-rf", "_rf"),
        Arguments.of("folder/", "file"),
        Arguments.of("a\"\r\n$(b);'.sh", "a_b_.sh"),
        Arguments.of("a\u202Etxt.exe", "a_txt.exe"),
        Arguments.of("𠮷".repeat(300) + ".gz", "𠮷".repeat(57) + ".gz"),
        Arguments.of("x".repeat(300), "x".repeat(60)));
  }

  @ParameterizedTest
  @MethodSource("names")
  void anyNameBecomesASafeOneThatCanBeReadAgain(String given, String safe) {
    FileReference file = FileReference.of(given, new byte[0]);

    assertThat(file).isEqualTo(new FileReference(safe, 0, EMPTY));
    assertThat(FileReference.parse(file.written())).contains(file);
  }

  @Test
  void theWrittenFormIsStoredAndNeverChanges() {
    assertThat(FileReference.of("a.csv", new byte[0]).written()).isEqualTo("file:a.csv/0/" + EMPTY);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "file:../0/", "file:a b/0/", "file:a/00/", "file:a/-1/", "file:/0/"})
  void nothingElseIsAReference(String beginning) {
    assertThat(FileReference.parse(beginning + EMPTY)).isEmpty();
  }
}

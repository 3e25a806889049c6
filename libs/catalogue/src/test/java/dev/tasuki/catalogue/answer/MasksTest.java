package dev.tasuki.catalogue.answer;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class MasksTest {
  static List<String> secretLines() throws IOException {
    return lines("secret-lines.txt");
  }

  static List<String> harmlessLines() throws IOException {
    return lines("harmless-lines.txt");
  }

  private static List<String> lines(String file) throws IOException {
    return Files.readAllLines(Path.of("src/test/resources/masking", file)).stream()
        .filter(line -> !line.startsWith("# "))
        .toList();
  }

  @AfterEach
  void forgetOwnPatterns() {
    Masks.useOwnPatterns(List.of());
  }

  @ParameterizedTest
  @MethodSource("secretLines")
  void noPlantedSecretRemainsWhateverStandsAroundIt(String line) throws IOException {
    Random random = new Random(line.hashCode());
    List<String> noise = harmlessLines();
    for (int round = 0; round < 30; round++) {
      String secret = "Zq7" + Long.toString(random.nextLong(1L << 55, 1L << 62), 36);
      String gap = List.of(" | ", "\n", "\r\n").get(random.nextInt(3));
      String masked =
          Masks.over(
              noise.get(random.nextInt(noise.size()))
                  + gap
                  + line.replace("@@", secret)
                  + gap
                  + noise.get(random.nextInt(noise.size())));
      assertThat(masked)
          .doesNotContain(secret.substring(0, 6), secret.substring(secret.length() - 6));
      assertThat(Masks.over(masked)).isEqualTo(masked);
    }
  }

  @ParameterizedTest
  @MethodSource("harmlessLines")
  void whatOnlyLooksLikeASecretStays(String line) {
    assertThat(Masks.overLog(line)).isEqualTo(line);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          password=hunter2 and more|password=*** and more
          {"client_secret": "a b", "x": 1}|{"client_secret": "***", "x": 1}
          --token=abc --verbose|--token=*** --verbose
          Authorization: Bearer abcdefgh.ijk|Authorization: Bearer ***
          sent Basic c2hvcDpodW50ZXIy twice|sent Basic *** twice
          postgres://shop:hunter2@db:5432/shop|postgres://shop:***@db:5432/shop
          mysql -pswordfish -h db; ls|mysql -p*** -h db; ls
          to=%2Fcb%3Ftoken%3Dabc%26page%3D2|to=%2Fcb%3Ftoken%3D***%26page%3D2
          "prod/db-password": swordfish was refused|"prod/db-password": *** was refused
          volume password: swordfish was refused|volume password: *** was refused
          found AKIAIOSFODNN7EXAMPLE here|found *** here
          """)
  void whatStandsBesideASecretStays(String text, String masked) {
    assertThat(Masks.over(text)).isEqualTo(masked);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "aiko.sato+shop@example.co.jp",
        "aiko%40example.com",
        "4111111111111111",
        "5555 5555 5555 4444",
        "3530-1113-3330-0000",
        "3782 822463 10005"
      })
  void aLogLosesMailAddressesAndCardNumbers(String value) {
    assertThat(Masks.overLog("declined (" + value + ").")).isEqualTo("declined (***).");
    assertThat(Masks.over(value)).isEqualTo(value);
  }

  @Test
  void aSecretThatIsAWordOfItsOwnIsMaskedWhole() {
    assertThat(Masks.overWords(List.of("redis-cli", "-a", "two words", "ping"), _ -> "#"))
        .containsExactly("redis-cli", "-a", "#", "ping");
  }

  @Test
  void aTeamsPatternMasksItsMatchOrItsFirstGroup() {
    Masks.useOwnPatterns(List.of("CUST-[0-9]{6}", "pin ([0-9]{4})"));
    assertThat(Masks.over("CUST-123456 has pin 1234")).isEqualTo("*** has pin ***");
    assertThat(List.of("(", "x*", "(?<=a)b")).noneMatch(Masks::isUsablePattern);
  }

  @Test
  void aPrivateKeyIsMaskedAlsoWithoutItsEnd() {
    String key = "-----BEGIN RSA PRIVATE KEY-----\nMIIEow\nabc";
    assertThat(Masks.over("a\n" + key + "\n-----END RSA PRIVATE KEY-----\nb"))
        .doesNotContain("MIIEow", "abc")
        .startsWith("a\n")
        .endsWith("\nb");
    assertThat(Masks.over("a\n" + key)).doesNotContain("MIIEow", "abc");
  }

  /** A search that began anew at each repetition would not end. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "secret",
        "a:",
        "://",
        "eyJ-",
        "a@b.",
        "/hooks/",
        "--token-",
        "token: the ",
        "%2525"
      })
  void aLongRepetitionOfOneWordIsRead(String word) {
    String text = word.repeat(150_000 / word.length());
    assertThat(Masks.overLog(text)).isEqualTo(text);
  }

  @Test
  void anObjectLosesTheCredentialsInItsCommandsProbesAndFiles() {
    JsonNode object =
        Json.read(
            """
            {"spec":{"command":["redis-cli"],"args":["-a","hunter1"],"httpGet":{"path":"/?token=hunter2","httpHeaders":[{"name":"Authorization","value":"hunter3"}]}},
             "data":{"app.conf":"host=db\\npassword=hunter4\\n","nextPageToken":"page-2"}}\
            """,
            JsonNode.class);
    assertThat(CredentialMasking.in(object).toString())
        .doesNotContain("hunter")
        .contains("redis-cli", "host=db", "page-2");
  }

  @Test
  void aFieldKeepsAnAccessKeyIdOnlyIfItHoldsNothingElse() {
    String id = "AKIAIOSFODNN7EXAMPLE";
    assertThat(Masks.overField(id)).isEqualTo(id);
    assertThat(Masks.overField(id + " password=hunter22")).isEqualTo("*** password=***");
    Masks.useOwnPatterns(List.of("AKIA.*"));
    assertThat(Masks.overField(id)).isEqualTo("***");
  }
}

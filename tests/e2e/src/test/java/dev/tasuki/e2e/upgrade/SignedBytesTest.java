package dev.tasuki.e2e.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.SignedAs;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Signature;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each file holds the bytes that release cd19ba73 signs for one record. The files never change. */
final class SignedBytesTest {
  private static final SigningKeys KEYS = SigningKeys.make("starter-1");

  /** Two types with one name fail here: the signature of one would fit the other. */
  private static final Map<String, Class<?>> TYPES =
      ProductClasses.annotatedWith(SignedAs.class).stream()
          .collect(Collectors.toMap(Signed::nameOf, type -> type));

  static List<Path> files() throws IOException {
    Path folder = Path.of(System.getProperty("basedir", "."), "src/test/resources/signed/cd19ba73");
    try (Stream<Path> files = Files.list(folder)) {
      return files.sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("files")
  void aRecordIsSignedOverTheSameBytesAsInTheRelease(Path file) throws Exception {
    String released = Files.readString(file);
    String[] lines = released.split("\n", 2);
    Class<?> type = TYPES.get(lines[0].split("/", -1)[1]);
    Record body = (Record) Json.read(lines[1], requireNonNull(type, lines[0]));
    assertThat(Json.write(body)).isEqualTo(lines[1]);

    Signature check = Signature.getInstance("Ed25519");
    check.initVerify(KEYS.pair().getPublic());
    check.update(released.getBytes(UTF_8));
    String signature = KEYS.signer().sign(body).signature().orElseThrow();
    assertThat(check.verify(Base64.getDecoder().decode(signature))).isTrue();
  }
}

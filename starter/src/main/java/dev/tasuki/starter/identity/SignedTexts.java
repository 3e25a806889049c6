package dev.tasuki.starter.identity;

import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.values.error.RunbookException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A record with its signature as one word, for a header or a cookie. */
final class SignedTexts {
  private static final Pattern FORM = Pattern.compile("([\\w-]+)\\.([\\w-]+)\\.([\\w-]+)");

  private SignedTexts() {}

  static String write(String json, Signed<?> signed) {
    return Stream.of(json, signed.keyId().orElseThrow(), signed.signature().orElseThrow())
        .map(part -> encoded(part.getBytes(StandardCharsets.UTF_8)))
        .collect(Collectors.joining("."));
  }

  /** Empty unless a known key has signed it as it stands, as this kind of record. */
  static <T extends Record> Optional<T> read(
      String word, Function<String, T> kind, Verifier verifier) {
    Matcher parts = FORM.matcher(word);
    if (!parts.matches()) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          verifier.verify(
              new Signed<>(
                  kind.apply(decoded(parts.group(1))),
                  Optional.of(decoded(parts.group(2))),
                  Optional.of(decoded(parts.group(3))))));
    } catch (RunbookException | IllegalArgumentException forged) {
      return Optional.empty();
    }
  }

  static String encoded(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  private static String decoded(String part) {
    return new String(Base64.getUrlDecoder().decode(part), StandardCharsets.UTF_8);
  }
}

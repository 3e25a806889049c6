package dev.tasuki.starter.alert.sender;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.HashCode;
import com.google.common.hash.HashFunction;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.io.BaseEncoding;
import dev.tasuki.configuration.alert.HmacForm;
import dev.tasuki.starter.identity.SecretComparison;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Checks the HMAC of one post. */
record HmacCheck(HmacForm form, AlertDelivery post) {
  private static final Duration SKEW = Duration.ofMinutes(5);
  private static final String ENCODED_KEY = "whsec_";
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{(?:body|timestamp|id)}");

  /** Gives the digest of what was signed, or throws {@code UNAUTHENTICATED}. */
  String verify(List<String> secrets) {
    List<String> shown =
        Pattern.compile("(?:^|[ ,])" + Pattern.quote(form.prefix()) + "([^ ,]+)")
            .matcher(post.header(form.header()))
            .results()
            .map(found -> hex() ? found.group(1).toLowerCase(Locale.ROOT) : found.group(1))
            .toList();
    if (secrets.stream()
        .map(this::signature)
        .noneMatch(
            expected -> shown.stream().anyMatch(one -> SecretComparison.same(one, expected)))) {
      throw new RunbookException(
          RunbookError.UNAUTHENTICATED,
          Text.of("hmac.bad-signature", form.header(), form.signed()));
    }
    if (!form.timestampHeader().isEmpty()) {
      SignedTime.check(post.header(form.timestampHeader()), post.received(), SKEW);
    }
    return hash(Hashing.sha256()).toString();
  }

  private boolean hex() {
    return form.encoding().equals("hex");
  }

  private String signature(String secret) {
    byte[] key = key(secret);
    HashCode code =
        hash(
            switch (form.algorithm()) {
              case "sha1" -> Hashing.hmacSha1(key);
              case "sha512" -> Hashing.hmacSha512(key);
              default -> Hashing.hmacSha256(key);
            });
    return hex() ? code.toString() : BaseEncoding.base64().encode(code.asBytes());
  }

  /** Standard Webhooks hands out its keys in Base64. */
  private byte[] key(String secret) {
    String encoded = secret.startsWith(ENCODED_KEY) ? secret.substring(ENCODED_KEY.length()) : "";
    return form.signed().equals(HmacForm.STANDARD_WEBHOOKS.signed())
            && !encoded.isEmpty()
            && BaseEncoding.base64().canDecode(encoded)
        ? BaseEncoding.base64().decode(encoded)
        : secret.getBytes(UTF_8);
  }

  private HashCode hash(HashFunction function) {
    Hasher hasher = function.newHasher();
    for (String part : PLACEHOLDER.splitWithDelimiters(form.signed(), -1)) {
      switch (part) {
        case HmacForm.BODY -> hasher.putBytes(post.body().asReadOnlyByteBuffer());
        case HmacForm.TIMESTAMP -> hasher.putString(post.header(form.timestampHeader()), UTF_8);
        case HmacForm.ID -> hasher.putString(post.header(form.idHeader()), UTF_8);
        default -> hasher.putString(part, UTF_8);
      }
    }
    return hasher.hash();
  }
}

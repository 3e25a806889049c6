package dev.tasuki.starter.client;

import com.google.common.hash.Hashing;
import com.google.common.io.BaseEncoding;
import java.nio.charset.StandardCharsets;

/** The signature of Standard Webhooks, for which receivers have libraries. */
final class CallbackSignature {
  private static final String PREFIX = "whsec_";

  private CallbackSignature() {}

  /** The key is what follows {@code whsec_} in base64; of any other secret, its bytes. */
  static String of(String secret, String id, long epochSecond, String body) {
    BaseEncoding base64 = BaseEncoding.base64();
    byte[] key =
        secret.startsWith(PREFIX) && base64.canDecode(secret.substring(PREFIX.length()))
            ? base64.decode(secret.substring(PREFIX.length()))
            : secret.getBytes(StandardCharsets.UTF_8);
    return "v1,"
        + base64.encode(
            Hashing.hmacSha256(key)
                .hashString(id + "." + epochSecond + "." + body, StandardCharsets.UTF_8)
                .asBytes());
  }
}

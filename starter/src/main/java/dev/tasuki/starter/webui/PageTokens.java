package dev.tasuki.starter.webui;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import dev.tasuki.starter.console.form.FormValues;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;

/**
 * Binds the token of a history's next page to its run. Temporal's token itself says which history
 * is read, so that of another run must not pass. Tokens last as long as this process.
 */
final class PageTokens {
  static final String PARAMETER = "next_page_token";
  private static final int BYTES = 32;

  private final HashFunction hmac;

  PageTokens() {
    byte[] key = new byte[BYTES];
    new SecureRandom().nextBytes(key);
    hmac = Hashing.hmacSha256(key);
  }

  /** The token of a request, as it was sent; empty for the first page. */
  static ByteString asked(FormValues query) {
    // The UI spells it in both ways.
    String token = query.find(PARAMETER).orElseGet(() -> query.get("nextPageToken"));
    try {
      return ByteString.copyFrom(Base64.getDecoder().decode(token));
    } catch (IllegalArgumentException notBase64) {
      throw query.wrong(PARAMETER);
    }
  }

  ByteString forBrowser(String run, ByteString token) {
    return token.isEmpty() ? token : ByteString.copyFrom(proof(run, token)).concat(token);
  }

  ByteString forTemporal(String run, FormValues query) {
    ByteString sent = asked(query);
    if (sent.isEmpty()) {
      return sent;
    }
    ByteString token = sent.substring(Math.min(BYTES, sent.size()));
    byte[] proof = sent.substring(0, sent.size() - token.size()).toByteArray();
    if (!MessageDigest.isEqual(proof, proof(run, token))) {
      throw new RunbookException(RunbookError.USAGE_WRONG, Text.of("web-ui.old-page"));
    }
    return token;
  }

  private byte[] proof(String run, ByteString token) {
    return hmac.newHasher()
        .putInt(run.length())
        .putString(run, StandardCharsets.UTF_8)
        .putBytes(token.toByteArray())
        .hash()
        .asBytes();
  }
}

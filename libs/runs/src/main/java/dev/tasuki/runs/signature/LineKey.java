package dev.tasuki.runs.signature;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.interfaces.EdECPrivateKey;
import java.util.Base64;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.params.Ed25519PublicKeyParameters;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/** An Ed25519 key that signs text as it stands, so that any tool can check it. Thread-safe. */
public final class LineKey {
  private final Ed25519PrivateKeyParameters key;

  /**
   * Reads a private key.
   *
   * @throws dev.tasuki.values.error.RunbookException {@code KEY_UNUSABLE}
   */
  public LineKey(String id, String privateKey) {
    key =
        new Ed25519PrivateKeyParameters(
            ((EdECPrivateKey) KeyText.readPrivate(id, privateKey)).getBytes().orElseThrow());
  }

  /** Its public half, as tasuki.yml has it. */
  public String publicText() {
    return KeyText.write(key.generatePublicKey());
  }

  /** The signature over the text's UTF-8 bytes, in base64. */
  public String sign(String text) {
    byte[] bytes = text.getBytes(UTF_8);
    byte[] signature = new byte[Ed25519.SIGNATURE_SIZE];
    key.sign(Ed25519.Algorithm.Ed25519, null, bytes, 0, bytes.length, signature, 0);
    return Base64.getEncoder().encodeToString(signature);
  }

  /** Whether the holder of a public key signed this text; false for what is no key or signature. */
  public static boolean fits(String publicKey, String text, String signature) {
    try {
      byte[] bytes = text.getBytes(UTF_8);
      byte[] signed = Base64.getDecoder().decode(signature);
      byte[] point = Base64.getDecoder().decode(publicKey.replace(KeyText.PUBLIC_START, ""));
      return signed.length == Ed25519.SIGNATURE_SIZE
          && Base64.getEncoder().encodeToString(signed).equals(signature)
          && new Ed25519PublicKeyParameters(point)
              .verify(Ed25519.Algorithm.Ed25519, null, bytes, 0, bytes.length, signed, 0);
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}

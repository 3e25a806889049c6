package dev.tasuki.runs.signature;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.security.PublicKey;
import java.util.Base64;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.bouncycastle.crypto.params.Ed25519PublicKeyParameters;
import org.bouncycastle.crypto.signers.Ed25519Signer;

/**
 * Checks signatures against the public keys of starters, or of reviewers, several while they are
 * rotated. Thread-safe.
 *
 * <p>By Bouncy Castle, which takes an eighth of the JDK's time: runs check two signatures, and each
 * handler follows its call to them.
 */
public final class Verifier {
  private final SortedMap<String, Ed25519PublicKeyParameters> keys = new TreeMap<>();

  /** Every attempt of a step carries the same approvals and commands. */
  private final Cache<Signed<?>, Boolean> verified =
      CacheBuilder.newBuilder().maximumSize(1_000).build();

  /**
   * A verifier.
   *
   * @param keys by id
   */
  public Verifier(SortedMap<String, PublicKey> keys) {
    keys.forEach((id, key) -> this.keys.put(id, KeyText.point(key)));
  }

  /**
   * A verifier of keys as {@link KeyText#write(PublicKey)} writes them, by id.
   *
   * @throws RunbookException {@code KEY_UNUSABLE} when one is no such key
   */
  public static Verifier of(SortedMap<String, String> publicKeys) {
    SortedMap<String, PublicKey> keys = new TreeMap<>();
    publicKeys.forEach((id, text) -> keys.put(id, KeyText.readPublic(id, text)));
    return new Verifier(keys);
  }

  /** The public key of an id, as tasuki.yml has it. */
  public Optional<String> publicText(String id) {
    return Optional.ofNullable(keys.get(id)).map(KeyText::write);
  }

  /**
   * What was signed.
   *
   * @throws RunbookException {@code SIGNATURE_REFUSED} when the record is not signed, by a key that
   *     is not known here, or not as it stands
   */
  public <T extends Record> T verify(Signed<T> signed) {
    if (verified.getIfPresent(signed) != null) {
      return signed.body();
    }
    String what = Signed.nameOf(signed.body().getClass());
    Optional<String> id = signed.keyId();
    if (id.isEmpty() || signed.signature().isEmpty()) {
      throw refused(Text.of("signature.missing", what));
    }
    Ed25519PublicKeyParameters key = keys.get(id.get());
    if (key == null) {
      throw refused(
          Text.of(
              "signature.unknown-key", what, shown(id.get()), String.join(", ", keys.keySet())));
    }
    if (!fits(key, signed.body(), signed.signature().get())) {
      throw refused(Text.of("signature.mismatch", what, id.get()));
    }
    verified.put(signed, true);
    return signed.body();
  }

  private static boolean fits(Ed25519PublicKeyParameters key, Record body, String base64) {
    byte[] text = SignedText.of(body);
    Ed25519Signer signature = new Ed25519Signer();
    signature.init(false, key);
    signature.update(text, 0, text.length);
    try {
      return signature.verifySignature(Base64.getDecoder().decode(base64));
    } catch (IllegalArgumentException e) {
      // What is not even base64 fits nothing.
      return false;
    }
  }

  private static String shown(String id) {
    String line = id.replaceAll("[^ -~]", "?");
    return ShortText.of(line, 60);
  }

  private static RunbookException refused(Text why) {
    return new RunbookException(RunbookError.SIGNATURE_REFUSED, why);
  }
}

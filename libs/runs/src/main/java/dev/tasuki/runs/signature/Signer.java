package dev.tasuki.runs.signature;

import dev.tasuki.runs.signed.Signed;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.security.PrivateKey;
import java.security.interfaces.EdECPrivateKey;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Consumer;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.signers.Ed25519Signer;

/**
 * Signs with one private key, Ed25519, through Bouncy Castle like {@link Verifier}. Thread-safe.
 */
public final class Signer {
  private final String id;
  private final Ed25519PrivateKeyParameters key;
  private final Consumer<Signed<?>> recorder;

  /**
   * A signer.
   *
   * @param id of the key, as it stands under {@code keys.verifying}
   */
  public Signer(String id, PrivateKey key) {
    this(id, secret(id, key), _ -> {});
  }

  private Signer(String id, Ed25519PrivateKeyParameters key, Consumer<Signed<?>> recorder) {
    this.id = id;
    this.key = key;
    this.recorder = recorder;
  }

  /**
   * The same, which gives out a signature only after the recorder has taken it without throwing.
   */
  public Signer recordedBy(Consumer<Signed<?>> recorder) {
    return new Signer(id, key, recorder);
  }

  /**
   * A signer of a key as {@link KeyText#write(PrivateKey)} writes it.
   *
   * @throws RunbookException {@code KEY_UNUSABLE} when it is no such key; nothing of it is shown
   */
  public static Signer of(String id, String privateKey) {
    return new Signer(id, KeyText.readPrivate(id, privateKey));
  }

  public String id() {
    return id;
  }

  /** The record with a signature over its type and its canonical text. */
  public <T extends Record> Signed<T> sign(T body) {
    byte[] text = SignedText.of(body);
    Ed25519Signer signature = new Ed25519Signer();
    signature.init(true, key);
    signature.update(text, 0, text.length);
    String base64 = Base64.getEncoder().encodeToString(signature.generateSignature());
    Signed<T> signed = new Signed<>(body, Optional.of(id), Optional.of(base64));
    recorder.accept(signed);
    return signed;
  }

  private static Ed25519PrivateKeyParameters secret(String id, PrivateKey key) {
    if (key instanceof EdECPrivateKey edwards
        && edwards.getParams().getName().equals(KeyText.ALGORITHM)
        && edwards.getBytes().isPresent()) {
      return new Ed25519PrivateKeyParameters(edwards.getBytes().get());
    }
    throw new RunbookException(
        RunbookError.KEY_UNUSABLE, Text.of("key.signs", id, key.getAlgorithm()));
  }
}

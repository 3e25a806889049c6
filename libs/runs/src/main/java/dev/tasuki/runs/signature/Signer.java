package dev.tasuki.runs.signature;

import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.values.message.Text;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Consumer;

/** Signs with one private key, Ed25519. Thread-safe. */
public final class Signer {
  private final String id;
  private final PrivateKey key;
  private final Consumer<Signed<?>> recorder;

  /**
   * A signer.
   *
   * @param id of the key, as it stands under {@code keys.verifying}
   */
  public Signer(String id, PrivateKey key) {
    this(id, key, _ -> {});
  }

  private Signer(String id, PrivateKey key, Consumer<Signed<?>> recorder) {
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
    try {
      Signature signature = Signature.getInstance(KeyText.ALGORITHM);
      signature.initSign(key);
      signature.update(SignedText.of(body));
      Signed<T> signed =
          new Signed<>(
              body,
              Optional.of(id),
              Optional.of(Base64.getEncoder().encodeToString(signature.sign())));
      recorder.accept(signed);
      return signed;
    } catch (GeneralSecurityException e) {
      throw new RunbookException(
          RunbookError.KEY_UNUSABLE, Text.of("key.signs", id, e.getClass().getSimpleName()), e);
    }
  }
}

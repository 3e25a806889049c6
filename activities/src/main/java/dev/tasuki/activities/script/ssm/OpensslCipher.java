package dev.tasuki.activities.script.ssm;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.common.base.Suppliers;
import com.google.common.primitives.Bytes;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.function.Supplier;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The format of {@code openssl enc -aes-256-cbc -md sha256}, with a random key that an instance has
 * made for one message. It hides the message from whoever can read Run Command's history. That
 * nobody alters a message rests on IAM and TLS, as for any command.
 */
final class OpensslCipher {
  private static final byte[] MAGIC = "Salted__".getBytes(US_ASCII);
  private static final int HEADER_BYTES = 16;
  private static final SecureRandom RANDOM = new SecureRandom();

  /** It is never stored, since no other process reads an answer that this one has asked for. */
  private static final Supplier<KeyPair> WORKER = Suppliers.memoize(OpensslCipher::newKeyPair);

  private final byte[] password;

  /** Takes a key that the instance has encrypted with the {@link #publicKey}. */
  OpensslCipher(String wrappedKey) throws GeneralSecurityException {
    Cipher rsa = Cipher.getInstance("RSA/ECB/OAEPWithSHA-1AndMGF1Padding");
    rsa.init(Cipher.DECRYPT_MODE, WORKER.get().getPrivate());
    password = rsa.doFinal(Base64.getDecoder().decode(wrappedKey));
  }

  static String publicKey() {
    return Base64.getEncoder().encodeToString(WORKER.get().getPublic().getEncoded());
  }

  String encrypt(byte[] plain) throws GeneralSecurityException {
    byte[] salt = new byte[HEADER_BYTES - MAGIC.length];
    RANDOM.nextBytes(salt);
    return Base64.getEncoder()
        .encodeToString(Bytes.concat(MAGIC, salt, aes(Cipher.ENCRYPT_MODE, salt).doFinal(plain)));
  }

  byte[] decrypt(String base64) throws GeneralSecurityException {
    byte[] message = Base64.getDecoder().decode(base64);
    if (message.length < HEADER_BYTES) {
      throw new GeneralSecurityException("the message has no header");
    }
    return aes(Cipher.DECRYPT_MODE, Arrays.copyOfRange(message, MAGIC.length, HEADER_BYTES))
        .doFinal(message, HEADER_BYTES, message.length - HEADER_BYTES);
  }

  /** Derives the key and the initialisation vector as OpenSSL's {@code EVP_BytesToKey} does. */
  private Cipher aes(int mode, byte[] salt) throws GeneralSecurityException {
    MessageDigest sha = MessageDigest.getInstance("SHA-256");
    byte[] key = sha.digest(Bytes.concat(password, salt));
    byte[] vector = sha.digest(Bytes.concat(key, password, salt));
    Cipher aes = Cipher.getInstance("AES/CBC/PKCS5Padding");
    aes.init(
        mode, new SecretKeySpec(key, "AES"), new IvParameterSpec(vector, 0, aes.getBlockSize()));
    return aes;
  }

  private static KeyPair newKeyPair() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
      generator.initialize(2048);
      return generator.generateKeyPair();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has RSA", e);
    }
  }
}

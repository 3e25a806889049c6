package dev.tasuki.runs.signature;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;

/**
 * A secret that starters and workers share. It proves values by HMAC-SHA-256 and encrypts them by
 * AES-256-GCM; HKDF derives a key for each use. Thread-safe.
 */
public final class HistoryKey {
  private static final int KEY_BYTES = 32;
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BYTES = 16;
  private static final String HMAC = "HmacSHA256";
  private static final SecureRandom RANDOM = new SecureRandom();

  private final String name;
  private final SecretKey proving;
  private final SecretKey encrypting;
  private final SecretKey nonces;
  private final Optional<Instant> retiredFrom;

  /**
   * A key as {@link #newText} writes it.
   *
   * @param retiredFrom from then on it only reads what was written before
   * @throws RunbookException {@code KEY_UNUSABLE} when it is no such key; nothing of it is shown
   */
  public HistoryKey(String id, String text, Optional<Instant> retiredFrom) {
    if (!text.strip().matches("[A-Za-z0-9+/]{43}=")) {
      throw new RunbookException(RunbookError.KEY_UNUSABLE, Text.of("history-key.invalid", id));
    }
    byte[] secret = Base64.getDecoder().decode(text.strip());
    this.name =
        id + "/" + HexFormat.of().formatHex(derive(secret, "name", HMAC).getEncoded(), 0, 4);
    this.proving = derive(secret, "proof", HMAC);
    this.encrypting = derive(secret, "cipher", "AES");
    this.nonces = derive(secret, "nonce", HMAC);
    this.retiredFrom = retiredFrom;
  }

  /** A new secret, for a file that only starters and workers can read. */
  public static String newText() {
    return Base64.getEncoder().encodeToString(random(KEY_BYTES));
  }

  /** Its id and a checksum, so that two secrets under one id are not taken for a forgery. */
  public String name() {
    return name;
  }

  /** An independent key for one purpose. Neither key can read what the other has encrypted. */
  public HistoryKey subkey(String purpose) {
    byte[] secret = derive(encrypting.getEncoded(), "subkey/" + purpose, HMAC).getEncoded();
    return new HistoryKey(name, Base64.getEncoder().encodeToString(secret), retiredFrom);
  }

  public boolean provesAt(Instant time) {
    return retiredFrom.map(time::isBefore).orElse(true);
  }

  /** The HMAC over all parts and their boundaries. */
  public byte[] proof(List<byte[]> parts) {
    return mac(proving, parts);
  }

  public byte[] encrypt(byte[] plain) {
    return encryptWith(random(NONCE_BYTES), plain);
  }

  /** The same bytes give the same result: a store that names by digest keeps them once. */
  public byte[] encryptRepeatably(byte[] plain) {
    return encryptWith(Arrays.copyOf(mac(nonces, List.of(plain)), NONCE_BYTES), plain);
  }

  private byte[] encryptWith(byte[] nonce, byte[] plain) {
    byte[] result = Arrays.copyOf(nonce, NONCE_BYTES + plain.length + TAG_BYTES);
    try {
      cipher(Cipher.ENCRYPT_MODE, nonce).doFinal(plain, 0, plain.length, result, NONCE_BYTES);
      return result;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has AES-GCM", e);
    }
  }

  /** Empty if this key did not encrypt exactly these bytes. */
  public Optional<byte[]> decrypt(byte[] encrypted) {
    if (encrypted.length < NONCE_BYTES + TAG_BYTES) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          cipher(Cipher.DECRYPT_MODE, encrypted)
              .doFinal(encrypted, NONCE_BYTES, encrypted.length - NONCE_BYTES));
    } catch (AEADBadTagException e) {
      return Optional.empty();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has AES-GCM", e);
    }
  }

  private Cipher cipher(int mode, byte[] nonceFirst) throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        mode, encrypting, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonceFirst, 0, NONCE_BYTES));
    return cipher;
  }

  private static byte[] mac(SecretKey key, List<byte[]> parts) {
    try {
      Mac mac = Mac.getInstance(HMAC);
      mac.init(key);
      for (byte[] part : parts) {
        mac.update(ByteBuffer.allocate(Integer.BYTES).putInt(part.length).flip());
        mac.update(part);
      }
      return mac.doFinal();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has HMAC-SHA-256", e);
    }
  }

  private static SecretKey derive(byte[] secret, String use, String algorithm) {
    byte[] info = ("tasuki/history/1/" + use).getBytes(UTF_8);
    try {
      return KDF.getInstance("HKDF-SHA256")
          .deriveKey(
              algorithm, HKDFParameterSpec.ofExtract().addIKM(secret).thenExpand(info, KEY_BYTES));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has HKDF", e);
    }
  }

  private static byte[] random(int count) {
    byte[] bytes = new byte[count];
    RANDOM.nextBytes(bytes);
    return bytes;
  }
}

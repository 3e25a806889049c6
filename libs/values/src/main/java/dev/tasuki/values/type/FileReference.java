package dev.tasuki.values.type;

import dev.tasuki.values.message.Text;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.text.Normalizer;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a run holds in place of a file: {@code file:NAME/SIZE/sha256:DIGITS}. Whatever binds this
 * text, such as an approval, binds the content. Knowing it gives no right to read the file.
 *
 * <p>A secret file is {@code secret-file:NAME/SIZE/hmac:DIGITS}. Its digest is keyed for its run,
 * so that nobody can test guesses of the content against it.
 *
 * @param name a {@link #safeName}
 * @param size in bytes
 */
public record FileReference(String name, long size, String digest) {
  public static final int MOST_MIB = 5;
  public static final int MOST_BYTES = MOST_MIB * 1024 * 1024;
  public static final int MOST_SECRET_MIB = 100;
  public static final int MOST_SECRET_BYTES = MOST_SECRET_MIB * 1024 * 1024;

  private static final String KEYED = "hmac:";

  /** In code points, so that a name has fewer than 255 bytes. */
  private static final int LONGEST_NAME = 60;

  private static final int LONGEST_EXTENSION = 12;
  private static final Pattern WRITTEN =
      Pattern.compile(
          "(?:secret-)?file:([^/]{1,120})/(0|[1-9][0-9]{0,8})/((?:sha256|hmac):[0-9a-f]{64})");
  private static final Pattern UNSAFE =
      Pattern.compile("(?:[^\\p{L}\\p{Mn}\\p{Mc}\\p{N}._-]|[\\u115F\\u1160\\u3164\\uFFA0])+");

  /** The reference of this content. The name may be outside text, or a path. */
  public static FileReference of(String name, byte[] content) {
    try {
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(content);
      return new FileReference(
          safeName(name), content.length, "sha256:" + HexFormat.of().formatHex(digest));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  /** The reference of a secret file. The name may be outside text, or a path. */
  public static FileReference ofSecret(String name, long size, byte[] keyedDigest) {
    return new FileReference(safeName(name), size, KEYED + HexFormat.of().formatHex(keyedDigest));
  }

  /** Empty for any value that {@link #written} cannot have given. */
  public static Optional<FileReference> parse(Object value) {
    Matcher parts = WRITTEN.matcher(value instanceof String text ? text : "");
    if (!parts.matches()) {
      return Optional.empty();
    }
    var file =
        new FileReference(safeName(parts.group(1)), Long.parseLong(parts.group(2)), parts.group(3));
    return Optional.of(file).filter(_ -> file.written().equals(value));
  }

  /**
   * The last part of a path, as a name that means nothing to a shell, a header or a file system. It
   * keeps the letters and digits of every language, and the extension.
   */
  static String safeName(String path) {
    String last = path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
    String composed = Normalizer.normalize(last, Normalizer.Form.NFC);
    String name = UNSAFE.matcher(composed).replaceAll("_").replaceFirst("^[.-]", "_");
    if (name.codePointCount(0, name.length()) <= LONGEST_NAME) {
      return name.isEmpty() ? "file" : name;
    }
    int dot = name.lastIndexOf('.');
    String extension = name.length() - dot <= LONGEST_EXTENSION ? name.substring(dot) : "";
    return name.substring(0, name.offsetByCodePoints(0, LONGEST_NAME - extension.length()))
        + extension;
  }

  /** Why a file of more than {@link #MOST_BYTES} is refused. */
  public static Text tooLarge(String name) {
    return Text.of("attachment.too-large", safeName(name), MOST_MIB);
  }

  /** The secret file that stands for this one in a runbook's test, where no run has a key. */
  public FileReference secretInTests() {
    return new FileReference(name, size, digest.replace("sha256:", KEYED));
  }

  public boolean secret() {
    return digest.startsWith(KEYED);
  }

  public String written() {
    return (secret() ? "secret-file:" : "file:") + name + "/" + size + "/" + digest;
  }

  /** Its name, size and digest, for users. */
  public Text inWords() {
    return secret()
        ? Text.of("attachment.described-secret", name, size, digest)
        : Text.of("attachment.described", name, size, digest);
  }
}

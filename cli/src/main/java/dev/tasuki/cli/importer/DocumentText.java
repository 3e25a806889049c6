package dev.tasuki.cli.importer;

import dev.tasuki.runbook.draft.NotUnderstoodException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.Optional;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/**
 * The text of a file that is imported.
 *
 * @param text with {@code \n} at the ends of lines, spaces for the no-break spaces of wikis, and
 *     without characters that cannot be seen
 */
public record DocumentText(String text) {
  /** UTF-16 and ISO-2022-JP can pass for valid UTF-8, which then has these in it. */
  private static final Pattern MISREAD = Pattern.compile("\\x00|\\e\\$B");

  private static final Pattern KANA = Pattern.compile("[\\p{IsHiragana}ァ-ヶ]");
  private static final Pattern TERMINAL_COLOUR = Pattern.compile("\\e\\[[0-9;]*m");
  private static final Pattern UNSEEN =
      Pattern.compile(
          "[\\p{Cc}\\u200B-\\u200F\\u202A-\\u202E\\u2060-\\u2069\\u00AD\\uFEFF\\uFFFE\\uFFFF\\uE000\\uE001&&[^\\n\\t]]");

  /**
   * Reads a file in the named encoding, or else in UTF-8 or as its byte order mark says.
   *
   * @throws NotUnderstoodException if it is in another encoding
   */
  public static DocumentText of(byte[] bytes, Optional<Charset> named) {
    InputStream in = new ByteArrayInputStream(bytes);
    try (Reader reader =
        named.isPresent()
            ? new InputStreamReader(in, named.get().newDecoder())
            : new YamlUnicodeReader(in)) {
      String text = reader.readAllAsString();
      if (MISREAD.matcher(text).find()) {
        throw notIn(named);
      }
      return new DocumentText(cleaned(text));
    } catch (IOException _) {
      throw notIn(named);
    }
  }

  private static NotUnderstoodException notIn(Optional<Charset> named) {
    return new NotUnderstoodException(
        "draft.file.encoding", named.orElse(StandardCharsets.UTF_8).name());
  }

  private static String cleaned(String text) {
    String lines = TERMINAL_COLOUR.matcher(text.replaceAll("\\r*\\n|\\R", "\n")).replaceAll("");
    return Normalizer.normalize(
        UNSEEN.matcher(lines.replace('\u00A0', ' ')).replaceAll(""), Normalizer.Form.NFC);
  }

  boolean isJapanese() {
    return KANA.matcher(text).find();
  }
}

package dev.tasuki.cli.importer;

import dev.tasuki.runbook.draft.NotUnderstoodException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The text of a file that is imported.
 *
 * @param text with {@code \n} at the ends of lines, spaces for the no-break spaces of wikis, and
 *     without characters that cannot be seen
 */
public record DocumentText(String text, Charset charset) {
  private static final Pattern KANA = Pattern.compile("[\\p{IsHiragana}ァ-ヶ]");
  private static final Pattern TERMINAL_COLOUR = Pattern.compile("\\e\\[[0-9;]*m");
  private static final Pattern UNSEEN =
      Pattern.compile(
          "[\\p{Cc}\\u200B-\\u200F\\u202A-\\u202E\\u2060-\\u2069\\u00AD\\uFEFF\\uFFFE\\uFFFF\\uE000\\uE001&&[^\\n\\t]]");

  /**
   * Reads UTF-8, UTF-16 with its mark, and Japanese in Shift_JIS, EUC-JP or ISO-2022-JP.
   *
   * @param named the encoding, if a person has said it
   * @throws NotUnderstoodException if it is none of these
   */
  public static DocumentText of(byte[] bytes, Optional<Charset> named) {
    boolean marked = bytes.length >= 2 && (bytes[0] & bytes[1] & 0xFE) == 0xFE;
    Charset first = named.orElse(marked ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
    Optional<DocumentText> plain =
        decode(bytes, first).filter(one -> named.isPresent() || !one.text().contains("\033$B"));
    return plain
        .or(() -> named.isPresent() ? Optional.empty() : japanese(bytes))
        .filter(one -> one.text().indexOf(0) < 0)
        .map(DocumentText::cleaned)
        .orElseThrow(() -> new NotUnderstoodException("draft.file.encoding", first.name()));
  }

  /** Much is valid in these encodings by chance; only Japanese has kana. */
  private static Optional<DocumentText> japanese(byte[] bytes) {
    return List.of("ISO-2022-JP", "EUC-JP", "windows-31j").stream()
        .flatMap(name -> decode(bytes, Charset.forName(name)).stream())
        .filter(DocumentText::isJapanese)
        .findFirst();
  }

  private static Optional<DocumentText> decode(byte[] bytes, Charset charset) {
    try {
      return Optional.of(
          new DocumentText(
              charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString(), charset));
    } catch (CharacterCodingException _) {
      return Optional.empty();
    }
  }

  private DocumentText cleaned() {
    String lines = TERMINAL_COLOUR.matcher(text.replaceAll("\\r*\\n|\\R", "\n")).replaceAll("");
    return new DocumentText(
        Normalizer.normalize(
            UNSEEN.matcher(lines.replace('\u00A0', ' ')).replaceAll(""), Normalizer.Form.NFC),
        charset);
  }

  boolean isJapanese() {
    return KANA.matcher(text).find();
  }
}

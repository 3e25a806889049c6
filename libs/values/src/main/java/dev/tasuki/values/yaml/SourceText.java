package dev.tasuki.values.yaml;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A file's text under the name that users know it by.
 *
 * @param file as the person named it
 * @param content without a byte order mark
 * @param beside the files that it may name; they never make two texts differ
 */
public record SourceText(String file, String content, FilesBeside beside) {
  /** No source file is larger. */
  public static final int MAXIMUM_BYTES = 1 << 20;

  private static final String BYTE_ORDER_MARK = "\uFEFF";

  public SourceText {
    content =
        content.startsWith(BYTE_ORDER_MARK) ? content.substring(BYTE_ORDER_MARK.length()) : content;
  }

  public SourceText(String file, String content) {
    this(file, content, FilesBeside.NONE);
  }

  public SourceText with(FilesBeside files) {
    return new SourceText(file, content, files);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof SourceText that
        && file.equals(that.file)
        && content.equals(that.content);
  }

  @Override
  public int hashCode() {
    return Objects.hash(file, content);
  }

  /** The file's text, or empty with a problem: missing, unreadable, over 1 MiB, or no UTF-8. */
  public static Optional<SourceText> read(Path file, Problems problems) {
    return read(file, file.toString(), problems);
  }

  /** As {@link #read(Path, Problems)}, under another name. */
  public static Optional<SourceText> read(Path file, String name, Problems problems) {
    try (InputStream in = Files.newInputStream(file)) {
      return decode(name, in.readNBytes(MAXIMUM_BYTES + 1), problems)
          .map(source -> source.with(FilesBeside.onDisk(file)));
    } catch (NoSuchFileException e) {
      problems.add(unreadable(name, Text.of("file.not-found", name)));
    } catch (IOException e) {
      problems.add(unreadable(name, Text.of("file.unreadable", name, CauseText.message(e))));
    }
    return Optional.empty();
  }

  /** Bytes as text, or empty with a problem: over 1 MiB, or no UTF-8. */
  public static Optional<SourceText> decode(String name, byte[] bytes, Problems problems) {
    if (bytes.length > MAXIMUM_BYTES) {
      problems.add(unreadable(name, Text.of("file.too-large")));
      return Optional.empty();
    }
    try {
      String content =
          StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      return Optional.of(new SourceText(name, content));
    } catch (CharacterCodingException e) {
      problems.add(
          unreadable(name, Text.of("file.encoding")).withHint(Text.of("file.encoding.hint")));
      return Optional.empty();
    }
  }

  private static Problem unreadable(String name, Text message) {
    return Problem.error(RunbookError.FILE_UNREADABLE, Place.ofFile(name), message);
  }

  /** The text of a line, from 1, without its end; empty if there is none. */
  public Optional<String> line(int number) {
    List<String> lines = content.lines().skip(Math.max(0, number - 1)).limit(1).toList();
    return number < 1 || lines.isEmpty() ? Optional.empty() : Optional.of(lines.getFirst());
  }
}

package dev.tasuki.activities.kubernetes.read;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/**
 * Reads logs for their end. The API's own {@code limitBytes} keeps the beginning of what was asked
 * for, and drops the last words of a program, which say why it died.
 */
public final class LogReads {
  private static final int LONGEST_LINE = 64 * 1024;

  private LogReads() {}

  /**
   * The end of a log.
   *
   * @param cut whether there was more before it
   */
  public record End(String text, boolean cut) {}

  /**
   * Reads a whole log and keeps its end.
   *
   * @param path with its query, which bounds the lines
   * @throws io.fabric8.kubernetes.client.KubernetesClientException as the API server answers
   */
  public static End end(KubernetesClient client, String path, int mostBytes) {
    return ApiCalls.get(client, path, body -> end(body, mostBytes));
  }

  /** Reads a log while it comes. Of a very long line the beginning is passed on. */
  public static void eachLine(KubernetesClient client, String path, Consumer<String> reader) {
    var _ = ApiCalls.get(client, path, body -> eachLine(body, reader));
  }

  /** Returns how many lines there were. */
  static long eachLine(InputStream body, Consumer<String> reader) throws IOException {
    byte[] chunk = new byte[LONGEST_LINE];
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    long lines = 0;
    for (int read = body.read(chunk); read >= 0; read = body.read(chunk)) {
      int start = 0;
      for (int at = 0; at < read; at++) {
        if (chunk[at] == '\n') {
          line.write(chunk, start, Math.min(at - start, LONGEST_LINE - line.size()));
          start = at + 1;
          reader.accept(line.toString(StandardCharsets.UTF_8).stripTrailing());
          line.reset();
          lines++;
        }
      }
      line.write(chunk, start, Math.min(read - start, LONGEST_LINE - line.size()));
    }
    if (line.size() == 0) {
      return lines;
    }
    reader.accept(line.toString(StandardCharsets.UTF_8).stripTrailing());
    return lines + 1;
  }

  static End end(InputStream body, int mostBytes) throws IOException {
    byte[] kept = new byte[2 * mostBytes];
    int length = 0;
    boolean cut = false;
    int read = body.read(kept, length, kept.length - length);
    while (read >= 0) {
      length += read;
      if (length == kept.length) {
        System.arraycopy(kept, mostBytes, kept, 0, mostBytes);
        length = mostBytes;
        cut = true;
      }
      read = body.read(kept, length, kept.length - length);
    }
    int from = Math.max(0, length - mostBytes);
    cut |= from > 0;
    // Not from within a character.
    while (cut && from < length && (kept[from] & 0xC0) == 0x80) {
      from++;
    }
    return new End(new String(kept, from, length - from, StandardCharsets.UTF_8), cut);
  }
}

package dev.tasuki.activities.kubernetes.read;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/**
 * Reads logs for their end. The API's own {@code limitBytes} keeps the beginning of what was asked
 * for, and drops the last words of a program, which say why it died.
 */
public final class LogReads {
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

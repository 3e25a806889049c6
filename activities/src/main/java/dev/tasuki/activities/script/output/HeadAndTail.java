package dev.tasuki.activities.script.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;

/** Keeps the first and the last bytes of a stream, and counts those between them. */
final class HeadAndTail {
  private final int headLimit;
  private final int tailLimit;
  private final ByteArrayOutputStream head = new ByteArrayOutputStream();

  /** A ring, which is allocated only when the head is full. */
  private byte[] ring = new byte[0];

  private long ringBytes;
  private long skipped;

  HeadAndTail(int headLimit, int tailLimit) {
    this.headLimit = headLimit;
    this.tailLimit = tailLimit;
  }

  /** Notes bytes that will never be added. The tail begins again after them. */
  void skip(long count) {
    if (count > 0) {
      skipped += ringBytes + count;
      ringBytes = 0;
    }
  }

  void add(byte[] bytes) {
    int at = skipped > 0 ? 0 : Math.min(bytes.length, headLimit - head.size());
    head.write(bytes, 0, at);
    if (at < bytes.length && ring.length == 0) {
      ring = new byte[tailLimit];
    }
    while (at < bytes.length) {
      int position = (int) (ringBytes % tailLimit);
      int count = Math.min(bytes.length - at, tailLimit - position);
      System.arraycopy(bytes, at, ring, position, count);
      ringBytes += count;
      at += count;
    }
  }

  long omitted() {
    return skipped + Math.max(0, ringBytes - tailLimit);
  }

  /** The bytes before the omitted ones; all of them if none were omitted. */
  byte[] head() {
    int more = omitted() == 0 ? (int) ringBytes : 0;
    byte[] bytes = Arrays.copyOf(head.toByteArray(), head.size() + more);
    System.arraycopy(ring, 0, bytes, head.size(), more);
    return bytes;
  }

  /** The bytes after the omitted ones. */
  byte[] tail() {
    byte[] bytes = new byte[omitted() == 0 ? 0 : (int) Math.min(ringBytes, tailLimit)];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = ring[(int) ((ringBytes - bytes.length + i) % tailLimit)];
    }
    return bytes;
  }

  /**
   * Decodes what was kept, without the lines that the cuts have split. Part of a line could pass
   * for a whole one, such as another id. A line that fills its whole half is cut between
   * characters.
   */
  String text(String markOfOmission) {
    String first = new String(head(), UTF_8);
    if (omitted() == 0) {
      return first;
    }
    String last = new String(tail(), UTF_8);
    int headEnd = first.lastIndexOf('\n');
    int tailStart = ringBytes > tailLimit ? last.indexOf('\n') + 1 : 0;
    return (headEnd < 0 ? first.replaceFirst("\uFFFD\\z", "") : first.substring(0, headEnd))
        + markOfOmission
        + last.substring(tailStart < last.length() ? tailStart : 0)
            .replaceFirst("^\uFFFD{1,3}", "");
  }
}

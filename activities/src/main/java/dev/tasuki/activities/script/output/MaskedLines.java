package dev.tasuki.activities.script.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.activities.script.secret.SecretMask;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.runs.output.OutputLine;
import dev.tasuki.values.altered.Alteration;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Turns the bytes of one channel into masked lines. A line is released only when it is whole, so it
 * does not matter where a chunk ends.
 */
final class MaskedLines {
  private static final int HEAD_BYTES = 64 * 1024;
  private static final int TAIL_BYTES = 128 * 1024;

  /** How far from the text that gives it away a credential can reach, as a private key does. */
  private static final int REACH = 8 * 1024;

  private static final Pattern WITHIN_LINE = Pattern.compile("[^\\n]+");

  private final int headBytes;
  private HeadAndTail pending;
  private Charset encoding = UTF_8;
  private long offset;
  private boolean afterCut;
  private String context = "";
  private boolean masked;
  private boolean reEncoded;

  /**
   * A line and its range in the channel.
   *
   * @param terminated whether a line break followed it
   */
  record Line(long start, long end, String text, boolean terminated) {}

  MaskedLines() {
    this(HEAD_BYTES);
  }

  /** It omits nothing of the first {@code headBytes} that come between two releases. */
  MaskedLines(int headBytes) {
    this.headBytes = headBytes;
    this.pending = new HeadAndTail(headBytes, TAIL_BYTES);
  }

  /** The bytes of a line break must not be part of any other character in it. */
  void decodeAs(Charset other) {
    encoding = other;
  }

  void accept(long skipped, byte[] bytes) {
    pending.skip(skipped);
    pending.add(bytes);
  }

  /** How the released lines differ from the bytes that they were made of. */
  Optional<Alteration.Kind> alteration() {
    if (masked) {
      return Optional.of(Alteration.Kind.MASKED);
    }
    return reEncoded ? Optional.of(Alteration.Kind.RE_ENCODED) : Optional.empty();
  }

  /** How many bytes have been released or omitted. */
  long offset() {
    return offset;
  }

  /**
   * Releases the lines that are complete.
   *
   * @param last whether the script has ended, so that an unterminated line is complete too
   */
  List<Line> release(SecretMask mask, boolean last) {
    HeadAndTail taken = pending;
    pending = new HeadAndTail(headBytes, TAIL_BYTES);
    if (taken.omitted() == 0) {
      return masked(split(taken.head(), last), mask);
    }
    List<Line> lines = masked(split(taken.head(), true), mask);
    dropBeforeCut(lines, mask);
    offset += taken.omitted();
    afterCut = true;
    context = "";
    lines.addAll(masked(split(taken.tail(), last), mask));
    return lines;
  }

  /** A carriage return ends a line too, so that a progress bar is seen while it moves. */
  private List<Line> split(byte[] bytes, boolean all) {
    List<Line> lines = new ArrayList<>();
    int start = 0;
    for (int i = 0; i < bytes.length; i++) {
      if (bytes[i] == '\n' || (bytes[i] == '\r' && i + 1 < bytes.length && bytes[i + 1] != '\n')) {
        lines.add(line(bytes, start, i + 1, true));
        start = i + 1;
      }
    }
    if (all && start < bytes.length) {
      lines.add(line(bytes, start, bytes.length, false));
      start = bytes.length;
    }
    pending.add(Arrays.copyOfRange(bytes, start, bytes.length));
    offset += start;
    return lines;
  }

  private Line line(byte[] bytes, int start, int end, boolean terminated) {
    String text = OutputLine.printable(new String(bytes, start, end - start, encoding));
    byte[] kept = (terminated ? text + "\n" : text).getBytes(encoding);
    reEncoded |= !Arrays.equals(kept, 0, kept.length, bytes, start, end);
    return new Line(offset + start, offset + end, text, terminated);
  }

  /** Masks them together with the lines before them, since some patterns span several lines. */
  private List<Line> masked(List<Line> raw, SecretMask mask) {
    List<Line> lines = new ArrayList<>();
    if (raw.isEmpty()) {
      return lines;
    }
    String text =
        context + "\n" + mask.over(raw.stream().map(Line::text).collect(Collectors.joining("\n")));
    context = text.substring(Math.max(0, text.length() - REACH));
    String[] texts =
        Masks.over(text, found -> WITHIN_LINE.matcher(found).replaceAll(Masks.MARK))
            .split("\n", -1);
    int at = texts.length - raw.size();
    for (Line line : raw) {
      masked |= !texts[at].equals(line.text());
      lines.add(new Line(line.start(), line.end(), texts[at++], line.terminated()));
    }
    if (afterCut) {
      dropAfterCut(lines, mask);
      afterCut = false;
    }
    return lines;
  }

  /** The part of a secret on either side of a cut cannot be recognised, so it is dropped. */
  private static void dropBeforeCut(List<Line> lines, SecretMask mask) {
    if (lines.isEmpty() || lines.getLast().terminated()) {
      return;
    }
    Line cut = lines.removeLast();
    int kept = cut.text().length() - margin(mask);
    if (kept > 0) {
      lines.add(new Line(cut.start(), cut.end(), cut.text().substring(0, kept), false));
    }
  }

  private static void dropAfterCut(List<Line> lines, SecretMask mask) {
    Line cut = lines.removeFirst();
    if (cut.text().length() > margin(mask)) {
      lines.addFirst(
          new Line(cut.start(), cut.end(), cut.text().substring(margin(mask)), cut.terminated()));
    }
    // The last line of a private key is still readable only if its first line was cut off.
    for (int i = 0; i < lines.size() && lines.get(i).start() - cut.end() < REACH; i++) {
      String text = lines.get(i).text();
      if (text.contains("-----END ") && text.contains("PRIVATE KEY")) {
        lines.subList(0, i).clear();
        return;
      }
    }
  }

  private static int margin(SecretMask mask) {
    return Math.max(REACH, mask.longest());
  }
}

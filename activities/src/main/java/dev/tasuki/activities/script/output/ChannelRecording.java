package dev.tasuki.activities.script.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.activities.script.secret.SecretMask;
import dev.tasuki.runs.output.OutputLine;
import dev.tasuki.values.altered.Alteration;
import dev.tasuki.values.altered.Alterations;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Optional;

/** Records one channel for the step's result, and passes its lines on for the log. */
final class ChannelRecording {
  private final MaskedLines lines = new MaskedLines();
  private final HeadAndTail result;
  private long offset;

  ChannelRecording(int resultBytes) {
    this.result = new HeadAndTail(resultBytes / 2, resultBytes / 2);
  }

  void decodeAs(Charset encoding) {
    lines.decodeAs(encoding);
  }

  void accept(long skipped, byte[] bytes) {
    lines.accept(skipped, bytes);
  }

  /** As {@link MaskedLines#release}. */
  List<MaskedLines.Line> release(SecretMask mask, boolean last) {
    List<MaskedLines.Line> released = lines.release(mask, last);
    for (MaskedLines.Line line : released) {
      result.skip(line.start() - offset);
      result.add((line.terminated() ? line.text() + "\n" : line.text()).getBytes(UTF_8));
      offset = line.end();
    }
    return released;
  }

  String text() {
    String text = result.text("\n" + OutputLine.OMITTED + "\n");
    return offset < lines.offset() ? text + OutputLine.OMITTED : text;
  }

  /**
   * How the text differs from what the script printed. A withheld channel lacks all or some of it.
   */
  Alterations alterations(String field, boolean withheld) {
    Optional<Alteration.Kind> kind =
        withheld || truncated() ? Optional.of(Alteration.Kind.SHORTENED) : lines.alteration();
    return kind.map(it -> Alterations.at(List.of(field), it)).orElse(Alterations.NONE);
  }

  boolean truncated() {
    return result.omitted() > 0 || offset < lines.offset();
  }
}

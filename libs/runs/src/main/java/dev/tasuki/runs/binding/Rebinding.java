package dev.tasuki.runs.binding;

import dev.tasuki.values.message.Text;
import java.util.List;

/**
 * A name that no longer stands for what was bound.
 *
 * @param before with the value that was bound
 */
public record Rebinding(BoundPart before, String now) {
  /** The key under which a worker that refuses a call lists these in its failure. */
  public static final String KEY = "tasuki.rebindings";

  public BoundPart after() {
    return before.withValue(now);
  }

  /** The same edit of a file counts as one on all hosts. */
  public Rebinding onAnyHost() {
    return new Rebinding(before.onHost(""), now);
  }

  public static Text inWords(List<Rebinding> all) {
    return Text.join(
        "; ",
        all.stream()
            .map(it ->
                Text.of(
                    it.before.unread() ? "bound.was-unread" : "bound.differs",
                    it.before.inWords(),
                    it.after().valueInWords().cut(300),
                    it.before.valueInWords().cut(300)))
            .toList());
  }
}

package dev.tasuki.runbook.parameter;

import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.FileReference;
import dev.tasuki.values.type.WholeMatch;
import java.util.Optional;

/** For a file, {@code pattern} constrains the name, and {@code min} and {@code max} the bytes. */
public final class FileBounds {
  private FileBounds() {}

  /** The most bytes that a file for this parameter may have. */
  public static long most(Parameter parameter) {
    return Math.min(FileReference.MOST_BYTES, declaredMost(parameter));
  }

  private static long declaredMost(Parameter parameter) {
    return parameter.max().map(FileBounds::bytes).orElse(Long.MAX_VALUE);
  }

  /** What was expected instead; empty if the file fits. */
  static Optional<Text> brokenBy(Parameter parameter, FileReference file) {
    long least = parameter.min().map(FileBounds::bytes).orElse(0L);
    if (file.size() < least) {
      return Optional.of(Text.of("expected.uploaded-file.least", least));
    }
    // A parent can pass on a secret file, to which the limit of uploads does not apply.
    long most = file.secret() ? declaredMost(parameter) : most(parameter);
    if (file.size() > most) {
      return Optional.of(Text.of("expected.uploaded-file.most", most));
    }
    return parameter
        .pattern()
        .filter(pattern -> !WholeMatch.fits(pattern, file.name()))
        .map(pattern -> Text.of("expected.uploaded-file.named", pattern));
  }

  private static long bytes(Object bound) {
    return ((Number) bound).longValue();
  }
}

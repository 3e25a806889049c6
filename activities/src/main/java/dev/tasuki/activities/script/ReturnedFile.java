package dev.tasuki.activities.script;

import dev.tasuki.values.type.FileReference;

/**
 * A file that a script has named as an output.
 *
 * @param path as the script wrote it
 * @param secret if so, it must lie in {@code $TASUKI_FILES}, which is removed after the step
 */
public record ReturnedFile(String output, String path, boolean secret) {
  /** The whole standard output of a {@link ScriptLaunch.Role#PREVIEW}. */
  public static final ReturnedFile STDOUT = new ReturnedFile("_stdout", "stdout.0", false);

  /** The whole of {@code $TASUKI_OUTPUT}. */
  public static final ReturnedFile OUTPUTS = new ReturnedFile("_outputs", "outputs", false);

  /** Whether the place itself keeps it for the script. No declared output has such a name. */
  public boolean isOwn() {
    return equals(STDOUT) || equals(OUTPUTS);
  }

  public int mostBytes() {
    return secret ? FileReference.MOST_SECRET_BYTES : FileReference.MOST_BYTES;
  }
}

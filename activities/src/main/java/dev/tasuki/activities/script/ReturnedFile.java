package dev.tasuki.activities.script;

import dev.tasuki.values.type.FileReference;

/**
 * A file that a script has named as an output.
 *
 * @param path as the script wrote it
 * @param secret if so, it must lie in {@code $TASUKI_FILES}, which is removed after the step
 */
public record ReturnedFile(String output, String path, boolean secret) {
  public int mostBytes() {
    return secret ? FileReference.MOST_SECRET_BYTES : FileReference.MOST_BYTES;
  }
}

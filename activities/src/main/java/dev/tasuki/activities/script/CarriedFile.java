package dev.tasuki.activities.script;

import dev.tasuki.values.type.FileReference;
import java.util.function.Supplier;

/**
 * A file that a script gets.
 *
 * @param content is read only when the file is sent, so that one file at a time is in memory
 */
public record CarriedFile(FileReference reference, Supplier<byte[]> content) {}

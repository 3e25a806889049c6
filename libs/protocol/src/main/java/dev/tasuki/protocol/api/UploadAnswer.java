package dev.tasuki.protocol.api;

import dev.tasuki.values.type.FileReference;

/**
 * {@code POST /api/v1/files}.
 *
 * @param reference the value to give for a parameter of type {@code file}
 * @param size in bytes
 */
public record UploadAnswer(String reference, String name, long size, String digest) {
  public static UploadAnswer of(FileReference file) {
    return new UploadAnswer(file.written(), file.name(), file.size(), file.digest());
  }
}

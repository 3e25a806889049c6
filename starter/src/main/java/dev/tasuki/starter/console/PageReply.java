package dev.tasuki.starter.console;

/** The response of a console route. */
public sealed interface PageReply {
  /** A template, which gets this as its parameter {@code page}. */
  record Screen(String template, Object page) implements PageReply {}

  /** A redirect after an accepted command, with a notice of its result. */
  record Moved(String path, String notice) implements PageReply {}

  /** A file to save. */
  @SuppressWarnings("ArrayRecordComponent") // Passed on once, and never compared.
  record Download(String name, String type, byte[] content) implements PageReply {}
}

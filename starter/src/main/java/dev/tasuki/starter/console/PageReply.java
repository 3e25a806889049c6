package dev.tasuki.starter.console;

/** What a route of the console answers. */
public sealed interface PageReply {
  /** A template, which gets this as its parameter {@code page}. */
  record Screen(String template, Object page) implements PageReply {}

  /** An order was taken: the browser goes to this path, which says what became of it. */
  record Moved(String path, String notice) implements PageReply {}

  /** A file to save. */
  @SuppressWarnings("ArrayRecordComponent") // Passed on once, and never compared.
  record Download(String name, String type, byte[] content) implements PageReply {}
}

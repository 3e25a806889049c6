package dev.tasuki.starter.console;

import dev.tasuki.values.error.RunbookException;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The data for one part of a page, or why it could not be read. A failure does not hide the other
 * parts.
 */
public record Reading<T>(Optional<T> value, Optional<Banner> failure) {
  public static <T> Reading<T> of(PageWords words, Supplier<T> read) {
    try {
      return new Reading<>(Optional.of(read.get()), Optional.empty());
    } catch (RunbookException e) {
      return new Reading<>(Optional.empty(), Optional.of(Banner.of(e, words)));
    }
  }
}

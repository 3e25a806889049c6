package dev.tasuki.starter.library;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;

/** Holds changes back until there is a listener, since the journal opens after the library. */
final class ChangeListener implements Consumer<RunbookChange> {
  private final Deque<RunbookChange> waiting = new ArrayDeque<>();
  private Optional<Consumer<RunbookChange>> listener = Optional.empty();

  @Override
  public synchronized void accept(RunbookChange change) {
    listener.ifPresentOrElse(it -> it.accept(change), () -> waiting.add(change));
  }

  synchronized void set(Consumer<RunbookChange> next) {
    listener = Optional.of(next);
    waiting.forEach(next);
    waiting.clear();
  }
}

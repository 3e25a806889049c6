package dev.tasuki.workflows.interpreter.state;

import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.util.List;

/** What a step knows about its child run. */
@JsonFields
public final class ChildMemory {
  private List<String> left = List.of();
  private boolean childIncomplete;
  private boolean leaving;

  /** The changes that the child left in place when it ended. */
  public List<String> left() {
    return left;
  }

  /** Whether the child ended as done, but left out some of its work. */
  public boolean incomplete() {
    return childIncomplete;
  }

  public void ended(List<String> changes, boolean incomplete) {
    left = changes;
    childIncomplete = incomplete;
  }

  /** Notes that the child is to end without a rollback, and returns whether that is news. */
  public boolean leave() {
    boolean news = !leaving;
    leaving = true;
    return news;
  }
}

package dev.tasuki.runbook.check;

/** A validation rule applied to every runbook. */
@FunctionalInterface
public interface Rule {
  /** Adds a problem to the subject for every place where it is not. */
  void check(Subject subject);
}

package dev.tasuki.sandbox.git;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** A pull request or merge request, guarded by the lock of its {@link HostedProject}. */
public final class HostedPullRequest {
  /** Closed means closed without a merge. */
  public enum State {
    OPEN,
    CLOSED,
    MERGED
  }

  /** The state of the one check that a project can require. */
  public enum Check {
    RUNNING,
    PASSED,
    FAILED
  }

  /**
   * How it was merged.
   *
   * @param commit that the target branch pointed at afterwards
   */
  public record Merge(String commit, String by, HostedProject.Method method, Instant at) {}

  final int number;
  final String branch;
  final String author;
  final Instant opened = Instant.now();
  String base;
  String title;
  String body;
  String head = "";
  boolean draft;
  boolean queued;

  /** Why it has left the merge queue, each time. */
  final List<String> removals = new ArrayList<>();

  State state = State.OPEN;
  Optional<Merge> merge = Optional.empty();

  /** A push dismisses reviews, and starts the check again. */
  final SortedSet<String> approvers = new TreeSet<>();

  Check check = Check.RUNNING;

  /** The commits for which the server has found out whether they can be merged. */
  List<String> examined = List.of();

  HostedPullRequest(
      int number, String branch, String base, String author, String title, String body) {
    this.number = number;
    this.branch = branch;
    this.base = base;
    this.author = author;
    this.title = title;
    this.body = body;
  }

  public int number() {
    return number;
  }

  public String branch() {
    return branch;
  }

  public String title() {
    return title;
  }

  public String body() {
    return body;
  }

  public State state() {
    return state;
  }

  public Optional<Merge> merge() {
    return merge;
  }

  public boolean isQueued() {
    return queued;
  }

  String numberedTitle() {
    return "%s (#%d)".formatted(title, number);
  }

  boolean isOpen() {
    return state == State.OPEN;
  }
}

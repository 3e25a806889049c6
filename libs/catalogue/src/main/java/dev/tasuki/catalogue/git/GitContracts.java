package dev.tasuki.catalogue.git;

import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.Timing;
import dev.tasuki.catalogue.TypeName;
import java.time.Duration;

/** What the contracts on repositories have in common. */
public final class GitContracts {
  public static final String REPOSITORY_NAME = "[a-z0-9][-a-z0-9]{0,62}";
  public static final String HASH = "[0-9a-f]{40}";
  public static final String BRANCH = "[A-Za-z0-9_][-A-Za-z0-9_./+]{0,199}";

  static final String FIELD =
      "The keys that lead to the value, joined by dots. A list item goes by its `name`, or else by its position from 0. `Kind/name` and a space in front select one of several objects.";

  /** Tasuki pushes to no other branch. */
  static final String OWN_BRANCH = "tasuki/[A-Za-z0-9][-A-Za-z0-9]{0,99}";

  /** Approval fact: the server and the project. */
  public static final String REPOSITORY = "repository";

  /** Approval fact: the digest of the lines that are removed and added, file by file. */
  public static final String DIFFERENCE = "difference";

  /** An attempt may begin with the first fetch of a large repository. */
  public static final Timing READING =
      Timing.ofRead().lasting(Duration.ofMinutes(2), Duration.ofMinutes(5));

  static final Timing CHANGING =
      Timing.ofChange(TargetKind.NONE).lasting(Duration.ofMinutes(3), Duration.ofMinutes(10));

  private GitContracts() {}

  /** The times of a change with another limit of one request. */
  static Timing changing(Duration request) {
    return new Timing(
        request, CHANGING.visibility(), CHANGING.attempt(), CHANGING.heartbeat(), CHANGING.total());
  }

  /** A branch of Tasuki, and the branch that it is meant for. */
  public record Branches(
      @SameAs(CommitFix.Input.class) String repository,
      @SameAs(CommitFix.Input.class) String base,
      @SameAs(CommitFix.Input.class) String branch) {}

  /** Whether a step has changed something. */
  @TypeName("git.Changed")
  public record Changed(
      @Describe(value = "False if nothing was left to do.", example = "true") boolean changed) {}
}

package dev.tasuki.catalogue.kubernetes;

import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.Timing;
import dev.tasuki.catalogue.kubernetes.node.DrainNode;
import java.time.Duration;

/** Times of the actions that change something in a cluster and then wait. */
public final class Times {
  private static final Timing CHANGE = Timing.ofChange(TargetKind.CLUSTER);

  /** One request, and then waiting until an object is gone. */
  static final Timing OF_DELETION = CHANGE.lasting(Duration.ofMinutes(5), Duration.ofMinutes(15));

  /**
   * Longer than {@link DrainNode.Input#within} may be, so that the handler is the one that gives
   * up.
   */
  public static final Timing OF_DRAIN = CHANGE.lasting(Duration.ofHours(4), Duration.ofHours(1));

  /** Allows for one patch, ten minutes for a new pod to start, and its canary test. */
  public static final Timing OF_TRIAL =
      CHANGE.lasting(Duration.ofMinutes(30), Duration.ofMinutes(30));

  /** The pods of a DaemonSet are replaced one at a time. */
  public static final Timing OF_RESTART = CHANGE.lasting(Duration.ofHours(6), Duration.ofHours(6));

  /** Longer than {@link RunJob.Input#within} may be, likewise. */
  static final Timing OF_JOB = CHANGE.lasting(Duration.ofHours(3), Duration.ofHours(3));

  /** Longer than {@link Exec.Input#within} may be, likewise. */
  static final Timing OF_EXEC = CHANGE.lasting(Duration.ofMinutes(40), Duration.ofHours(1));

  /** Longer than {@link NetCheck.Input#within} may be, likewise. */
  public static final Timing OF_CHECK =
      CHANGE.lasting(Duration.ofMinutes(15), Duration.ofMinutes(30));

  private Times() {}
}

package dev.tasuki.protocol.activity;

import dev.tasuki.attempt.ActionCall;
import dev.tasuki.attempt.Look;
import dev.tasuki.attempt.ProbeAnswer;
import dev.tasuki.attempt.RunReference;
import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.protocol.approval.GateRequest;
import dev.tasuki.protocol.approval.ReviewAsked;
import dev.tasuki.protocol.breaker.BreakerNotice;
import dev.tasuki.protocol.breaker.BreakerTold;
import dev.tasuki.protocol.incident.IncidentCard;
import dev.tasuki.protocol.incident.IncidentDelivery;
import dev.tasuki.protocol.incident.IncidentPosted;
import dev.tasuki.protocol.incident.IncidentTold;
import dev.tasuki.protocol.lock.LockAnswer;
import dev.tasuki.protocol.lock.LockRequest;
import dev.tasuki.protocol.notice.NoticeRequest;
import dev.tasuki.protocol.notice.NoticeTold;
import dev.tasuki.protocol.notice.PageAnswers;
import dev.tasuki.protocol.notice.PageRequest;
import dev.tasuki.protocol.notice.Paged;
import dev.tasuki.protocol.notice.SentPages;
import dev.tasuki.protocol.pause.SwitchWait;
import dev.tasuki.protocol.pause.SwitchWaits;

/**
 * The names of activities: an action's own name to act, with a suffix to preview or probe, and
 * those of the engine.
 */
public final class ActivityNames {
  /** Takes a {@link GateRequest}, answers a {@link GatePolicy}. */
  public static final String GATE_POLICY = "tasuki.gate-policy";

  /** Takes an {@link Announcement}, answers an {@link Announced}. */
  public static final String ANNOUNCE = "tasuki.announce";

  /** Takes a {@link TargetRequest}, answers a {@link dev.tasuki.record.Target}. */
  public static final String TARGET = "tasuki.target";

  /** Takes a {@link LockRequest}, answers a {@link LockAnswer}. */
  public static final String LOCK = "tasuki.lock";

  /** Takes the key of a lock, answers who of its runs is gone. */
  public static final String LOCK_WATCH = "tasuki.lock-watch";

  /** Takes a {@link RunReference}, answers whether that run is closed or deleted. */
  public static final String RUN_GONE = "tasuki.run-gone";

  /** Takes an {@link EvidenceRequest}, answers an {@link EvidenceReference}. */
  public static final String EVIDENCE = "tasuki.evidence";

  /** Takes a {@link PageRequest}, answers a {@link Paged}. */
  public static final String PAGE = "tasuki.page";

  /** Takes a {@link dev.tasuki.runs.signed.BrokenGate}, answers a {@link ReviewAsked}. */
  public static final String REVIEW = "tasuki.review";

  /** Takes a {@link RunReference}, answers a {@link Canceller}. */
  public static final String CANCELLER = "tasuki.canceller";

  /** Takes a {@link SwitchWait}, answers a {@link SwitchWaits}. */
  public static final String SWITCHES = "tasuki.switches";

  /** Takes a {@link BreakerNotice}, answers a {@link BreakerTold}. */
  public static final String BREAKER = "tasuki.breaker";

  /** Takes an {@link NoticeRequest}, answers an {@link NoticeTold}. */
  public static final String NOTICE = "tasuki.notice";

  /** Takes an {@link IncidentCard}, answers an {@link IncidentPosted}. */
  public static final String INCIDENT_CARD = "tasuki.incident-card";

  /** Takes an {@link IncidentDelivery}, answers an {@link IncidentTold}. */
  public static final String INCIDENT_NOTICE = "tasuki.incident-notice";

  /** Takes {@link SentPages}, answers {@link PageAnswers}. */
  public static final String INCIDENT_PAGES = "tasuki.incident-pages";

  private static final String LOOK = "/look";
  private static final String IDENTIFY = "/identify";
  private static final String RESET_CHECK = "/reset-check";
  private static final String PROBE = "/probe";
  private static final String RESERVE = "/reserve";
  private static final String FOLLOW = "/follow";
  private static final String RELEASE = "/release";

  /** A prefix, because an older worker would take an unknown suffix for the action itself. */
  private static final String CLEAN_UP = "tasuki.clean-up/";

  private ActivityNames() {}

  /** Takes an {@link ActionCall}, answers a {@link Look}; changes nothing. */
  public static String lookOf(String action) {
    return action + LOOK;
  }

  /**
   * Takes an {@link ActionCall} of a declared action whose inputs are incomplete, and answers a
   * {@link Look} that only names the implementation. No handler is called.
   */
  public static String identifyOf(String action) {
    return action + IDENTIFY;
  }

  /**
   * Takes the {@link ActionCall} of a change that no handler makes. It fails after a reset or a
   * restore, as an attempt would, and otherwise answers an empty {@link Look}.
   */
  public static String resetCheckOf(String action) {
    return action + RESET_CHECK;
  }

  /**
   * Takes the {@link ActionCall} of a lost attempt, answers a {@link ProbeAnswer}; changes nothing.
   */
  public static String probeOf(String action) {
    return action + PROBE;
  }

  /** Prepares the place of an {@link Execution}, and answers {@link Execution.Reserved}. */
  public static String reserveOf(String action) {
    return action + RESERVE;
  }

  /** Attaches to an {@link Execution} or stops it, and answers an {@link ExecutionReport}. */
  public static String followOf(String action) {
    return action + FOLLOW;
  }

  /** Removes what an {@link Execution} has left at its place, and answers whether it did. */
  public static String releaseOf(String action) {
    return action + RELEASE;
  }

  /** Takes the {@link ActionCall} of an attempt, and fails unless it ends its {@link LeftOpen}. */
  public static String cleanUpOf(String action) {
    return CLEAN_UP + action;
  }

  /** The action of an activity's name, whatever its suffix. */
  public static String actionOf(String activity) {
    if (isCleanUp(activity)) {
      return activity.substring(CLEAN_UP.length());
    }
    int slash = activity.indexOf('/');
    return slash < 0 ? activity : activity.substring(0, slash);
  }

  public static boolean isLook(String activity) {
    return activity.endsWith(LOOK);
  }

  public static boolean isIdentify(String activity) {
    return activity.endsWith(IDENTIFY);
  }

  public static boolean isResetCheck(String activity) {
    return activity.endsWith(RESET_CHECK);
  }

  public static boolean isProbe(String activity) {
    return activity.endsWith(PROBE);
  }

  public static boolean isReserve(String activity) {
    return activity.endsWith(RESERVE);
  }

  public static boolean isFollow(String activity) {
    return activity.endsWith(FOLLOW);
  }

  public static boolean isRelease(String activity) {
    return activity.endsWith(RELEASE);
  }

  public static boolean isCleanUp(String activity) {
    return activity.startsWith(CLEAN_UP);
  }
}

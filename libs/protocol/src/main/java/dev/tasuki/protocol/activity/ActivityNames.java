package dev.tasuki.protocol.activity;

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
import dev.tasuki.runs.start.RunReference;

/** The names of the engine's own activities. {@link ActionPhase} names those of actions. */
public final class ActivityNames {
  /** Takes a {@link GateRequest}, answers a {@link GatePolicy}. */
  public static final String GATE_POLICY = "tasuki.gate-policy";

  /** Takes an {@link Announcement}, answers an {@link Announced}. */
  public static final String ANNOUNCE = "tasuki.announce";

  /** Takes a {@link TargetRequest}, answers a {@link dev.tasuki.runs.start.Target}. */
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

  /** Takes and answers a {@link CancelledRun}. A starter runs it. */
  public static final String PAUSE_CANCELLED = "tasuki.pause-cancelled";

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

  /** Asks whether a standing approval covers a gate, and counts its use. */
  public static final String STANDING_CLAIM = "tasuki.standing-claim";

  /** Finds out how the runs under standing approvals have fared. */
  public static final String STANDING_WATCH = "tasuki.standing-watch";

  /** Posts what has happened to a standing approval. */
  public static final String STANDING_NOTICE = "tasuki.standing-notice";

  private ActivityNames() {}
}

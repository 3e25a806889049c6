package dev.tasuki.runs.signed;

import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A start, as it was asked for and allowed.
 *
 * @param workflowId such as {@code node-replace:prod-a:7f3ak29q5d}
 * @param definitionDigest of the pinned definition
 * @param parameters checked and complete: defaults filled in, absent optionals left out; JSON
 *     values
 * @param reason why, for users; empty where none was given
 * @param bundle the reviewed bundle that was in force, as {@code COMMIT@DIGEST by SIGNER}; absent
 *     where the runbooks came from folders
 * @param occasion absent for a run that belongs to nothing
 * @param format the {@link #FORMAT} of the starter that signed it; absent for a child, and up to
 *     0.6.0. A worker of those releases drops the field, and so refuses the signature
 */
@SignedAs("StartRecord")
public record StartRecord(
    String workflowId,
    String definitionDigest,
    SortedMap<String, Object> parameters,
    Target target,
    Person requester,
    Mode mode,
    String reason,
    Optional<AlertOrigin> alert,
    Instant at,
    Optional<String> bundle,
    Optional<Occasion> occasion,
    Optional<Integer> format) {
  /**
   * The version of what this release stores. A worker refuses the calls of a run with a higher one,
   * because it would ignore the checks that it does not know.
   */
  public static final int FORMAT = 7;

  public StartRecord {
    parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
  }

  /** The AI agent that started the run. Every lasting change of such a run needs approval. */
  public Optional<String> agent() {
    return occasion.flatMap(Occasion::agent);
  }

  /** The unfinished items of an earlier run, if it is limited to them. */
  public Optional<Rerun> rerun() {
    return occasion.flatMap(Occasion::rerun);
  }

  /** The diagnosis whose fix it is. */
  public Optional<FixOrigin> origin() {
    return occasion.flatMap(Occasion::fix);
  }

  /**
   * Who answers for the run, and whose rights limit it: the requester, or the member who has opened
   * an alert's fix. Use {@link #requester} only to decide who may approve, or to find an alert's
   * runs.
   */
  public Person accountable() {
    return origin().map(FixOrigin::openedBy).orElse(requester);
  }

  /** Whether it is a diagnosis that no person waits for: of a triage, an alert or a schedule. */
  public boolean diagnosesUnattended() {
    return diagnosesUnattended(mode, requester, occasion.flatMap(Occasion::triage));
  }

  /** The same for what a view shows of a start. */
  public static boolean diagnosesUnattended(Mode mode, Person requester, Optional<Triage> triage) {
    return mode == Mode.DIAGNOSE
        && (triage.isPresent()
            || Stream.of("alert:", "schedule:", "readiness:")
                .anyMatch(requester.name()::startsWith));
  }

  /** Values of this run, without those that hold only for a quick diagnosis. */
  public SortedMap<String, Object> forExecution(SortedMap<String, Object> values) {
    return occasion.flatMap(Occasion::triage).map(it -> it.forExecution(values)).orElse(values);
  }

  /** A start that names no format, as that of a child. */
  public StartRecord(
      String workflowId,
      String definitionDigest,
      SortedMap<String, Object> parameters,
      Target target,
      Person requester,
      Mode mode,
      String reason,
      Optional<AlertOrigin> alert,
      Instant at,
      Optional<String> bundle,
      Optional<Occasion> occasion) {
    this(
        workflowId,
        definitionDigest,
        parameters,
        target,
        requester,
        mode,
        reason,
        alert,
        at,
        bundle,
        occasion,
        Optional.empty());
  }

  /** A start where no bundle is in force. */
  public StartRecord(
      String workflowId,
      String definitionDigest,
      SortedMap<String, Object> parameters,
      Target target,
      Person requester,
      Mode mode,
      String reason,
      Optional<AlertOrigin> alert,
      Instant at) {
    this(
        workflowId,
        definitionDigest,
        parameters,
        target,
        requester,
        mode,
        reason,
        alert,
        at,
        Optional.empty(),
        Optional.empty());
  }
}

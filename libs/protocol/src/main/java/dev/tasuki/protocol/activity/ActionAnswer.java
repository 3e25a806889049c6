package dev.tasuki.protocol.activity;

import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.json.LeavesOutEmpty;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The result of a completed attempt.
 *
 * @param output the contract's output record as JSON; if {@code kept}, only what the runbook keeps,
 *     encoded by {@link dev.tasuki.values.type.Kept}
 * @param changed false if the target was already in the desired state; such a step is not undone
 * @param kept whether the output was reduced by its {@link Keeping}
 * @param flawText why reducing the output failed; if present, the output has only what an undo
 *     needs
 * @param evidence the digest of the stored evidence: {@code sha256:} and 64 hexadecimal digits
 * @param auditIds the ids of its first 500 change requests in the target's audit log
 * @param next the results of those {@link ActionCall#next} reads that were done, in order
 * @param advice what users must do while the change is in place; for display only
 * @param altered the parts of {@code output} that differ from what the target gave
 * @param reached where a change went
 */
@LeavesOutEmpty
public record ActionAnswer(
    SortedMap<String, Object> output,
    boolean changed,
    boolean kept,
    @WithEnglish("flaw") Optional<Text> flawText,
    Optional<String> evidence,
    List<String> auditIds,
    List<NextAnswer> next,
    List<Text> advice,
    Optional<Alterations> altered,
    List<BoundPart> reached) {
  public ActionAnswer {
    advice = List.copyOf(advice);
    auditIds = List.copyOf(auditIds);
    next = List.copyOf(next);
    reached = List.copyOf(reached);
    output = Collections.unmodifiableSortedMap(new TreeMap<>(output));
  }

  /** An answer without evidence, in which nothing is altered. */
  private ActionAnswer(
      SortedMap<String, Object> output, boolean changed, boolean kept, Optional<Text> flaw) {
    this(
        output,
        changed,
        kept,
        flaw,
        Optional.empty(),
        List.of(),
        List.of(),
        List.of(),
        Optional.empty(),
        List.of());
  }

  /** The whole answer. */
  public ActionAnswer(SortedMap<String, Object> output, boolean changed) {
    this(output, changed, false, Optional.empty());
  }

  /** What is kept of an answer. */
  public static ActionAnswer kept(SortedMap<String, Object> kept, boolean changed) {
    return new ActionAnswer(kept, changed, true, Optional.empty());
  }

  /** The action came to its end, and nothing can be kept of its answer. */
  public static ActionAnswer flawed(Text flaw, boolean changed) {
    return flawed(flaw, new TreeMap<>(), changed);
  }

  /** The same, with the part of the answer that its undo needs. */
  public static ActionAnswer flawed(
      Text flaw, SortedMap<String, Object> essential, boolean changed) {
    return new ActionAnswer(essential, changed, true, Optional.of(flaw));
  }

  /** The same, for a team's own actions. */
  public static ActionAnswer flawed(String flaw, boolean changed) {
    return flawed(Text.literal(flaw), changed);
  }

  public Alterations alterations() {
    return altered.orElse(Alterations.NONE);
  }

  /** Returns a copy that records which parts of its output are altered. */
  public ActionAnswer withAlterations(Alterations alterations) {
    return new ActionAnswer(
        output,
        changed,
        kept,
        flawText,
        evidence,
        auditIds,
        next,
        advice,
        alterations.ifAny(),
        reached);
  }

  /** Returns a copy with the digest of the stored evidence. */
  public ActionAnswer sealed(String digest) {
    return new ActionAnswer(
        output,
        changed,
        kept,
        flawText,
        Optional.of(digest),
        auditIds,
        next,
        advice,
        altered,
        reached);
  }

  /** Returns a copy with the audit ids of the requests that were sent. */
  public ActionAnswer audited(List<String> sent) {
    return new ActionAnswer(
        output, changed, kept, flawText, evidence, sent, next, advice, altered, reached);
  }

  /** The same, and what was read after it. */
  public ActionAnswer followedBy(List<NextAnswer> results) {
    return new ActionAnswer(
        output, changed, kept, flawText, evidence, auditIds, results, advice, altered, reached);
  }

  /** The same, and what users have to do because of it. */
  public ActionAnswer advising(List<Text> lines) {
    return new ActionAnswer(
        output, changed, kept, flawText, evidence, auditIds, next, lines, altered, reached);
  }

  public ActionAnswer reaching(List<BoundPart> parts) {
    return new ActionAnswer(
        output, changed, kept, flawText, evidence, auditIds, next, advice, altered, parts);
  }
}

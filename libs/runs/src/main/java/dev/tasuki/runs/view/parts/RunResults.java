package dev.tasuki.runs.view.parts;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.runs.finding.RunFinding;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a run has found and produced.
 *
 * @param proposals other runbooks, which users may start
 * @param outputs JSON values by name; empty until the body has reached its end
 * @param verified for a run that is done, whether it measured that the harm is gone; absent if its
 *     runbook does not say
 * @param fix the title of the fix that the run proposes, if its runbook names one
 * @param unavailable the offered runbooks that this reader cannot start
 * @param caveat {@code incomplete} if it is done without some of its work, or {@code check-failed}
 *     if it is refused because a check has found a fault
 * @param previews the results of its latest steps of {@code script.preview}
 */
public record RunResults(
    List<StoredEvidence> evidence,
    List<RunProposal> proposals,
    SortedMap<String, Object> outputs,
    Optional<Boolean> verified,
    Optional<RunFinding> finding,
    Optional<String> fix,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<UnavailableFix> unavailable,
    Optional<String> caveat,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<StepPreview> previews) {
  public RunResults {
    evidence = List.copyOf(evidence);
    proposals = List.copyOf(proposals);
    previews = List.copyOf(previews);
    unavailable = List.copyOf(unavailable);
    outputs = Collections.unmodifiableSortedMap(new TreeMap<>(outputs));
  }

  public RunResults(
      List<StoredEvidence> evidence,
      List<RunProposal> proposals,
      SortedMap<String, Object> outputs,
      Optional<Boolean> verified,
      Optional<RunFinding> finding,
      Optional<String> fix,
      List<UnavailableFix> unavailable) {
    this(
        evidence,
        proposals,
        outputs,
        verified,
        finding,
        fix,
        unavailable,
        Optional.empty(),
        List.of());
  }

  public RunResults withFinding(Optional<RunFinding> other) {
    return new RunResults(
        evidence, proposals, outputs, verified, other, fix, unavailable, caveat, previews);
  }

  public RunResults withUnavailable(List<UnavailableFix> others) {
    return new RunResults(
        evidence, proposals, outputs, verified, finding, fix, others, caveat, previews);
  }

  public Optional<UnavailableFix> whyUnavailable(String runbook) {
    return unavailable.stream().filter(it -> it.runbook().equals(runbook)).findFirst();
  }

  public RunResults withoutVerification() {
    return new RunResults(
        evidence,
        proposals,
        outputs,
        Optional.empty(),
        finding,
        fix,
        unavailable,
        Optional.empty(),
        previews);
  }
}

package dev.tasuki.runs.view.parts;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.view.loop.CoveredLoop;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The open approval request of a gate.
 *
 * @param ask the text of the gate, which may have several lines
 * @param expires when silence leads to a hold
 * @param approvals needed: for each the groups of which one is enough
 * @param approved names of those who approved so far
 * @param reminders how often users have been reminded of it
 * @param escalated whether its time was up once and the groups behind the approvers were paged
 * @param confirm what who approves has to type, the name of the target; empty where a click is
 *     enough
 * @param asides steps that would take back, or come finally after, what is asked about; the
 *     approval covers them
 * @param excluded who may not decide it, whatever their groups
 * @param missing the approvals that are still needed, written like {@code approvals}
 * @param loops the covered loops whose size or pace approvers need to know
 * @param window present for a rollout, whose approval lasts longer than others
 * @param bound where its steps go, and the files that they call
 * @param time present if its changes are undone after a time
 */
public record OpenApproval(
    String gate,
    int revision,
    String digest,
    String ask,
    @JsonFormat(with = JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_AS_NULL) Risk risk,
    List<CoveredStep> steps,
    List<List<String>> approvals,
    List<String> approved,
    @WithEnglish(value = "differences", textAfter = "missing") List<Text> differenceTexts,
    Instant asked,
    Instant expires,
    int reminders,
    boolean escalated,
    String confirm,
    List<CleanupStep> asides,
    List<ExcludedApprover> excluded,
    List<List<String>> missing,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<CoveredLoop> loops,
    Optional<ApprovalWindow> window,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<BoundPart> bound,
    Optional<ApprovedTime> time) {
  /** The text of a gate is cut at so many characters, and then ends with an ellipsis. */
  public static final int LONGEST_ASK = 1_000;

  public OpenApproval {
    // A risk of a newer release may be anything, so it counts as the highest.
    risk = Objects.requireNonNullElse(risk, Risk.IRREVERSIBLE);
    steps = List.copyOf(steps);
    approvals = approvals.stream().map(List::copyOf).toList();
    approved = List.copyOf(approved);
    differenceTexts = List.copyOf(differenceTexts);
    asides = List.copyOf(asides);
    excluded = List.copyOf(excluded);
    loops = List.copyOf(loops);
    bound = List.copyOf(bound);
    // An open approval request always lacks one; one that an earlier release has stored does
    // not say which.
    missing = missing.isEmpty() ? approvals : missing.stream().map(List::copyOf).toList();
  }

  /** For a sentence that quotes the text of the gate. */
  public String askInOneLine() {
    return ask.replace('\n', ' ');
  }

  /** How many of the needed approvals it has. */
  public int given() {
    return approvals.size() - missing.size();
  }

  /** The groups of which an approval is still needed. */
  public List<String> awaited() {
    return missing.stream().flatMap(List::stream).distinct().toList();
  }

  /** The same request with other steps and loops. */
  public OpenApproval covering(
      List<CoveredStep> otherSteps, List<CleanupStep> otherAsides, List<CoveredLoop> otherLoops) {
    return new OpenApproval(
        gate,
        revision,
        digest,
        ask,
        risk,
        otherSteps,
        approvals,
        approved,
        differenceTexts,
        asked,
        expires,
        reminders,
        escalated,
        confirm,
        otherAsides,
        excluded,
        missing,
        otherLoops,
        window,
        bound,
        time);
  }
}

package dev.tasuki.workflows.interpreter.state;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.runs.finding.RunFinding;
import dev.tasuki.runs.view.parts.RunProposal;
import dev.tasuki.runs.view.parts.StoredEvidence;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.Kept;
import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** What a run has found and produced. */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
@JsonFields
public final class ReportMemory {
  private final List<StoredEvidence> evidence = new ArrayList<>();
  private final List<RunProposal> proposals = new ArrayList<>();
  private Optional<Object> outputs = Optional.empty();
  private Optional<Boolean> verified = Optional.empty();
  private Optional<String> fix = Optional.empty();
  private Optional<RunFinding> finding = Optional.empty();

  /** The text that the run's {@code finish} adds to its finding. */
  private Optional<Text> remark = Optional.empty();

  public List<StoredEvidence> evidence() {
    return List.copyOf(evidence);
  }

  public List<RunProposal> proposals() {
    return List.copyOf(proposals);
  }

  /** They are encoded by {@link Kept}, and present once the body has reached its end. */
  public Optional<Object> outputs() {
    return outputs;
  }

  /** The value of {@code verified} in the {@code finish} that ended the run, if it has one. */
  public Optional<Boolean> verified() {
    return verified;
  }

  /** The title of the fix that the {@code finish} has named. */
  public Optional<String> fix() {
    return fix;
  }

  public Optional<RunFinding> finding() {
    return finding;
  }

  public boolean knowsCause() {
    return finding.filter(it -> !it.causes().isEmpty()).isPresent();
  }

  public void add(StoredEvidence stored) {
    evidence.add(stored);
  }

  public void add(RunProposal proposal) {
    proposals.add(proposal);
  }

  public void revise(UnaryOperator<Optional<RunFinding>> merge) {
    finding = merge.apply(finding);
  }

  public void reachEnd(Object keptOutputs) {
    outputs = Optional.of(keptOutputs);
  }

  public void finish(Optional<Boolean> isVerified, Optional<String> namedFix) {
    verified = isVerified;
    fix = namedFix;
  }

  public void remark(Text ofFinish) {
    remark = Optional.of(ofFinish);
  }

  /** Puts the remark into the finding, once the run has completed its wording. */
  public void completeRemark(UnaryOperator<Text> wording) {
    remark.map(wording).ifPresent(whole -> finding = finding.map(it -> it.remarking(whole)));
  }
}

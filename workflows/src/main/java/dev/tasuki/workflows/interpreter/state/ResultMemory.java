package dev.tasuki.workflows.interpreter.state;

import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.Kept;
import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/** What a step has produced, or what a dry run has produced in its place. */
@JsonFields
public final class ResultMemory {
  private Optional<SortedMap<String, Object>> output = Optional.empty();
  private Optional<Object> value = Optional.empty();
  private Alterations alteredResult = Alterations.NONE;
  private Optional<String> sealed = Optional.empty();
  private List<Text> advice = List.of();
  private Optional<Text> reportedFailure = Optional.empty();
  private boolean simulated;
  private Optional<Fidelity> fidelity = Optional.empty();

  /** An action's answer. It is an empty map once {@code keep} has reduced it to a value. */
  public Optional<SortedMap<String, Object>> output() {
    return output;
  }

  public void answer(SortedMap<String, Object> fields) {
    output = Optional.of(fields);
  }

  /** The result of any step but an action without {@code keep}. */
  public Optional<Object> value() {
    return value.map(Kept::read);
  }

  /** Takes a value that {@link Kept} has encoded. */
  public void keep(Object written) {
    value = Optional.of(written);
  }

  /** The answer and the value, as they are stored. */
  public List<Object> stored() {
    return Stream.concat(output.stream(), value.stream()).toList();
  }

  public void forget() {
    output = Optional.empty();
    value = Optional.empty();
  }

  /** The parts that Tasuki has altered, or that are computed from such parts. */
  public Alterations altered() {
    return alteredResult;
  }

  public void markAltered(Alterations parts) {
    alteredResult = parts;
  }

  /** The failure that a change's answer reports. The step fails once its evidence is stored. */
  public Optional<Text> reportedFailure() {
    return reportedFailure;
  }

  public void reportFailure(Optional<Text> why) {
    reportedFailure = why;
  }

  /** The digest of the stored evidence. */
  public Optional<String> evidence() {
    return sealed;
  }

  public void seal(Optional<String> digest) {
    sealed = digest;
  }

  /** What users have to do while the change stays in place; for display only. */
  public List<Text> advice() {
    return advice;
  }

  /** The advice of an earlier try stays if this one has none. */
  public void advise(List<Text> given) {
    advice = given.isEmpty() ? advice : given;
  }

  /** Whether a dry run previewed or skipped the step, so that it has no output. */
  public boolean simulated() {
    return simulated;
  }

  /** For a previewed change, how much the preview verified. */
  public Optional<Fidelity> fidelity() {
    return fidelity;
  }

  public void simulate(Optional<Fidelity> preview) {
    simulated = true;
    fidelity = preview;
  }
}

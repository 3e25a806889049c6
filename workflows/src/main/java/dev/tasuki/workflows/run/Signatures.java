package dev.tasuki.workflows.run;

import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.SignedEntries;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.temporal.failure.ApplicationFailure;
import io.temporal.workflow.Workflow;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies signatures for a run. The worker's keys can change while a run is open, so replayed code
 * must never use them.
 */
final class Signatures implements SignatureCheck {
  private static final Logger LOG = LoggerFactory.getLogger(Signatures.class);

  private final Verifier verifier;
  private final Journal journal;

  Signatures(Verifier verifier, Journal journal) {
    this.journal = journal;
    this.verifier = verifier;
  }

  /**
   * Fails the run before any activity unless its start has a valid signature. The result is
   * recorded in the history. A child's start is unsigned; handlers verify it through its root run.
   */
  void requireStart(Signed<StartRecord> start) {
    if (Workflow.getInfo().getParentWorkflowId().isPresent()) {
      return;
    }
    Text why = recorded(start);
    if (!why.isEmpty()) {
      String code = RunbookError.SIGNATURE_REFUSED.id();
      throw ApplicationFailure.newNonRetryableFailure(why.english(), code, why);
    }
  }

  @Override
  public <T extends Record> T verified(Signed<T> signed) {
    try {
      return verifier.verify(signed);
    } catch (RunbookException e) {
      warn("refused", e);
      throw e;
    }
  }

  @Override
  public <T extends Record> Text recorded(Signed<T> signed) {
    // It stays a string, which every release can replay. Earlier releases put English into it.
    String why = Workflow.sideEffect(String.class, () -> whyNot(signed));
    if (why.startsWith("[")) {
      return Json.read(why, Text.class);
    }
    return why.isEmpty()
        ? Text.EMPTY
        : Text.unkeyed(RunbookError.SIGNATURE_REFUSED.id() + ": " + why);
  }

  private <T extends Record> String whyNot(Signed<T> signed) {
    try {
      verifier.verify(signed);
      return "";
    } catch (RunbookException e) {
      warn("refuses what nobody signed", e);
      return Json.write(Text.join(": ", RunbookError.SIGNATURE_REFUSED.id(), e.text()));
    }
  }

  private void warn(String what, RunbookException why) {
    SignedEntries.refused(journal, Workflow.getInfo().getWorkflowId(), why);
    LOG.warn(
        "{}: run \"{}\" {}: {}",
        why.error().id(),
        Workflow.getInfo().getWorkflowId(),
        what,
        why.getMessage());
  }
}

package dev.tasuki.workflows.run;

import dev.tasuki.runs.signed.Signed;
import dev.tasuki.values.message.Text;

/** Checks the signatures of what users send to a run. */
public interface SignatureCheck {
  /**
   * What was signed. For validators only: a handler runs again in every replay.
   *
   * @throws RunbookException {@code SIGNATURE_REFUSED}
   */
  <T extends Record> T verified(Signed<T> signed);

  /** Why the signature is refused, empty if it is not; the answer stands in the history. */
  <T extends Record> Text recorded(Signed<T> signed);
}

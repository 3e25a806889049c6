package dev.tasuki.starter.audit;

import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.protocol.journal.SignedEntries;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.signed.FreezeRecord;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.starter.library.Runbooks;
import java.time.InstantSource;
import java.util.Map;

/**
 * Writes the starter's journal entries other than refusals, such as signed commands and bundle
 * changes.
 */
public final class StarterJournal {
  private StarterJournal() {}

  /**
   * A signer that gives out no order of a person before the journal has it. Stopping waits only for
   * the spool.
   */
  public static Signer recording(Signer signer, Verifier keys, Journal journal) {
    return signer.recordedBy(
        signed ->
            SignedEntries.sent(signed, keys)
                .ifPresent(
                    entry -> {
                      if (stops(signed.body())) {
                        journal.keep(entry);
                      } else {
                        journal.append(entry);
                      }
                    }));
  }

  private static boolean stops(Object order) {
    return (order instanceof SwitchRecord turned && turned.paused())
        || (order instanceof FreezeRecord freeze && freeze.declared());
  }

  /** Records each bundle that comes into force. */
  public static void watch(Runbooks runbooks, Journal journal, InstantSource clock) {
    runbooks.onBundle(
        bundle -> {
          var _ =
              journal.report(
                  JournalEntry.of(
                      "bundle", clock.instant(), "", bundle.text(), Map.of("bundle", bundle)));
        });
  }
}

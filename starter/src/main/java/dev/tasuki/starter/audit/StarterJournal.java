package dev.tasuki.starter.audit;

import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.protocol.journal.SignedEntries;
import dev.tasuki.runbook.library.RunbookFiles;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.signed.FreezeRecord;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.runs.standing.GrantRecord;
import dev.tasuki.starter.library.RunbookChange;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.starter.text.Bounded;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.TreeMap;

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
    return signer.recordedBy(signed ->
        SignedEntries.sent(signed, keys)
            .ifPresent(entry -> {
              if (stops(signed.body())) {
                journal.keep(entry);
              } else {
                journal.append(entry);
              }
            }));
  }

  private static boolean stops(Object order) {
    return (order instanceof SwitchRecord turned && turned.paused())
        || (order instanceof FreezeRecord freeze && freeze.declared())
        || (order instanceof GrantRecord decision && !decision.granted());
  }

  /** Records each bundle, commit and reload that comes into force. */
  public static void watch(Runbooks runbooks, Journal journal, InstantSource clock) {
    runbooks.onChange(change -> {
      var _ = journal.report(entry(change, clock.instant()));
    });
  }

  private static JournalEntry entry(RunbookChange change, Instant at) {
    RunbookFiles files = change.files();
    Map<String, Object> details = new TreeMap<>();
    files.bundle().ifPresent(bundle -> details.put("bundle", bundle));
    files.commit().ifPresent(commit -> details.put("commit", commit));
    change.changes().ifPresent(changes -> details.put("changes", changes));
    return files.bundle().isPresent()
        ? JournalEntry.of("bundle", at, change.person(), files.origin().orElseThrow(), details)
        : JournalEntry.of(
            "runbooks", at, change.person(), Bounded.line(change.text(), 1_000), details);
  }
}

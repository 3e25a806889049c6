package dev.tasuki.journal.whole;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.tasuki.journal.bundle.BundledRun;
import dev.tasuki.journal.bundle.EvidenceBundle;
import dev.tasuki.journal.bundle.EvidenceCheck;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.protocol.journal.RunEntries;
import dev.tasuki.runs.file.FileStore;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReusedIdEvidenceTest {
  private static final String RUN = "drain:prod-a:aaaaaaaaaa";
  private static final String DEFINITION = Json.digestOfText("{}");
  private static final SigningKeys STARTER = SigningKeys.make("starter");

  @TempDir Path folder;

  private static Instant minute(int minute) {
    return SampleJournal.BEGINNING.plusSeconds(60L * minute);
  }

  private static JournalEntry start(String firstRunId, int minute) {
    StartRecord start =
        new StartRecord(
            RUN,
            DEFINITION,
            new TreeMap<>(),
            Target.none(),
            new Person("hanako", List.of("@sre")),
            Mode.EXECUTE,
            "",
            Optional.empty(),
            minute(minute));
    return new RunEntries(
            new RunReference(RUN, firstRunId, "drain"),
            firstRunId,
            "prod-a",
            STARTER.verifier(),
            minute(minute))
        .start(STARTER.signer().sign(start), false);
  }

  /** As earlier releases wrote it: only its id tells the execution. */
  private static JournalEntry end(String execution, int minute) {
    return new JournalEntry(
        JournalEntry.shortDigest(String.join("\n", "end", RUN, execution, "", "done")),
        "end",
        minute(minute),
        "",
        RUN,
        "drain",
        "prod-a",
        "",
        "done",
        new TreeMap<>(Map.of("outcome", RunState.DONE)));
  }

  private static JournalEntry entry(String kind, int minute) {
    return JournalEntry.of(kind, minute(minute), "", "", Map.of()).about(RUN, "gate");
  }

  private EvidenceCheck check(JournalEntry... entries) throws IOException {
    SampleJournal store = new SampleJournal(folder);
    try (Journal journal = store.writer()) {
      journal.attach(DEFINITION, () -> "{}");
      journal.append(List.of(entries));
    }
    EvidenceCheck found =
        EvidenceCheck.of(EvidenceBundle.of(RUN, store, FileStore.NONE), List.of());
    assertThat(found.flaws()).isEmpty();
    return found;
  }

  private static BundledRun run(String firstRunId, int started, Optional<Instant> ended) {
    return new BundledRun(firstRunId, Optional.of(minute(started)), ended);
  }

  @Test
  void theEndOfALostRunIsNotTheEndOfTheOneThatWaits() throws IOException {
    EvidenceCheck found =
        check(start("one", 0), end("one", 1), start("two", 2), entry("question", 3));

    assertThat(found.whole()).isFalse();
    assertThat(found.runs())
        .containsExactly(run("one", 0, Optional.of(minute(1))), run("two", 2, Optional.empty()));
  }

  @Test
  void twoRunsThatBothEndedAreNotOneWholeRun() throws IOException {
    EvidenceCheck found =
        check(start("one", 0), end("one", 1), start("two", 2), end("two, continued", 3));

    assertThat(found.whole()).isFalse();
    assertThat(found.runs())
        .containsExactly(
            run("one", 0, Optional.of(minute(1))), run("two", 2, Optional.of(minute(3))));
  }

  @Test
  void aRunThatABackupBroughtBackEndsItselfAndNotTheLaterOne() throws IOException {
    assertThat(check(start("one", 0), start("two", 1), end("one", 2)).runs())
        .containsExactly(run("one", 0, Optional.of(minute(2))), run("two", 1, Optional.empty()));
  }

  @Test
  void theEndOfARunOlderThanTheJournalDoesNotCompleteALaterStart() throws IOException {
    EvidenceCheck found = check(end("older", 0), start("two", 1));

    assertThat(found.whole()).isFalse();
    assertThat(found.runs())
        .extracting(BundledRun::started, BundledRun::ended)
        .containsExactly(
            tuple(Optional.empty(), Optional.of(minute(0))),
            tuple(Optional.of(minute(1)), Optional.empty()));
  }

  @Test
  void aRunThatGoesOnAfterItsEndIsNotWhole() throws IOException {
    assertThat(check(start("one", 0), end("one", 1), entry("question", 2)).whole()).isFalse();
  }

  @Test
  void entriesFromTheSpoolAndLaterReviewsLeaveOneRunWhole() throws IOException {
    EvidenceCheck found =
        check(
            entry("question", 1),
            start("one", 0),
            end("one, continued", 3),
            entry("intent", 2),
            entry("review", 4));

    assertThat(found.whole()).isTrue();
  }
}

package dev.tasuki.journal.whole;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.journal.bundle.EvidenceBundle;
import dev.tasuki.journal.bundle.EvidenceCheck;
import dev.tasuki.journal.chain.JournalSegment;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.protocol.journal.RunEntries;
import dev.tasuki.protocol.journal.SignedEntries;
import dev.tasuki.runs.file.FileStore;
import dev.tasuki.runs.payload.PayloadFolder;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.parts.StoredEvidence;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EvidenceBundleTest {
  private static final String RUN = "drain:prod-a:aaaaaaaaaa";
  private static final Instant AT = SampleJournal.BEGINNING;
  private static final Person HANAKO = new Person("hanako", List.of("@sre"));
  private final SigningKeys starter = SigningKeys.make("starter");
  private final RunEntries entries =
      new RunEntries(
          new RunReference(RUN, "first", "drain"), "first", "prod-a", starter.verifier(), AT);
  private final DecisionRecord decision =
      new DecisionRecord(
          RUN, "first", "gate", 1, "sha256:0", HANAKO, Verdict.APPROVE, "<script>了解", "click", AT);
  private final SampleJournal sample;
  private final EvidenceBundle bundle;

  EvidenceBundleTest(@TempDir Path folder) throws Exception {
    sample = new SampleJournal(folder);
    PayloadFolder payloads = new PayloadFolder(folder.resolve("payloads"));
    String definition = Json.digestOfText("{}");
    StartRecord start =
        new StartRecord(
            RUN,
            definition,
            new TreeMap<>(Map.of("share", 0.5)),
            Target.none(),
            HANAKO,
            Mode.EXECUTE,
            "",
            Optional.empty(),
            AT);
    try (Journal journal = sample.writer()) {
      journal.attach(definition, () -> "{}");
      journal.append(entries.start(starter.signer().sign(start), false));
      journal.append(
          SampleJournal.entry("confidential").about("confidential:prod-b:bbbbbbbbbb", ""));
      journal.append(entries.counted(starter.signer().sign(decision), "click", List.of()));
      journal.append(
          entries.evidence(
              new StoredEvidence("logs", "Logs", payloads.put("[1]".getBytes(UTF_8)))));
      journal.append(
          JournalEntry.of("outcome", AT, "", "changed", Map.of("auditIds", List.of("audit-1")))
              .about(RUN + ":child", "cordon"));
      journal.append(JournalEntry.of("end", AT, "", "done", Map.of()).about(RUN, ""));
    }
    EvidenceBundle.of(RUN, sample, new FileStore(Optional.of(payloads), Optional::empty))
        .write(folder.resolve("run.zip"));

    bundle = EvidenceBundle.read(folder.resolve("run.zip"));
  }

  private static List<Text> flaws(SortedMap<String, byte[]> parts) {
    try {
      return EvidenceCheck.of(new EvidenceBundle(parts), List.of()).flaws();
    } catch (RunbookException e) {
      return List.of(e.text());
    }
  }

  private String text(String part) {
    return new String(Objects.requireNonNull(bundle.parts().get(part)), UTF_8);
  }

  @Test
  void itStandsAloneAndTellsNothingOfOtherRuns() throws IOException {
    EvidenceCheck found = EvidenceCheck.of(bundle, List.of(SampleJournal.KEY.publicText()));
    assertThat(found.flaws()).isEmpty();
    assertThat(found.whole()).isTrue();
    assertThat(found.starterKeys()).containsExactly(starter.publicText());
    assertThat(sample.flaws(found.head())).isEmpty();
    assertThat(bundle.parts().keySet().stream().map(this::text))
        .contains("{}", "[1]")
        .noneMatch(part -> part.contains("confidential"));
    assertThat(text("evidence.html"))
        .contains("hanako", "&lt;script&gt;了解", "audit-1", "child / cordon")
        .doesNotContain("<script");
    assertThat(EvidenceCheck.of(bundle, List.of(starter.publicText())).flaws()).isNotEmpty();
  }

  @Test
  void anyPartThatIsChangedRemovedOrAddedIsFound() {
    for (String name : bundle.parts().keySet()) {
      SortedMap<String, byte[]> parts = new TreeMap<>(bundle.parts());
      parts.put(name, text(name).replaceFirst("[1}]", "2").getBytes(UTF_8));
      assertThat(flaws(parts))
          .as(name)
          .isNotEmpty()
          .noneMatch(it -> it.in(Locale.JAPANESE).equals(it.english()));
      parts.remove(name);
      assertThat(flaws(parts)).as(name).isNotEmpty();
    }
    bundle.parts().put("summary.html", new byte[0]);
    assertThat(flaws(bundle.parts())).hasSize(1);
  }

  @Test
  void anEntryThatIsLeftOutIsFoundWithOrWithoutItsHead() {
    bundle
        .parts()
        .put(
            "entries.jsonl",
            text("entries.jsonl").replaceFirst("(?m)^.\"number\":3,.*\n", "").getBytes(UTF_8));
    assertThat(Text.inEnglish(flaws(bundle.parts())))
        .contains("the entries are not the 5 that the signed heads list for this run");
    bundle
        .parts()
        .put(
            "heads.jsonl",
            text("heads.jsonl").replaceFirst("(?m)^.\"segment\":3,.*\n.*\n", "").getBytes(UTF_8));
    assertThat(Text.inEnglish(flaws(bundle.parts())))
        .contains("segment 4 does not follow the one before it");
  }

  @Test
  void breakGlassIsAKindOfItsOwnWithItsReasonAndSignature() throws IOException {
    DecisionRecord alone =
        new DecisionRecord(
            RUN,
            "first",
            "gate",
            2,
            "sha256:0",
            HANAKO,
            Verdict.APPROVE,
            "nobody answers",
            "alone",
            AT,
            "",
            true);
    try (Journal journal = sample.writer()) {
      journal.append(entries.counted(starter.signer().sign(alone), "alone", List.of()));
    }
    JournalEntry stored = JournalSegment.read(sample, 7).entries().getFirst().entry();
    assertThat(List.of(stored.kind(), stored.person(), stored.text()))
        .containsExactly("break-glass", "hanako", "approve (nobody answers)");
    assertThat(SignedEntries.verifiedKey(stored)).contains(starter.publicText());
  }

  @Test
  void theJournalsKeyDoesNotSignForTheStarter() throws IOException {
    try (Journal journal = sample.writer()) {
      journal.append(
          entries.counted(SigningKeys.make("starter").signer().sign(decision), "other", List.of()));
    }
    assertThat(Text.inEnglish(flaws(EvidenceBundle.of(RUN, sample, FileStore.NONE).parts())))
        .contains("the starter's signature in entry 7 does not fit");
  }

  /** Users keep bundles for years: never make this file anew. */
  @Test
  void aBundleThatWasMadeEarlierStillVerifies() {
    assertThat(flaws(EvidenceBundle.read(Path.of("src/test/resources/format-1.zip")).parts()))
        .isEmpty();
  }
}

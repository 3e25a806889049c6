package dev.tasuki.journal.whole;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.incidents.model.IncidentEntry.Kind;
import dev.tasuki.journal.bundle.EvidenceBundle;
import dev.tasuki.journal.bundle.EvidenceCheck;
import dev.tasuki.protocol.journal.IncidentEntries;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.runs.file.FileStore;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class IncidentEvidenceTest {
  private static final String ID = "INC-2026-0001";
  private static final String RUN = "drain:prod-a:aaaaaaaaaa";
  private static final Instant AT = SampleJournal.BEGINNING;

  private final SampleJournal sample;

  IncidentEvidenceTest(@TempDir Path folder) throws Exception {
    sample = new SampleJournal(folder);
    Map<String, Object> asked =
        Map.of(
            "digest",
            "sha256:1",
            "steps",
            List.of(Map.of("path", "terminate", "effects", List.of("terminates instance i-1"))));
    JournalEntry intent =
        JournalEntry.of(
                "intent",
                AT,
                "",
                "aws.asg.replace-instance",
                Map.of("question", "sha256:1", "input", Map.of("node", "<n1>")))
            .about(RUN, "terminate");
    try (Journal journal = sample.writer()) {
      journal.append(JournalEntry.of("start", AT, "taro", "execute", Map.of()).about(RUN, ""));
      journal.append(logged(ID, 1, Kind.OPENED, "SEV2"));
      journal.append(
          logged("INC-2026-00010", 1, Kind.RUN_JOINED, "confidential:prod-b:bbbbbbbbbb"));
      journal.append(
          SampleJournal.entry("confidential").about("confidential:prod-b:bbbbbbbbbb", ""));
      journal.append(logged(ID, 2, Kind.RUN_JOINED, RUN));
      journal.append(
          JournalEntry.of("question", AT, "", "Replace it?", Map.of("question", asked))
              .about(RUN, "gate"));
      journal.append(intent);
      journal.append(
          JournalEntry.of("outcome", AT, "", "changed", Map.of("intent", intent.id()))
              .about(RUN, "terminate"));
      journal.append(JournalEntry.of("end", AT, "", "done", Map.of()).about(RUN, ""));
      journal.append(logged(ID, 3, Kind.FACT, ""));
    }
  }

  private static JournalEntry logged(String id, int number, Kind kind, String subject) {
    return IncidentEntries.of(
        id, false, new IncidentEntry(number, AT, kind, "hanako", subject, Text.EMPTY));
  }

  private EvidenceBundle closed() throws Exception {
    try (Journal journal = sample.writer()) {
      journal.append(logged(ID, 4, Kind.CLOSED, ""));
    }
    return EvidenceBundle.ofIncident(ID, sample, FileStore.NONE);
  }

  private static String text(EvidenceBundle bundle, String part) {
    return new String(Objects.requireNonNull(bundle.parts().get(part)), UTF_8);
  }

  @Test
  void itHoldsTheLogAndTheRunsOfOneIncidentAndNamesWhatWasChanged() throws Exception {
    EvidenceBundle bundle = closed();
    EvidenceCheck found = EvidenceCheck.of(bundle, List.of(SampleJournal.KEY.publicText()));

    assertThat(found.flaws()).isEmpty();
    assertThat(List.of(found.run(), found.entries(), found.whole())).containsExactly(ID, 9, true);
    assertThat(text(bundle, "entries.jsonl")).doesNotContain("confidential");
    assertThat(text(bundle, "evidence.html").split("<h2>", -1)[3])
        .startsWith("What was done")
        .contains("terminates instance i-1", "node: &lt;n1&gt;");
  }

  @Test
  void anIncidentThatIsOpenIsNotCalledWhole() throws IOException {
    EvidenceCheck found =
        EvidenceCheck.of(EvidenceBundle.ofIncident(ID, sample, FileStore.NONE), List.of());

    assertThat(found.flaws()).isEmpty();
    assertThat(found.whole()).isFalse();
  }

  @Test
  void noEntryCanBeLeftOutOrChangedEvenIfThePagesAreNotLookedAt() throws Exception {
    EvidenceBundle bundle = closed();
    List<String> lines = text(bundle, "entries.jsonl").lines().toList();
    for (String line : lines) {
      for (String instead : List.of("", line.replace("\"number\":", "\"number\": ") + "\n")) {
        SortedMap<String, byte[]> parts = new TreeMap<>(bundle.parts());
        parts.put(
            "entries.jsonl",
            text(bundle, "entries.jsonl").replace(line + "\n", instead).getBytes(UTF_8));
        EvidenceCheck found = EvidenceCheck.of(new EvidenceBundle(parts), List.of());

        assertThat(
                found.whole()
                    && found.flaws().stream().allMatch(flaw -> flaw.english().contains(".html")))
            .as(line)
            .isFalse();
      }
    }
  }

  @Test
  void anIncidentThatTheJournalLacksIsRefused() {
    assertThatThrownBy(() -> EvidenceBundle.ofIncident("INC-2026-0002", sample, FileStore.NONE))
        .hasMessageContaining("has no incident \"INC-2026-0002\"");
  }
}

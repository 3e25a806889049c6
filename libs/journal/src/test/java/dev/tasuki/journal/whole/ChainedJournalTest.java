package dev.tasuki.journal.whole;

import static dev.tasuki.journal.whole.SampleJournal.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.journal.chain.JournalNames;
import dev.tasuki.journal.chain.JournalRow;
import dev.tasuki.journal.chain.JournalSearch;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.protocol.journal.RunEntries;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.runs.signed.FixOrigin;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.start.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ChainedJournalTest {
  private static final Duration BRIEF = Duration.ofMillis(200);
  private final SampleJournal sample;

  ChainedJournalTest(@TempDir Path folder) {
    sample = new SampleJournal(folder);
  }

  @Test
  void ofFourWritersThatAppendTheSameAtOnceExactlyOneIsFirst() throws Exception {
    List<Journal> writers = Stream.generate(sample::writer).limit(4).toList();
    List<Boolean> first =
        IntStream.range(0, 1_000)
            .boxed()
            .gather(
                Gatherers.mapConcurrent(
                    40, i -> writers.get(i % 4).appendFirst(entry("e" + i / 5))))
            .toList();
    writers.forEach(Journal::close);
    assertThat(first).filteredOn(was -> was).hasSize(200);
    assertThat(sample.texts()).hasSize(200).doesNotHaveDuplicates();
    assertThat(sample.flaws()).isEmpty();
  }

  @Test
  void aWriterLearnsTheIdsOfAnotherWithoutWritingAnything() throws IOException {
    JournalEntry later = entry("later");
    try (Journal one = sample.writer();
        Journal other = sample.writer()) {
      one.append(entry("earlier"));
      other.append(later);

      one.catchUp();

      assertThat(one.recentIds(later.id().substring(0, later.id().length() - 1)))
          .containsExactly(later.id());
    }
    assertThat(sample.texts()).hasSize(2);
  }

  @Test
  void manyRunsShareSegmentsAndNoneGoesOnBeforeItsEntryIsStored() throws IOException {
    try (Journal journal = sample.writer()) {
      List<Boolean> stored =
          IntStream.range(0, 400)
              .boxed()
              .gather(
                  Gatherers.mapConcurrent(
                      100,
                      i -> {
                        journal.append(entry("<" + i + ">").about("drain:prod:r" + i % 100, ""));
                        return sample.created.stream().anyMatch(it -> it.contains("<" + i + ">"));
                      }))
              .toList();
      assertThat(stored).containsOnly(true);
      List<CompletableFuture<Void>> waiting;
      synchronized (sample.created) {
        waiting = IntStream.range(0, 100).mapToObj(i -> journal.report(entry("e" + i))).toList();
      }
      waiting.forEach(CompletableFuture::join);
    }
    assertThat(sample.created).filteredOn(it -> it.contains("\"text\":\"e")).hasSizeBetween(1, 2);
    assertThat(sample.texts()).hasSize(500);
    assertThat(sample.flaws()).isEmpty();
  }

  @Test
  void aSearchReadsWhatWasWrittenWhateverItsDetailsAreNamed() throws IOException {
    JournalEntry written =
        JournalEntry.of(
                "decision",
                hour(1),
                "花子",
                "\"so\" \\ 🎌",
                Map.of("person", "jiro", "entry", Map.of("kind", "start"), "number", List.of(7)))
            .about("drain:prod:r", "gate");
    try (Journal journal = sample.writer()) {
      journal.append(written);
    }
    assertThat(JournalSearch.ofRun("").in(sample))
        .containsExactly(
            new JournalRow(
                1,
                1,
                hour(1),
                "decision",
                "花子",
                "prod",
                "drain",
                "drain:prod:r",
                "gate",
                written.text()));
    String whole = Files.readString(sample.segment(1));
    for (String damaged :
        List.of("", whole.strip(), whole + "[]\n", whole + "\n", whole.replace("\"kind\":", ""))) {
      Files.writeString(sample.segment(1), damaged);
      assertThatThrownBy(sample::texts).hasMessage("segment 1 cannot be read");
    }
  }

  @Test
  void neitherALostAnswerNorARestartStoresAnEntryTwice() throws IOException {
    sample.losesAnswer.set(true);
    try (Journal journal = sample.writer()) {
      assertThat(journal.appendFirst(entry("a"))).isTrue();
    }
    try (Journal journal = sample.writer()) {
      assertThat(journal.appendFirst(entry("a"))).isFalse();
    }
    assertThat(sample.texts()).containsExactly("a");
  }

  @Test
  void aStoreThatIsAwayRefusesWhatIsIntendedAndKeepsWhatHappened() throws Exception {
    sample.away.set(true);
    try (Journal journal = sample.writer(SampleJournal.KEY, true, BRIEF)) {
      CompletableFuture<Void> happened = journal.report(entry("happened"));
      assertThatThrownBy(() -> journal.append(entry("intended")))
          .hasMessageContaining("until the journal can be written");
      assertThat(happened).isNotDone();
      sample.away.set(false);
      happened.get();
    }
    assertThat(sample.texts()).containsOnlyOnce("happened");
  }

  @Test
  void whereTheConfigurationSaysSoNothingIsHeldAndEntriesComeLater() throws IOException {
    sample.away.set(true);
    try (Journal journal = sample.writer(SampleJournal.KEY, false, Duration.ofSeconds(4))) {
      assertThat(journal.appendFirst(entry("a"))).isTrue();
      assertThat(journal.report(entry("b"))).isDone();
      sample.away.set(false);
    }
    assertThat(sample.texts()).containsExactly("a", "b");
  }

  @Test
  void aSearchFindsTheSameWithAndWithoutIndexAndAChangedIndexIsFound() throws IOException {
    try (Journal journal = sample.writer()) {
      for (int hour = 0; hour < 1_010; hour++) {
        sample.now = hour(hour);
        journal.append(
            JournalEntry.of(
                    hour % 2 == 0 ? "decision" : "start",
                    sample.now,
                    hour % 3 == 0 ? "花子" : "taro",
                    "花子\t\n" + hour,
                    Map.of())
                .about("drain:prod-" + hour % 5 + ":r" + hour, ""));
      }
    }
    JournalSearch search =
        new JournalSearch(hour(930), hour(990), List.of("decision"), "花子", "prod-0", "drain", "");
    assertThat(search.in(sample).map(JournalRow::text)).containsExactly("花子 930", "花子 960");
    assertThat(JournalSearch.ofRun("drain:prod-0:r100").in(sample)).hasSize(1);
    assertThat(new JournalSearch(hour(0), hour(1_004), List.of("start"), "", "", "", "").in(sample))
        .hasSize(502);
    Files.writeString(sample.folder.resolve(JournalNames.index(2)), "0\n");
    assertThat(sample.texts()).hasSize(1_010);
    Path index = sample.folder.resolve(JournalNames.index(1));
    Files.writeString(index, Files.readString(index).replace("taro", "jiro"));
    assertThat(sample.flaws()).containsExactly("index/000000001.tsv is not what the segments say");
    Files.delete(index);
    assertThat(search.in(sample).map(JournalRow::text)).containsExactly("花子 930", "花子 960");
  }

  @Test
  void aSearchByPersonFindsTheFixesThatTheyOpenedAndTheStartsOfAnAgent() throws IOException {
    Occasion none = new Occasion("", false);
    Occasion fix = none.fixing(new FixOrigin("diagnosis", "", new Person("leaver", List.of())));
    JournalEntry old = start("old", "alert:main", fix);
    try (Journal journal = sample.writer()) {
      // As release 0.4.0 wrote it.
      journal.append(
          JournalEntry.of(old.kind(), old.at(), "alert:main", old.text(), old.details())
              .about(old.run(), ""));
      journal.append(start("new", "alert:main", fix));
      journal.append(start("unattended", "alert:main", none));
      journal.append(start("proposed", "taro", none.proposedBy("api:holmes")));
      for (int indexed = 0; indexed < 2; indexed++) {
        assertThat(runsOf("leaver")).containsExactly("old", "new");
        assertThat(runsOf("api:holmes")).containsExactly("proposed");
        assertThat(runsOf("taro")).containsExactly("proposed");
        assertThat(runsOf("api:holm")).isEmpty();
        while (sample.lastSegment() <= JournalNames.VOLUME) {
          journal.append(JournalEntry.of("decision", hour(0), "jiro", "leaver", Map.of()));
        }
      }
    }
    assertThat(sample.folder.resolve(JournalNames.index(0))).exists();
    assertThat(runsOf("leaver")).containsExactly("old", "new");
  }

  private List<String> runsOf(String person) throws IOException {
    return new JournalSearch(Instant.EPOCH, Instant.MAX, List.of(), person, "", "", "")
        .in(sample)
        .map(JournalRow::run)
        .toList();
  }

  private static JournalEntry start(String run, String requester, Occasion occasion) {
    SigningKeys keys = SigningKeys.make("starter-1");
    StartRecord start =
        new StartRecord(
            run,
            "",
            new TreeMap<>(),
            Target.none(),
            new Person(requester, List.of()),
            Mode.EXECUTE,
            "by the agent api:holmes",
            Optional.empty(),
            hour(0),
            Optional.empty(),
            Optional.of(occasion));
    return new RunEntries(
            new RunReference(run, run, "drain"), run, "prod", keys.verifier(), hour(0))
        .start(keys.signer().sign(start), false);
  }

  private static Instant hour(int hour) {
    return SampleJournal.BEGINNING.plus(Duration.ofHours(hour));
  }
}

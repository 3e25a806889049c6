package dev.tasuki.starter.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.runs.file.FileHolder;
import dev.tasuki.runs.file.FileStore;
import dev.tasuki.runs.file.SecretFiles;
import dev.tasuki.runs.payload.PayloadFolder;
import dev.tasuki.runs.signature.HistoryKey;
import dev.tasuki.runs.signature.HistoryKeys;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.starter.run.RunPresence;
import dev.tasuki.values.type.FileReference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SecretFileSweepTest {
  private static final HistoryKey OLD =
      new HistoryKey("old", HistoryKey.newText(), Optional.empty());
  private static final RunReference RUN = new RunReference("apply:1", "first", "apply");
  private static final RunReference CHILD = new RunReference("apply:1:child", "second", "child");
  private static final RunReference OTHER = new RunReference("apply:2", "third", "apply");
  private static final String TEXT = "the password of the database";
  private static final byte[] CONTENT = TEXT.getBytes(ISO_8859_1);

  private final Map<String, RunPresence> runs = new HashMap<>();
  private Instant now = Instant.parse("2027-01-01T00:00:00Z");
  private List<HistoryKey> keys = List.of(OLD);
  private Path stored;
  private FileStore store;
  private SecretFileSweep sweep;

  @BeforeEach
  void open(@TempDir Path folder) {
    stored = folder.resolve(SecretFiles.FOLDER);
    store =
        new FileStore(
            Optional.of(new PayloadFolder(folder)),
            () -> Optional.of(new HistoryKeys(keys.getFirst(), keys, Optional.empty())));
    sweep =
        new SecretFileSweep(
            store.store(), id -> runs.getOrDefault(id, RunPresence.NONE), () -> now);
  }

  @Test
  void aFileOpensOnlyInItsRunAlsoAfterTheKeyWasRotated() throws IOException {
    FileReference file = write(RUN, RUN);
    keys = List.of(new HistoryKey("new", HistoryKey.newText(), Optional.empty()), OLD);

    assertThat(of(RUN).find(file).orElseThrow().parts()).containsExactly(CONTENT);
    assertThat(of(OTHER).find(file)).isEmpty();
    String digest = FileReference.of("plan", CONTENT).digest();
    assertThat(store.find(digest)).isEmpty();
    assertThat(store.find(file.digest())).isEmpty();
    for (Path part : everything()) {
      assertThat(part + Files.readString(part, ISO_8859_1))
          .doesNotContain(TEXT, digest.substring("sha256:".length()));
    }
  }

  @Test
  void equalContentHasAnotherDigestInAnotherRun() {
    assertThat(write(RUN, RUN)).isEqualTo(write(RUN, CHILD)).isNotEqualTo(write(OTHER, OTHER));
  }

  @Test
  void theEndOfARunDeletesItsFilesAndNoOthers() {
    FileReference ended = write(RUN, RUN);
    FileReference open = write(OTHER, OTHER);
    FileReference ordinary = store.put("plan", CONTENT, FileHolder.returnedIn("apply:1", "first"));
    runs.putAll(Map.of("apply:1", RunPresence.OVER, "apply:2", RunPresence.OPEN));

    sweep.sweep();

    assertThat(of(RUN).find(ended)).isEmpty();
    assertThat(of(OTHER).find(open).orElseThrow().parts()).containsExactly(CONTENT);
    assertThat(store.content(ordinary)).isEqualTo(CONTENT);
  }

  @Test
  void theFileOfAChildStaysUntilBothItAndItsParentHaveEnded() {
    FileReference file = write(RUN, CHILD);
    for (String open : List.of("apply:1", "apply:1:child")) {
      runs.putAll(Map.of("apply:1", RunPresence.OVER, "apply:1:child", RunPresence.OVER));
      runs.put(open, RunPresence.OPEN);
      sweep.sweep();
      assertThat(of(RUN).find(file)).isPresent();
    }

    runs.put("apply:1:child", RunPresence.OVER);
    sweep.sweep();
    assertThat(stored).isEmptyDirectory();
  }

  @Test
  void theFilesOfARunThatTemporalDoesNotKnowStayForADay() {
    FileReference file = write(RUN, RUN);
    sweep.sweep();
    now = now.plus(Duration.ofHours(23));
    sweep.sweep();
    assertThat(of(RUN).find(file)).isPresent();

    now = now.plus(Duration.ofHours(1));
    sweep.sweep();
    assertThat(stored).isEmptyDirectory();
  }

  @Test
  void aRefusedDeletionIsReportedAndTriedAgain() throws IOException {
    FileReference file = write(RUN, RUN);
    Path undeletable = Files.createDirectories(Path.of(everything().getFirst() + "0", "inside"));
    runs.put("apply:1", RunPresence.OVER);

    sweep.sweep();
    assertThat(sweep.warning().orElseThrow().line()).contains("s3:DeleteObject");

    Files.delete(undeletable);
    sweep.sweep();
    assertThat(sweep.warning()).isEmpty();
    assertThat(of(RUN).find(file)).isEmpty();
    assertThat(stored).isEmptyDirectory();
  }

  @Test
  void theHeadOfAnotherFileOfTheRunIsNotTakenForTheApprovedOne() throws IOException {
    FileReference approved = write(RUN, RUN);
    SecretFiles.Writer writer = of(RUN).writer(RUN);
    writer.add(new byte[CONTENT.length]);
    Files.write(headOf(approved), Files.readAllBytes(headOf(writer.finish("plan"))));

    assertThatThrownBy(() -> of(RUN).find(approved)).hasMessageContaining("is damaged");
  }

  private Path headOf(FileReference file) throws IOException {
    String key = FileStore.key(file.written());
    return everything().stream().filter(it -> it.toString().endsWith(key)).findAny().orElseThrow();
  }

  private List<Path> everything() throws IOException {
    try (Stream<Path> files = Files.list(stored)) {
      return files.sorted().toList();
    }
  }

  private SecretFiles of(RunReference owner) {
    return new SecretFiles(store, owner, owner);
  }

  private FileReference write(RunReference owner, RunReference run) {
    SecretFiles.Writer writer = of(owner).writer(run);
    writer.add(CONTENT);
    return writer.finish("plan");
  }
}

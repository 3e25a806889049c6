package dev.tasuki.starter.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.runs.file.FileHolder;
import dev.tasuki.runs.file.FileStore;
import dev.tasuki.runs.payload.PayloadFolder;
import dev.tasuki.runs.payload.PayloadStoreException;
import dev.tasuki.runs.signature.HistoryKey;
import dev.tasuki.runs.signature.HistoryKeys;
import dev.tasuki.values.type.FileReference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class UnusedUploadsTest {
  private static final HistoryKey OLD =
      new HistoryKey("old", HistoryKey.newText(), Optional.empty());
  private static final HistoryKey NEW =
      new HistoryKey("new", HistoryKey.newText(), Optional.empty());
  private static final String TEXT = "the salaries of March";
  private static final byte[] CONTENT = TEXT.getBytes(ISO_8859_1);

  @TempDir Path folder;
  private Instant now = Instant.parse("2027-01-01T00:00:00Z");
  private Optional<HistoryKeys> keys = keys(OLD);

  /** The first is the current one. */
  private static Optional<HistoryKeys> keys(HistoryKey... known) {
    return Optional.of(new HistoryKeys(known[0], List.of(known), Optional.empty()));
  }

  private FileStore files() {
    return new FileStore(Optional.of(new PayloadFolder(folder)), () -> keys);
  }

  private String everythingStored() throws IOException {
    StringBuilder all = new StringBuilder();
    try (Stream<Path> paths = Files.walk(folder)) {
      for (Path file : paths.filter(Files::isRegularFile).toList()) {
        all.append(Files.readString(file, ISO_8859_1));
      }
    }
    return all.toString();
  }

  private UnusedUploads uploads() {
    return new UnusedUploads(files(), () -> now);
  }

  @Test
  void aUserHasFiftyMebibytesAndGetsRoomByUsingAFile() {
    byte[] largest = new byte[5 << 20];
    List<FileReference> own =
        IntStream.range(0, 10).mapToObj(i -> uploads().add("taro", i + ".bin", largest)).toList();

    assertThatThrownBy(() -> uploads().add("taro", "one-more", new byte[1]))
        .hasMessageContaining("50 MiB");
    assertThat(uploads().add("taro", "0.bin", largest)).isEqualTo(own.getFirst());
    assertThat(uploads().add("hanako", "other", new byte[1]).size()).isOne();
    uploads().keep("taro", own.getLast());
    assertThat(uploads().add("taro", "one-more", new byte[1]).size()).isOne();
  }

  @Test
  void theStoreNeverHoldsTheContentAndAReplacedKeyStillOpensIt() throws IOException {
    FileReference file = uploads().add("taro", "pay.csv", CONTENT);
    assertThat(file).isEqualTo(FileReference.of("pay.csv", CONTENT));
    assertThat(everythingStored()).isNotEmpty().doesNotContain(TEXT);

    keys = keys(NEW, OLD);
    uploads().keep("taro", file);
    assertThat(everythingStored()).doesNotContain(TEXT);

    keys = keys(OLD, NEW);
    assertThat(files().content(file)).isEqualTo(CONTENT);
    keys = keys(OLD);
    assertThatThrownBy(() -> files().content(file)).hasMessageContaining("keys.history");
  }

  @Test
  void whatWasStoredWithoutEncryptionStillOpens() throws PayloadStoreException {
    byte[] returned = {1, 2};
    var _ = new PayloadFolder(folder).put(returned);
    keys = Optional.empty();
    FileReference waiting = uploads().add("taro", "pay.csv", CONTENT);

    keys = keys(NEW);
    uploads().keep("taro", waiting);

    assertThat(files().content(waiting)).isEqualTo(CONTENT);
    assertThat(files().content(FileReference.of("report", returned))).isEqualTo(returned);
  }

  @Test
  void theEncryptedContentOfAnotherFileIsRefused() {
    byte[] other = files().encrypted(new byte[] {1});

    assertThatThrownBy(() -> files().decrypted(other, FileReference.of("a", CONTENT).digest()))
        .hasMessageContaining("damaged");
  }

  @Test
  void aUserHasAHundredFiles() {
    IntStream.range(0, 100).forEach(i -> uploads().add("taro", i + ".txt", new byte[0]));

    assertThatThrownBy(() -> uploads().add("taro", "one-more", new byte[0]))
        .hasMessageContaining("100 files");
  }

  @Test
  void onlyAFileThatARunHasUsedOutlastsADay() {
    FileReference used = uploads().add("taro", "used", new byte[] {1});
    FileReference unused = uploads().add("taro", "unused", new byte[] {2});
    uploads().keep("hanako", unused);
    uploads().keep("taro", used);
    now = now.plus(Duration.ofDays(1)).minusSeconds(1);
    assertThat(uploads().has("taro", unused)).isTrue();
    assertThat(uploads().has("hanako", unused)).isFalse();

    now = now.plusSeconds(1);
    assertThat(uploads().has("taro", unused)).isFalse();
    uploads().deleteExpired();

    assertThat(folder.resolve("uploads")).isEmptyDirectory();
    assertThat(files().content(used)).containsExactly(1);
    assertThat(files().isHeldBy(used, FileHolder.uploader("taro"))).isTrue();
    assertThatThrownBy(() -> files().content(unused)).hasMessageContaining("unused");
  }
}

package dev.tasuki.starter.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.runs.file.FileHolder;
import dev.tasuki.runs.file.FileStore;
import dev.tasuki.runs.payload.PayloadFolder;
import dev.tasuki.values.type.FileReference;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class UnusedUploadsTest {
  @TempDir Path folder;
  private Instant now = Instant.parse("2027-01-01T00:00:00Z");

  private FileStore files() {
    return new FileStore(Optional.of(new PayloadFolder(folder)));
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

package dev.tasuki.activities.gitops.render.helm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.gitops.render.files.Source;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ChartArchiveTest {
  @TempDir Path folder;

  private Path chart() throws IOException {
    return Files.createDirectories(folder.resolve("shop"));
  }

  private byte[] packed() throws Exception {
    ProcessBuilder tar = new ProcessBuilder("tar", "-czf", "-", "-C", folder.toString(), "shop");
    // On macOS, tar would add a file for the attributes of each.
    tar.environment().put("COPYFILE_DISABLE", "1");
    return tar.start().getInputStream().readAllBytes();
  }

  @Test
  void aLongNameIsKeptAndALinkIsLeftOut() throws Exception {
    String name = "a".repeat(150) + ".yaml";
    Files.writeString(chart().resolve(name), "a: 1");
    Files.createSymbolicLink(chart().resolve("link.yaml"), Path.of(name));

    assertThat(ChartArchive.files(packed(), "shop")).containsOnlyKeys(name);
  }

  @Test
  void anArchiveThatIsCutIsRefused() throws Exception {
    Files.writeString(chart().resolve("Chart.yaml"), "name: shop");
    byte[] whole = packed();

    assertThatThrownBy(() -> ChartArchive.files(Arrays.copyOf(whole, whole.length / 2), "shop"))
        .hasMessageContaining(Text.of("render.bad-archive", "shop").in(Locale.ENGLISH));
  }

  @Test
  void aFileThatIsTooLargeIsRefused() throws Exception {
    try (RandomAccessFile file = new RandomAccessFile(chart().resolve("large").toFile(), "rw")) {
      file.setLength(Source.LARGEST_FILE + 1L);
    }
    byte[] archive = packed();

    assertThatThrownBy(() -> ChartArchive.files(archive, "shop"))
        .hasMessageContaining(Text.of("render.too-large", "shop").in(Locale.ENGLISH));
  }
}

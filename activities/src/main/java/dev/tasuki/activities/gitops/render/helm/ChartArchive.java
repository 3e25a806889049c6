package dev.tasuki.activities.gitops.render.helm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.commons.compress.archivers.tar.TarConstants.LF_NORMAL;
import static org.apache.commons.compress.archivers.tar.TarConstants.LF_OLDNORM;

import com.google.common.io.ByteStreams;
import com.google.common.io.CountingInputStream;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.Source;
import dev.tasuki.activities.gitops.render.files.TreePaths;
import dev.tasuki.activities.gitops.render.files.WhyNot;
import dev.tasuki.values.message.Text;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/** Reads the regular files of a packaged chart, which is a tar archive compressed with gzip. */
final class ChartArchive {
  /** Helm's own limit. */
  private static final int MOST_BYTES = 100 << 20;

  private ChartArchive() {}

  /** The paths are without the chart's own folder. */
  static SortedMap<String, byte[]> files(byte[] archive, String chart) throws NotRendered {
    SortedMap<String, byte[]> files = new TreeMap<>();
    // The limit of the stream also bounds the headers, which the library reads into memory.
    try (InputStream unzipped = new GZIPInputStream(new ByteArrayInputStream(archive));
        CountingInputStream read =
            new CountingInputStream(ByteStreams.limit(unzipped, MOST_BYTES + 1L));
        TarArchiveInputStream tar = new TarArchiveInputStream(read, UTF_8.name())) {
      long total = 0;
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        long size = Math.max(entry.getSize(), entry.getRealSize());
        total += size;
        if (size > Source.LARGEST_FILE || Math.max(total, read.getCount() + size) > MOST_BYTES) {
          throw WhyNot.of(Text.of("render.too-large", chart));
        }
        if (entry.getLinkFlag() == LF_NORMAL || entry.getLinkFlag() == LF_OLDNORM) {
          String path = entry.getName();
          files.put(TreePaths.join("", path.substring(path.indexOf('/') + 1)), tar.readAllBytes());
        }
      }
      if (read.getCount() > MOST_BYTES) {
        throw WhyNot.of(Text.of("render.too-large", chart));
      }
    } catch (IOException | IllegalArgumentException e) {
      throw WhyNot.of(Text.of("render.bad-archive", chart));
    }
    return files;
  }
}

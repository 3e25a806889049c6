package dev.tasuki.activities.script.run;

import dev.tasuki.activities.script.CarriedFile;
import dev.tasuki.runs.signature.HistoryKey;
import dev.tasuki.values.type.FileReference;
import dev.tasuki.values.yaml.PackedFolder;
import dev.tasuki.values.yaml.PackedFolder.Kind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/**
 * Writes a folder as an archive that GNU tar, BusyBox and macOS unpack alike. The same folder gives
 * the same bytes, so a place that has them needs no second transfer.
 */
public final class FolderArchive {
  /** GNU tar warns of 1970, and ZIP files, as for Lambda, have no time before 1980. */
  private static final FileTime TIME = FileTime.from(Instant.parse("2000-01-01T00:00:00Z"));

  private FolderArchive() {}

  /** Without a history key, no place keeps the archive. */
  public static CarriedFile of(PackedFolder folder, Optional<HistoryKey> historyKey) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (var tar = new TarArchiveOutputStream(new GZIPOutputStream(bytes), "UTF-8")) {
      tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
      for (PackedFolder.Item item : folder.items()) {
        write(item, tar);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    byte[] archive = bytes.toByteArray();
    return new CarriedFile(
        FileReference.of("folder.tar.gz", archive),
        List.of(archive),
        historyKey
            .map(key -> key.subkey("folder-archive").proof(List.of(archive)))
            .map(HexFormat.of()::formatHex));
  }

  private static void write(PackedFolder.Item item, TarArchiveOutputStream tar) throws IOException {
    boolean link = item.kind() == Kind.LINK;
    byte[] content = link ? new byte[0] : item.content();
    TarArchiveEntry entry =
        new TarArchiveEntry(item.path(), link ? TarConstants.LF_SYMLINK : TarConstants.LF_NORMAL);
    entry.setLinkName(link ? item.linkTarget() : "");
    entry.setMode(item.kind() == Kind.FILE ? 0644 : 0755);
    entry.setLastModifiedTime(TIME);
    entry.setSize(content.length);
    tar.putArchiveEntry(entry);
    tar.write(content);
    tar.closeArchiveEntry();
  }
}

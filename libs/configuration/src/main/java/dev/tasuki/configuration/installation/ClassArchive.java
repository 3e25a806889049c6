package dev.tasuki.configuration.installation;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A class data sharing (CDS) archive, which a JVM writes on exit so that the next one starts
 * faster.
 */
public final class ClassArchive {
  private static final int BEGINNING = 4;
  private static final long ROOM_BYTES = 500_000_000;

  /** Names the file by which a process confirms its archive. The launcher sets it too. */
  private static final String CONFIRMATION = "tasuki.archive-confirmation";

  private ClassArchive() {}

  /**
   * Options of the JVM that use the archive, and make it where it is missing. JVMs that share one
   * do not disturb each other.
   *
   * @param jars of the program
   */
  public static List<String> options(Path file, List<String> jars) {
    try {
      Files.createDirectories(file.getParent());
      if (!isOf(file, jars)) {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot prepare \"" + file + "\"", e);
    }
    // On a full disk, the JVM would end with exit code 1 whatever the program has done.
    if (!Files.exists(file) && file.resolveSibling("").toFile().getUsableSpace() < ROOM_BYTES) {
      return List.of();
    }
    // An archive that is not relocated stays a mapped file, of which only the used pages are read.
    return List.of(
        "-XX:+AutoCreateSharedArchive",
        "-XX:SharedArchiveFile=" + file,
        "-Xshare:auto",
        "-XX:+UnlockDiagnosticVMOptions",
        "-XX:ArchiveRelocationMode=0");
  }

  /**
   * As {@link #options}, but an archive is kept only if its process has called {@link #confirm}.
   * One from a start that failed would lack most classes for good. There are no options if the
   * folder cannot be written.
   */
  static List<String> optionsIfConfirmed(Path file, List<String> jars) {
    Path confirmation = file.resolveSibling(file.getFileName() + ".confirmed");
    File folder = file.resolveSibling("").toFile();
    if (!(folder.isDirectory() || folder.mkdirs()) || !folder.canWrite()) {
      return List.of();
    }
    try {
      if (!Files.exists(confirmation)
          || !isOf(file, jars)
          || isUnpackedAfter(jars.getFirst(), file)) {
        Files.deleteIfExists(confirmation);
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot prepare \"" + file + "\"", e);
    }
    return Stream.concat(
            options(file, jars).stream(), Stream.of("-D" + CONFIRMATION + "=" + confirmation))
        .toList();
  }

  /** The jars of a reproducible build have a fixed date, so only the file's last change tells. */
  private static boolean isUnpackedAfter(String jar, Path file) throws IOException {
    return Files.getAttribute(Path.of(jar), "unix:ctime") instanceof FileTime changed
        && changed.compareTo(Files.getLastModifiedTime(file)) > 0;
  }

  /**
   * Says that this process has got to its real work, so the archive that it leaves is worth
   * keeping.
   */
  public static void confirm() {
    // A folder serves as well as a file. If none can be made, the next start is slower, and nothing
    // else.
    Optional.ofNullable(System.getProperty(CONFIRMATION)).map(File::new).ifPresent(File::mkdir);
  }

  /**
   * Whether the archive exists, is complete and is no older than any of these jars. Otherwise the
   * JVM would neither use nor regenerate it.
   */
  public static boolean isOf(Path file, List<String> jars) {
    long made = file.toFile().lastModified();
    return whole(file) && jars.stream().allMatch(jar -> new File(jar).lastModified() <= made);
  }

  /** A JVM that is killed while it writes leaves zeros where the archive begins. */
  private static boolean whole(Path file) {
    if (!Files.exists(file)) {
      return false;
    }
    try (InputStream in = Files.newInputStream(file)) {
      byte[] beginning = in.readNBytes(BEGINNING);
      return beginning.length == BEGINNING && !Arrays.equals(beginning, new byte[BEGINNING]);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read \"" + file + "\"", e);
    }
  }
}

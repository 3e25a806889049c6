package dev.tasuki.configuration.installation;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * A class data sharing (CDS) archive, which a JVM writes on exit so that the next one starts
 * faster.
 */
public final class ClassArchive {
  private static final int BEGINNING = 4;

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
    return List.of("-XX:+AutoCreateSharedArchive", "-XX:SharedArchiveFile=" + file, "-Xshare:auto");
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

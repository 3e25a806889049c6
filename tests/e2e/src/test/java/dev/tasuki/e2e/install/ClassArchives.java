package dev.tasuki.e2e.install;

import dev.tasuki.configuration.installation.Release;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;

/**
 * The class archives in a user's cache. A start costs two to four times as much without one, so
 * tests pass them on. They fit every copy of the release, and no test needs them to pass.
 *
 * @param cache what {@code XDG_CACHE_HOME} would name
 */
public record ClassArchives(Path cache) {

  /** Those that tests have left since the release was built. */
  public static ClassArchives shared() {
    return new ClassArchives(SharedRelease.home().resolveSibling("cache"));
  }

  /** The variables of a command that uses these archives, and adds to them. */
  public Map<String, String> variables() {
    return Map.of("XDG_CACHE_HOME", cache.toString());
  }

  /** The same for a cache whose other contents stay its own. */
  public ClassArchives linkInto(Path otherCache) throws IOException {
    ClassArchives linked = new ClassArchives(otherCache);
    Files.createDirectories(linked.folder().resolveSibling(""));
    Files.createSymbolicLink(linked.folder(), Files.createDirectories(folder()));
    return linked;
  }

  /** For a user who may not enter this cache. Tasuki drops copies that precede the unpacking. */
  void copyTo(ClassArchives other, String glob) throws IOException {
    Path into = Files.createDirectories(other.folder());
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(Files.createDirectories(folder()), glob)) {
      for (Path file : files) {
        try {
          Files.copy(file, into.resolve(file.getFileName()));
        } catch (NoSuchFileException e) {
          System.out.println("Another test is replacing " + e.getFile() + ", so it is not copied");
        }
      }
    }
  }

  /** Lets programs with the same class path use an archive, instead of writing their own. */
  void lend(String name, String... programs) throws IOException {
    if (Files.exists(file(name))) {
      for (String program : programs) {
        Files.createLink(file(program), file(name));
      }
    }
  }

  /** Returns the options of a service's JVM, which uses this archive if it is there. */
  public String optionsWith(String name) {
    // The launcher splits its options at white space.
    return Files.exists(file(name)) && !cache.toString().contains(" ")
        ? SharedRelease.QUICK_JVM
            + " -XX:-AutoCreateSharedArchive -XX:ArchiveRelocationMode=0 -XX:SharedArchiveFile="
            + file(name)
        : SharedRelease.QUICK_JVM;
  }

  private Path file(String name) {
    return folder().resolve(name + ".jsa");
  }

  private Path folder() {
    return cache.resolve("tasuki/classes").resolve(Release.VERSION);
  }
}

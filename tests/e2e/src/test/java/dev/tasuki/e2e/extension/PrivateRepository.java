package dev.tasuki.e2e.extension;

import java.io.IOException;
import java.net.URI;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import org.junit.jupiter.api.Test;

/**
 * A local Maven repository that has nothing of Tasuki, and leaves the user's own unchanged. It
 * links to the libraries that are there already. Maven fetches the rest as its settings say.
 */
final class PrivateRepository {
  private PrivateRepository() {}

  static void create(Path folder) throws IOException {
    Path own = ofThisBuild();
    Files.walkFileTree(
        own,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path below, BasicFileAttributes attributes) {
            return below.equals(own.resolve("dev/tasuki"))
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            // Maven rewrites its other files, and would do so through a link.
            if (file.toString().endsWith(".jar") || file.toString().endsWith(".pom")) {
              Path link = folder.resolve(own.relativize(file));
              Files.createDirectories(link.resolveSibling(""));
              Files.createSymbolicLink(link, file);
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException failure)
              throws IOException {
            // Another build can finish a download meanwhile, and rename its file.
            if (failure instanceof NoSuchFileException) {
              return FileVisitResult.CONTINUE;
            }
            throw failure;
          }
        });
  }

  private static Path ofThisBuild() throws IOException {
    String junit = Test.class.getProtectionDomain().getCodeSource().getLocation().toString();
    return Path.of(URI.create(junit.substring(0, junit.lastIndexOf("/org/junit/")))).toRealPath();
  }
}

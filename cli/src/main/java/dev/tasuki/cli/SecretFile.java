package dev.tasuki.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.function.Supplier;

/** Files and folders that only their owner can read. */
public final class SecretFile {
  private SecretFile() {}

  /** Writes a new file; never over one that is there. */
  public static void write(Path file, String text) throws IOException {
    Files.createFile(file, permissions(file, "rw-------"));
    Files.writeString(file, text, StandardOpenOption.TRUNCATE_EXISTING);
  }

  /** Writes a file beside it, and renames that into its place. */
  public static void replace(Path file, String text) throws IOException {
    Path copy = file.resolveSibling(file.getFileName() + ".new");
    Files.deleteIfExists(copy);
    write(copy, text);
    Files.move(copy, file, StandardCopyOption.ATOMIC_MOVE);
  }

  /** Makes a file and its folder, unless the file is there. It appears whole or not at all. */
  public static Path once(Path file, Supplier<String> content) throws IOException {
    if (!Files.exists(file)) {
      folder(file.resolveSibling(""));
      replace(file, content.get());
    }
    return file;
  }

  /** Makes a folder, and those above it where they are missing. */
  public static void folder(Path folder) throws IOException {
    Files.createDirectories(folder, permissions(folder, "rwx------"));
  }

  private static FileAttribute<?>[] permissions(Path path, String permissions) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
        }
        : new FileAttribute<?>[0];
  }
}

package dev.tasuki.values.yaml;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.values.yaml.PackedFolder.Item;
import dev.tasuki.values.yaml.PackedFolder.Kind;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A folder of this machine that a runbook carries. No link in it is followed. */
public record FolderOnDisk(Path root) {
  /** Throws as {@link FolderPacker#packed} does. */
  public PackedFolder packed() throws IOException {
    FolderPacker packer = new FolderPacker();
    for (Path file : files()) {
      String path = root.relativize(file).toString().replace(File.separatorChar, '/');
      var _ = packer.add(path, kindOf(file), most -> content(file, most));
    }
    return packer.packed();
  }

  /** All but its subfolders, and one more than a folder may have. */
  public List<Path> files() throws IOException {
    List<Path> found = new ArrayList<>();
    Files.walkFileTree(
        root,
        new SimpleFileVisitor<Path>() {
          @Override
          public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            return isLeftOut(folder) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (!isLeftOut(file)) {
              found.add(file);
            }
            return found.size() > FolderPacker.MOST_FILES
                ? FileVisitResult.TERMINATE
                : FileVisitResult.CONTINUE;
          }
        });
    return found.stream().sorted().toList();
  }

  private static boolean isLeftOut(Path file) {
    return FolderPacker.leavesOut(String.valueOf(file.getFileName()));
  }

  /** As in Git, only the owner's bit makes a file executable. */
  public static Kind kindOf(Path file) throws IOException {
    if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      return Files.isSymbolicLink(file) ? Kind.LINK : Kind.OTHER;
    }
    return file.getFileSystem().supportedFileAttributeViews().contains("posix")
            && Files.getPosixFilePermissions(file).contains(PosixFilePermission.OWNER_EXECUTE)
        ? Kind.EXECUTABLE
        : Kind.FILE;
  }

  /** See {@link FolderPacker.Content}. */
  public static Optional<byte[]> content(Path file, int most) throws IOException {
    if (Files.isSymbolicLink(file)) {
      return Optional.of(Files.readSymbolicLink(file).toString().getBytes(UTF_8))
          .filter(target -> target.length <= most);
    }
    try (InputStream in = Files.newInputStream(file)) {
      return Optional.of(in.readNBytes(most + 1)).filter(bytes -> bytes.length <= most);
    }
  }

  /** Writes a folder that was packed on this machine, so that it gives the same text again. */
  public void write(PackedFolder folder) throws IOException {
    for (Item item : folder.items()) {
      Path file = root.resolve(item.path());
      Files.createDirectories(file.resolveSibling(""));
      Files.deleteIfExists(file);
      if (item.kind() == Kind.LINK) {
        Files.createSymbolicLink(file, Path.of(item.linkTarget()));
      } else {
        String mode = item.kind() == Kind.EXECUTABLE ? "rwx------" : "rw-------";
        Files.setPosixFilePermissions(
            Files.write(file, item.content()), PosixFilePermissions.fromString(mode));
      }
    }
  }
}

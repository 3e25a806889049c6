package dev.tasuki.runbook.library;

import dev.tasuki.values.yaml.FolderOnDisk;
import dev.tasuki.values.yaml.PackedFolder.Kind;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;

/**
 * A checkout on disk, seen as Git sees it: a link is not followed, and a submodule has no files.
 */
record CheckoutTree(Path root) implements BranchFiles.Tree {
  private static final String GIT = ".git";

  @Override
  public List<BranchFiles.Entry> list(String path, int most) throws IOException {
    Path real = root.toRealPath();
    Path start = real.resolve(path).normalize();
    if (!Files.exists(start, LinkOption.NOFOLLOW_LINKS)
        || (!start.equals(real)
            && !start.resolveSibling("").toRealPath().equals(start.getParent()))) {
      return List.of();
    }
    List<BranchFiles.Entry> found = new ArrayList<>();
    Files.walkFileTree(
        start,
        new SimpleFileVisitor<Path>() {
          @Override
          public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            if (!folder.equals(real) && Files.exists(folder.resolve(GIT))) {
              found.add(entry(real, folder, Kind.OTHER));
              return FileVisitResult.SKIP_SUBTREE;
            }
            return folder.endsWith(GIT) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            found.add(entry(real, file, FolderOnDisk.kindOf(file)));
            return found.size() < most ? FileVisitResult.CONTINUE : FileVisitResult.TERMINATE;
          }
        });
    return List.copyOf(found);
  }

  private static BranchFiles.Entry entry(Path root, Path file, Kind kind) {
    return new BranchFiles.Entry(
        root.relativize(file).toString().replace(File.separatorChar, '/'),
        kind,
        most -> FolderOnDisk.content(file, most));
  }
}

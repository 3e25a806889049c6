package dev.tasuki.journal.chain;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The files of a spool, which several processes may share. Not thread-safe. */
final class SpoolFolder {
  static final String SUFFIX = ".entry";
  private static final int MOST_FILES = 20_000;
  private static final long MOST_BYTES = 256L * 1024 * 1024;
  private static final int LARGEST_FILE_BYTES = 16 * 1024 * 1024;

  private final Path folder;

  /** As last listed, and what this process has added since. */
  private int files;

  private long bytes;

  SpoolFolder(Path folder) {
    this.folder = folder.toAbsolutePath();
  }

  /** Lists the file names in order, up to the spool's capacity, and updates its measured size. */
  List<String> names() throws IOException {
    TreeSet<String> names = new TreeSet<>();
    try (DirectoryStream<Path> all = Files.newDirectoryStream(folder, "*" + SUFFIX)) {
      for (Path file : all) {
        names.add(file.getFileName().toString());
        if (names.size() > MOST_FILES) {
          names.pollLast();
        }
      }
    } catch (NoSuchFileException neverNeeded) {
      names.clear();
    } catch (DirectoryIteratorException e) {
      throw new IOException(e);
    }
    files = names.size();
    bytes = names.stream().map(name -> folder.resolve(name).toFile()).mapToLong(File::length).sum();
    return List.copyOf(names);
  }

  /** Whole and on disk when it returns. */
  void write(String name, byte[] content) throws IOException {
    if (files >= MOST_FILES
        || bytes + content.length > MOST_BYTES
        || content.length > LARGEST_FILE_BYTES) {
      throw new IOException("no room is left in " + folder);
    }
    make();
    Path part = folder.resolve(name + ".part");
    try {
      try (FileChannel channel =
          FileChannel.open(
              part,
              Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
              PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
        ByteBuffer rest = ByteBuffer.wrap(content);
        while (rest.hasRemaining()) {
          channel.write(rest);
        }
        channel.force(true);
      }
      Files.move(part, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(part);
    }
    force(folder);
    files++;
    bytes += content.length;
  }

  /** Never the folder above it: a missing one may be a file system that is not mounted. */
  private void make() throws IOException {
    if (Files.isDirectory(folder)) {
      return;
    }
    try {
      Files.createDirectory(
          folder,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    } catch (FileAlreadyExistsException e) {
      if (!Files.isDirectory(folder)) {
        throw e;
      }
    }
    force(folder.resolveSibling(""));
  }

  private static void force(Path folder) throws IOException {
    try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  /** Empty if it is gone; no bytes if it is a link, a pipe or a folder. */
  Optional<byte[]> read(String name) throws IOException {
    Path file = folder.resolve(name);
    try {
      if (!Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
          .isRegularFile()) {
        return Optional.of(new byte[0]);
      }
      try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
        return Optional.of(in.readNBytes(LARGEST_FILE_BYTES));
      }
    } catch (NoSuchFileException storedMeanwhile) {
      return Optional.empty();
    }
  }

  /** Keeps it as evidence, where it is not read again. False if another process was first. */
  boolean setAside(String name) throws IOException {
    try {
      Files.move(
          folder.resolve(name), folder.resolve(name + ".refused"), StandardCopyOption.ATOMIC_MOVE);
      return true;
    } catch (NoSuchFileException gone) {
      return false;
    }
  }

  void remove(String name) throws IOException {
    Files.deleteIfExists(folder.resolve(name));
  }
}

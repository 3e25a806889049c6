package dev.tasuki.journal.store;

import dev.tasuki.journal.chain.JournalNames;
import dev.tasuki.journal.chain.JournalStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A folder. A file is forced to disk and then gets its name by a hard link, which fails if the name
 * is taken, also over NFS. The folder itself is never made: a missing one may be a file system that
 * is not mounted.
 */
public final class JournalFolder implements JournalStore {
  private static final FileAttribute<?> NOT_FOR_OTHERS =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-r-----"));
  private final Path root;

  public JournalFolder(Path root) {
    this.root = root.toAbsolutePath();
  }

  @Override
  public boolean create(String name, byte[] content) throws IOException {
    Path file = root.resolve(name);
    Path folder = file.resolveSibling("");
    make(folder);
    Path part = folder.resolve(UUID.randomUUID() + ".part");
    try (FileChannel channel =
        FileChannel.open(
            part,
            Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
            NOT_FOR_OTHERS)) {
      ByteBuffer rest = ByteBuffer.wrap(content);
      while (rest.hasRemaining()) {
        channel.write(rest);
      }
      channel.force(true);
      Files.createLink(file, part);
    } catch (FileAlreadyExistsException taken) {
      return false;
    } finally {
      Files.deleteIfExists(part);
    }
    force(folder);
    return true;
  }

  private void make(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      requireRoot();
      make(folder.resolveSibling(""));
      Files.createDirectories(folder);
      force(folder.resolveSibling(""));
    }
  }

  private static void force(Path folder) throws IOException {
    try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  @Override
  public Optional<byte[]> read(String name) throws IOException {
    try {
      return Optional.of(Files.readAllBytes(root.resolve(name)));
    } catch (NoSuchFileException e) {
      requireRoot();
      return Optional.empty();
    }
  }

  @Override
  public long lastSegment() throws IOException {
    requireRoot();
    return JournalNames.lastSegment(this::children);
  }

  private List<String> children(String folder) throws IOException {
    try (Stream<Path> files = Files.list(root.resolve(folder))) {
      return files
          .map(file ->
              folder + file.getFileName() + (folder.equals(JournalNames.SEGMENTS) ? "/" : ""))
          .toList();
    } catch (NoSuchFileException | NotDirectoryException e) {
      return List.of();
    }
  }

  private void requireRoot() throws IOException {
    if (!Files.isDirectory(root)) {
      throw new NoSuchFileException(root.toString());
    }
  }
}

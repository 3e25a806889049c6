package dev.tasuki.runs.payload;

import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A payload store in a folder. Each payload is a file named by its digest, in a subfolder named by
 * the first two digits. A file is synced to disk and then renamed atomically. Only its owner can
 * read it, if the file system supports that.
 */
public final class PayloadFolder implements SharedStore {
  private static final Set<StandardOpenOption> NEW =
      Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);

  /** The name of the marker file beside the payloads. It is never looked up by digest. */
  private static final String MARK = "mark";

  private final Path folder;

  /**
   * A store in a folder, which is made when the first payload comes.
   *
   * @param folder absolute
   */
  public PayloadFolder(Path folder) {
    this.folder = folder;
  }

  @Override
  public String put(byte[] bytes) throws PayloadStoreException {
    String digest = PayloadStore.digestOf(bytes);
    Path file = file(digest);
    try {
      if (!Files.exists(file) || !PayloadStore.digestOf(Files.readAllBytes(file)).equals(digest)) {
        writeWhole(bytes, file);
      }
    } catch (IOException e) {
      throw new PayloadStoreException(e);
    }
    return digest;
  }

  private void writeWhole(byte[] bytes, Path file) throws IOException {
    Files.createDirectories(file.getParent(), ownersOnly("rwx------"));
    Path whole = file.resolveSibling(file.getFileName() + "." + UUID.randomUUID() + ".part");
    try {
      try (FileChannel channel = FileChannel.open(whole, NEW, ownersOnly("rw-------"))) {
        ByteBuffer rest = ByteBuffer.wrap(bytes);
        while (rest.hasRemaining()) {
          channel.write(rest);
        }
        channel.force(true);
      }
      Files.move(whole, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } finally {
      Files.deleteIfExists(whole);
    }
    // The name itself has to survive as well.
    try (FileChannel directory = FileChannel.open(file.getParent(), StandardOpenOption.READ)) {
      directory.force(true);
    }
  }

  @Override
  public Optional<byte[]> get(String digest) throws PayloadStoreException {
    if (PayloadStore.nameOf(digest).isEmpty()) {
      return Optional.empty();
    }
    byte[] bytes;
    try {
      bytes = Files.readAllBytes(file(digest));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException e) {
      throw new PayloadStoreException(e);
    }
    if (!PayloadStore.digestOf(bytes).equals(digest)) {
      throw new PayloadStoreException(Text.of("payload.corrupted", digest));
    }
    return Optional.of(bytes);
  }

  @Override
  public String place() {
    return folder.toString();
  }

  @Override
  public boolean present() {
    return Files.isDirectory(folder);
  }

  @Override
  public void write(String name, byte[] content) throws IOException {
    writeWhole(content, folder.resolve(name));
  }

  @Override
  public Optional<byte[]> read(String name) throws IOException {
    try {
      return Optional.of(Files.readAllBytes(folder.resolve(name)));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  @Override
  public List<String> list(String name) throws IOException {
    if (!Files.isDirectory(folder.resolve(name))) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder.resolve(name))) {
      return files
          .map(file -> Map.entry(-file.toFile().lastModified(), file.getFileName().toString()))
          .sorted(Map.Entry.comparingByKey())
          .map(Map.Entry::getValue)
          .filter(file -> !file.endsWith(".part"))
          .toList();
    }
  }

  @Override
  public void delete(String name) throws IOException {
    Files.deleteIfExists(folder.resolve(name));
  }

  /**
   * A random id by which two hosts can tell whether they share this folder. The first call creates
   * it, and it never changes.
   *
   * @throws PayloadStoreException if the folder is missing or not writable
   */
  public String mark() throws PayloadStoreException {
    Path mark = folder.resolve(MARK);
    try {
      if (!Files.exists(mark)) {
        Path whole = folder.resolve(MARK + "." + UUID.randomUUID() + ".part");
        try (FileChannel channel = FileChannel.open(whole, NEW, ownersOnly("rw-------"))) {
          String word = UUID.randomUUID().toString().substring(0, 8);
          channel.write(ByteBuffer.wrap(word.getBytes(StandardCharsets.US_ASCII)));
        }
        nameOnce(whole, mark);
      }
      return Files.readString(mark, StandardCharsets.US_ASCII).strip();
    } catch (IOException e) {
      throw new PayloadStoreException(e);
    }
  }

  /** Renames the file, or discards it if the name is already taken. */
  private static void nameOnce(Path whole, Path name) throws IOException {
    try {
      Files.move(whole, name);
    } catch (FileAlreadyExistsException e) {
      Files.delete(whole);
    }
  }

  private Path file(String digest) {
    return folder.resolve(PayloadStore.nameOf(digest).orElseThrow());
  }

  private FileAttribute<?>[] ownersOnly(String permissions) {
    return folder.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
        }
        : new FileAttribute<?>[0];
  }
}

package dev.tasuki.cli.local;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.SecretFile;
import dev.tasuki.cli.TerminalCommand;
import dev.tasuki.cli.install.FirstSecrets;
import dev.tasuki.runs.file.StoredSecretFiles;
import dev.tasuki.runs.payload.PayloadFolder;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.yaml.FolderOnDisk;
import dev.tasuki.values.yaml.PackedFolder;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Everything of one run: its copy of the runbook, Temporal's database, the journal, keys and logs.
 * One command holds it at a time. It may be moved between commands.
 */
final class RunFolder implements AutoCloseable {
  static final String RECORD = "record.txt";
  static final String PAYLOADS = "data/evidence";

  private static final String SAVED = "run.json";
  private static final String RUN_ID = "run-id";
  private static final String RESULT = "result.json";
  private static final String ANSWERS = "answers";

  /** Lists the copies of carried folders, which may hold the values of sensitive variables. */
  private static final String CARRIED = "carried.json";

  private final Path path;
  private final FileChannel lock;
  private final TerminalCommand command;
  private boolean discarded;

  private RunFolder(Path path, FileChannel lock, TerminalCommand command) {
    this.path = path;
    this.lock = lock;
    this.command = command;
  }

  /** Empty if another command holds it. */
  static Optional<RunFolder> take(Path path, TerminalCommand command) throws IOException {
    FileChannel lock = lockFile(path);
    if (lock.tryLock() == null) {
      lock.close();
      return Optional.empty();
    }
    RunFolder folder = new RunFolder(path, lock, command);
    folder.makePrivate();
    return Optional.of(folder);
  }

  /** Empty if no run was started in the folder. */
  static Optional<SavedRun> saved(Path path, TerminalCommand command) throws IOException {
    String text;
    try {
      text = Files.readString(path.resolve(SAVED));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
    try {
      if (Json.read(text, JsonNode.class).path("format").asInt() == SavedRun.FORMAT) {
        return Optional.of(Json.read(text, SavedRun.class));
      }
    } catch (IllegalArgumentException e) {
      throw new CliException(ExitCode.NO, command.text("local.damaged", path.resolve(SAVED)), e);
    }
    throw new CliException(ExitCode.NO, command.text("local.damaged", path.resolve(SAVED)));
  }

  static boolean hasEnded(Path path) {
    return Files.exists(path.resolve(RESULT));
  }

  static FinishedRun finished(Path path) throws IOException {
    return FinishedRun.of(path, Files.readString(path.resolve(RESULT)), answers(path));
  }

  /** Whether another command holds it. */
  static boolean isInUse(Path path) throws IOException {
    try (FileChannel lock = lockFile(path)) {
      return lock.tryLock() == null;
    }
  }

  private static FileChannel lockFile(Path path) throws IOException {
    return FileChannel.open(
        path.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
  }

  private static List<String> answers(Path path) throws IOException {
    Path file = path.resolve(ANSWERS);
    return Files.exists(file) ? Files.readAllLines(file) : List.of();
  }

  void saveAnswer(String digest, String word) throws IOException {
    List<String> all = new ArrayList<>(answers(path));
    all.add(digest + "=" + word);
    write(ANSWERS, String.join("\n", all) + "\n");
  }

  /** The key of the run's {@link SavedEnvironment}, which is made on first use. */
  String environmentKey() throws IOException {
    return Files.readString(
        FirstSecrets.beside(path.resolve(SAVED), command.terminal()).token("environment"));
  }

  boolean isCommitted() {
    return Files.exists(path.resolve(SAVED));
  }

  /** Where the runners {@code local} and {@code ssh} keep their state. */
  Path scriptState() {
    return resolve("scripts");
  }

  Path resolve(String name) {
    return path.resolve(name);
  }

  Path path() {
    return path;
  }

  SavedRun saved() throws IOException {
    return saved(path, command).orElseThrow();
  }

  void save(SavedRun run) throws IOException {
    // Without its keys and its runbook, a run could not be continued after a loss of power.
    for (Path file : files()) {
      if (file.startsWith(path.resolve("secrets")) || file.startsWith(path.resolve("runbooks"))) {
        sync(file);
      }
    }
    write(SAVED, Json.write(run));
    sync(path.resolveSibling(""));
  }

  Optional<String> runId() throws IOException {
    Path file = path.resolve(RUN_ID);
    return Files.exists(file) ? Optional.of(Files.readString(file).strip()) : Optional.empty();
  }

  void saveRunId(String id) throws IOException {
    write(RUN_ID, id + "\n");
  }

  void copyIn(Map<String, String> texts) throws IOException {
    Map<Path, PackedFolder> folders = new HashMap<>();
    for (Map.Entry<String, String> text : texts.entrySet()) {
      Path file = path.resolve("runbooks").resolve(text.getKey());
      SecretFile.folder(file.resolveSibling(""));
      if (PackedFolder.isPath(text.getKey())) {
        folders.put(file.resolveSibling(""), new PackedFolder(text.getValue()));
      } else {
        SecretFile.write(file, text.getValue());
      }
    }
    write(
        CARRIED,
        Json.write(folders.keySet().stream().map(path::relativize).map(Path::toString).toList()));
    // They come last, because a script's file may lie in one, and has lost its mode as a text.
    for (Map.Entry<Path, PackedFolder> folder : folders.entrySet()) {
      new FolderOnDisk(folder.getKey()).write(folder.getValue());
    }
  }

  /** After this, the same command starts a new run. */
  void end(String record, String result) throws IOException {
    // The starter, which does this on a server, ends with the command.
    for (StoredSecretFiles files : StoredSecretFiles.in(new PayloadFolder(resolve(PAYLOADS)))) {
      files.delete();
    }
    write(RECORD, record);
    write(RESULT, result);
  }

  /** Has the folder removed when it is closed. */
  void discard() {
    discarded = true;
  }

  @Override
  public void close() throws IOException {
    try (lock) {
      if (discarded || !isCommitted()) {
        // What a kill leaves of it is then removed by the next command.
        Files.deleteIfExists(path.resolve(SAVED));
        for (Path file : files().reversed()) {
          Files.deleteIfExists(file);
        }
      } else if (hasEnded(path) && Files.exists(resolve(CARRIED))) {
        deleteCarriedFolders();
      }
    }
  }

  private void deleteCarriedFolders() throws IOException {
    List<Path> carried =
        Stream.of(Json.read(Files.readString(resolve(CARRIED)), String[].class))
            .map(this::resolve)
            .toList();
    for (Path file : files().reversed()) {
      if (carried.stream().anyMatch(file::startsWith)) {
        Files.deleteIfExists(file);
      }
    }
  }

  private void write(String name, String text) throws IOException {
    Path copy = path.resolve(name + ".new");
    Files.deleteIfExists(copy);
    SecretFile.write(copy, text);
    sync(copy);
    Files.move(copy, path.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    sync(path);
  }

  private static void sync(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file)) {
      channel.force(true);
    }
  }

  /** The artifacts of a CI job come back without their permissions. */
  private void makePrivate() throws IOException {
    for (Path file : files()) {
      if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
      } else if (file.startsWith(path.resolve("secrets"))) {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
      }
    }
  }

  /** Each folder before its files. It passes over a file that a running script has just removed. */
  private List<Path> files() throws IOException {
    List<Path> all = new ArrayList<>(List.of(path));
    for (int i = 0; i < all.size(); i++) {
      if (Files.isDirectory(all.get(i), LinkOption.NOFOLLOW_LINKS)) {
        try (Stream<Path> inside = Files.list(all.get(i))) {
          inside.forEach(all::add);
        }
      }
    }
    return all;
  }
}

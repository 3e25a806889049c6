package dev.tasuki.runs.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.runs.payload.PayloadStore;
import dev.tasuki.runs.payload.PayloadStoreException;
import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.runs.signature.HistoryKey;
import dev.tasuki.runs.signature.HistoryKeys;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.type.FileReference;
import dev.tasuki.values.yaml.PackedFolder;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Keeps files in the payload store. That store also holds the values, logs and evidence of all
 * runs, and anybody can write a reference. So each file has a note for each {@link FileHolder}, and
 * callers ask for the note before they read the content.
 *
 * <p>The content is encrypted with the history key, and another note leads from its digest to the
 * encrypted payload. Releases up to 0.6.0 stored the content itself as a payload.
 *
 * <p>A store that fails gives {@code PAYLOAD_UNREACHABLE}, and a missing one {@code
 * CONFIGURATION_INVALID}.
 *
 * @param keys are asked for only when a content is encrypted or decrypted, so that an auditor can
 *     export other evidence without them
 */
public record FileStore(Optional<SharedStore> store, Supplier<Optional<HistoryKeys>> keys) {
  public static final FileStore NONE = new FileStore(Optional.empty(), Optional::empty);

  /** Has folders of notes, and of the files that runs have returned. */
  public static final String FOLDER = "files";

  private static final Pattern KEY = Pattern.compile("[0-9a-f]{64}");

  @FunctionalInterface
  public interface Access<T> {
    T apply(SharedStore store) throws IOException, PayloadStoreException;
  }

  public void checkConfigured() {
    if (store.isEmpty()) {
      throw new RunbookException(
          RunbookError.CONFIGURATION_INVALID, Text.of("attachment.no-store"));
    }
  }

  /**
   * Stores a file for its first holder.
   *
   * @throws RunbookException {@code BODY_TOO_LARGE}
   */
  public FileReference put(String name, byte[] content, FileHolder holder) {
    FileReference file = referenceTo(name, content);
    String payload = using(store -> store.put(encrypted(content)));
    write(payloadNote(file.digest()), payload.getBytes(UTF_8));
    grant(file, holder);
    return file;
  }

  /** Stores a folder that a runbook carries. No user and no step can ask for it as a file. */
  public void putFolder(PackedFolder folder) {
    var _ = put("folder", folder.text().getBytes(UTF_8), new FileHolder("carried", ""));
  }

  /** The folder that has this digest, which must come from a signed definition. */
  public Optional<PackedFolder> folder(String digest) {
    return find(digest).map(text -> new PackedFolder(new String(text, UTF_8)));
  }

  /** Throws {@code BODY_TOO_LARGE}. */
  public static FileReference referenceTo(String name, byte[] content) {
    if (content.length > FileReference.MOST_BYTES) {
      throw new RunbookException(RunbookError.BODY_TOO_LARGE, FileReference.tooLarge(name));
    }
    return FileReference.of(name, content);
  }

  public void grant(FileReference file, FileHolder holder) {
    write(note(file, holder), holder.name().getBytes(UTF_8));
  }

  public boolean isHeldBy(FileReference file, FileHolder holder) {
    return store.isPresent() && using(store -> store.read(note(file, holder))).isPresent();
  }

  /** The ids of the latest runs that were started with the file. */
  public List<String> runsStartedWith(FileReference file, int most) {
    String folder = notes(file, FileHolder.GIVEN);
    return keysIn(folder).stream().limit(most).flatMap(key -> read(folder, key).stream()).toList();
  }

  /** The content, which has been checked against its digest. */
  public byte[] content(FileReference file) {
    return find(file.digest())
        .orElseThrow(() ->
            new RunbookException(
                RunbookError.PAYLOAD_UNREACHABLE, Text.of("attachment.lost", file.name())));
  }

  /** The payload or the content of a file that has this digest. */
  public Optional<byte[]> find(String digest) {
    if (store.isEmpty()) {
      return Optional.empty();
    }
    return using(store -> store.get(digest))
        .or(() -> encryptedPayload(digest).map(stored -> decrypted(stored, digest)));
  }

  private Optional<byte[]> encryptedPayload(String digest) {
    return using(store -> store.read(payloadNote(digest)))
        .flatMap(note -> using(store -> store.get(new String(note, UTF_8))));
  }

  /** An installation of an earlier release may have no key yet, and its open runs go on. */
  public byte[] encrypted(byte[] content) {
    return keys.get()
        .map(all -> forFiles(all.current()).encryptRepeatably(content))
        .orElse(content);
  }

  /**
   * The content that has this digest, whether it was stored with any known key or without one.
   *
   * @throws RunbookException {@code PAYLOAD_UNREACHABLE} if the bytes give no such content
   */
  public byte[] decrypted(byte[] stored, String digest) {
    if (PayloadStore.digestOf(stored).equals(digest)) {
      return stored;
    }
    for (HistoryKey key : keys.get().map(HistoryKeys::known).orElse(List.of())) {
      Optional<byte[]> content = forFiles(key).decrypt(stored);
      if (content.isPresent() && PayloadStore.digestOf(content.get()).equals(digest)) {
        return content.get();
      }
    }
    throw new RunbookException(
        RunbookError.PAYLOAD_UNREACHABLE, Text.of("attachment.unknown-key", digest));
  }

  /** The codec server decrypts with the history key itself, so it cannot reveal a file. */
  private static HistoryKey forFiles(HistoryKey key) {
    return key.subkey("file");
  }

  /** Lists a file among those that a run has returned. */
  public void addReturned(String run, String firstRunId, RunFile file) {
    write(returned(run, firstRunId) + "/" + file.id(), Json.write(file).getBytes(UTF_8));
  }

  /** The ids of those files, the newest first. */
  public List<String> returnedIds(String run, String firstRunId) {
    return store.isEmpty() ? List.of() : keysIn(returned(run, firstRunId));
  }

  /** One of those files. The id may be outside text. */
  public Optional<RunFile> returned(String run, String firstRunId, String id) {
    return store.isPresent() && KEY.matcher(id).matches()
        ? read(returned(run, firstRunId), id).map(json -> Json.read(json, RunFile.class))
        : Optional.empty();
  }

  public static String key(String... parts) {
    return Json.digest(List.of(parts)).substring("sha256:".length());
  }

  private static String returned(String run, String firstRunId) {
    return FOLDER + "/" + key("run", run, firstRunId);
  }

  private static String payloadNote(String digest) {
    return FOLDER + "/payloads/" + key(digest);
  }

  private static String notes(FileReference file, String kind) {
    return FOLDER + "/" + key(kind, file.written());
  }

  private static String note(FileReference file, FileHolder holder) {
    return notes(file, holder.kind()) + "/" + key(holder.name());
  }

  private List<String> keysIn(String folder) {
    return using(store -> store.list(folder)).stream().filter(KEY.asMatchPredicate()).toList();
  }

  private Optional<String> read(String folder, String key) {
    return using(store -> store.read(folder + "/" + key)).map(bytes -> new String(bytes, UTF_8));
  }

  public void write(String name, byte[] content) {
    var _ =
        using(store -> {
          store.write(name, content);
          return name;
        });
  }

  /** Works on the store, and words its failures. */
  public <T> T using(Access<T> access) {
    checkConfigured();
    SharedStore shared = store.orElseThrow();
    try {
      return access.apply(shared);
    } catch (IOException | PayloadStoreException e) {
      throw new RunbookException(
          RunbookError.PAYLOAD_UNREACHABLE,
          Text.of("attachment.store-failed", shared.place(), CauseText.message(e)),
          e);
    }
  }
}

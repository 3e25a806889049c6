package dev.tasuki.runs.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.runs.signature.HistoryKey;
import dev.tasuki.runs.signature.HistoryKeys;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.FileReference;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * The secret files that a run shares with the runs that wait for it, and for which it waits. They
 * lie beside the payloads, so nothing that reads a payload or an ordinary file can find them.
 *
 * <p>A file is stored in parts, under a random key of its own. Its head has that key, is written
 * last, and is encrypted with a key that is derived for the run. Without the head, no part can be
 * read. {@link StoredSecretFiles} finds all this again, in order to delete it.
 *
 * @param root the run whose start was signed
 * @param owner the outermost of those runs. It is the root, unless a parent did not wait
 */
public record SecretFiles(FileStore store, RunReference root, RunReference owner) {
  public static final String FOLDER = "secret-files";

  /** Follows the prefix in the name of a note that has the id of a run which needs the files. */
  static final String NEEDED_BY = "-run";

  /**
   * What a file's reference leads to.
   *
   * @param id is in the names of its parts
   * @param digest the SHA-256 of the content, which is stored nowhere else
   */
  record Head(String id, String key, int parts, String digest) {}

  /**
   * A file on its way to a script.
   *
   * @param plain has the SHA-256 of the content, and must not be stored or shown
   * @param parts reads each part only when it is asked for
   */
  public record Content(FileReference plain, Iterable<byte[]> parts) {}

  /** Throws {@code CONFIGURATION_INVALID} if the store or the history key is missing. */
  public void checkConfigured() {
    store.checkConfigured();
    var _ = keys();
  }

  /** Begins a file of this run, which may outlive a terminated owner while it rolls back. */
  public Writer writer(RunReference run) {
    store.write(prefix() + NEEDED_BY, owner.workflowId().getBytes(UTF_8));
    if (!run.workflowId().equals(owner.workflowId())) {
      store.write(
          prefix() + NEEDED_BY + "-" + FileStore.key(run.workflowId()),
          run.workflowId().getBytes(UTF_8));
    }
    return new Writer();
  }

  /** Stores one file. A repeated attempt gets the same reference. */
  public final class Writer {
    private final String id = UUID.randomUUID().toString();
    private final String key = HistoryKey.newText();
    private final MessageDigest sha256 = sha256();
    private int parts;
    private long size;

    private Writer() {}

    public void add(byte[] part) {
      store.write(name(id + "-" + parts++), keyOfParts(key).encrypt(part));
      sha256.update(part);
      size += part.length;
    }

    /** The name may be outside text, or a path. */
    public FileReference finish(String name) {
      HistoryKey ofRun = ofRun(keys().current());
      byte[] digest = sha256.digest();
      FileReference file = FileReference.ofSecret(name, size, ofRun.proof(List.of(digest)));
      Head head = new Head(id, key, parts, "sha256:" + HexFormat.of().formatHex(digest));
      store.write(headOf(file), ofRun.encrypt(Json.write(head).getBytes(UTF_8)));
      return file;
    }
  }

  /** Empty if the file is not of this run, or has been deleted. */
  public Optional<Content> find(FileReference file) {
    return store
        .using(shared -> shared.read(headOf(file)))
        .map(stored -> head(stored, file))
        .map(head ->
            new Content(
                new FileReference(file.name(), file.size(), head.digest()),
                () ->
                    IntStream.range(0, head.parts())
                        .mapToObj(at -> part(head, at, file))
                        .iterator()));
  }

  /** The digest is compared, because whoever can write to the store could swap two heads. */
  private Head head(byte[] stored, FileReference file) {
    for (HistoryKey known : keys().known()) {
      HistoryKey key = ofRun(known);
      Optional<Head> head =
          key.decrypt(stored).map(json -> Json.read(new String(json, UTF_8), Head.class));
      if (head.isPresent() && isOf(file, head.get(), key)) {
        return head.get();
      }
    }
    throw new RunbookException(
        RunbookError.PAYLOAD_UNREACHABLE, Text.of("attachment.unknown-key", file.name()));
  }

  private static boolean isOf(FileReference file, Head head, HistoryKey key) {
    byte[] digest = HexFormat.of().parseHex(head.digest().substring("sha256:".length()));
    return FileReference.ofSecret(file.name(), file.size(), key.proof(List.of(digest)))
        .equals(file);
  }

  private byte[] part(Head head, int number, FileReference file) {
    return store
        .using(shared -> shared.read(name(head.id() + "-" + number)))
        .flatMap(keyOfParts(head.key())::decrypt)
        .orElseThrow(() ->
            new RunbookException(
                RunbookError.PAYLOAD_UNREACHABLE, Text.of("attachment.lost", file.name())));
  }

  private String headOf(FileReference file) {
    return name(FileStore.key(file.written()));
  }

  private String name(String within) {
    return prefix() + "-" + within;
  }

  private String prefix() {
    return FOLDER + "/" + family();
  }

  private String family() {
    return FileStore.key(
        root.workflowId(), root.firstRunId(), owner.workflowId(), owner.firstRunId());
  }

  private HistoryKeys keys() {
    return store
        .keys()
        .get()
        .orElseThrow(() ->
            new RunbookException(
                RunbookError.CONFIGURATION_INVALID, Text.of("script-secret.no-history-key")));
  }

  /** The codec server decrypts with the history key itself, so it cannot reveal a head. */
  private HistoryKey ofRun(HistoryKey key) {
    return key.subkey("secret-file/" + family());
  }

  private static HistoryKey keyOfParts(String text) {
    return new HistoryKey("parts", text, Optional.empty());
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}

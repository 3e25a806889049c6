package dev.tasuki.protocol.doctor;

import dev.tasuki.protocol.doctor.Diagnosis.Condition;
import dev.tasuki.runs.payload.PayloadFolder;
import dev.tasuki.runs.payload.PayloadStoreException;
import dev.tasuki.values.message.Messages;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/**
 * Whether the payload store can be used. It makes no folder: one that is missing may be a file
 * system that is not mounted.
 */
public final class PayloadCheckup implements Checkup {
  private static final String PART = "evidence.folder";

  /** The size from which a value goes to the store. */
  private static final int PROBE_BYTES = 64 * 1024;

  private final Optional<Path> folder;
  private final Messages messages;
  private final String user;
  private final Function<Path, String> writer;
  private volatile boolean seen;

  public PayloadCheckup(Optional<Path> folder, Locale language) {
    this(folder, language, FileUser.name(), FileUser::in);
  }

  PayloadCheckup(
      Optional<Path> folder, Locale language, String user, Function<Path, String> writer) {
    this.folder = folder;
    this.messages = Messages.of(PayloadCheckup.class, language);
    this.user = user;
    this.writer = writer;
  }

  @Override
  public String part() {
    return PART;
  }

  @Override
  public Condition unseen() {
    return Condition.BROKEN;
  }

  @Override
  public List<Diagnosis> look() {
    return List.of(
        folder
            .map(this::look)
            .orElseGet(() -> Diagnosis.leftOut(PART, messages.text("store.none"))));
  }

  private Diagnosis look(Path at) {
    if (!Files.exists(at)) {
      return seen
          ? Diagnosis.broken(PART, messages.text("store.gone", at), messages.text("store.gone.fix"))
          : missing(at);
    }
    seen = true;
    try {
      if (!Files.isDirectory(at) || !Files.isWritable(at) || !Files.isReadable(at)) {
        return unwritable(at);
      }
      String owner = Files.getOwner(at).getName();
      return owner.equals(user) || FileUser.isGroupVolume(at) || owner.equals(writer.apply(at))
          ? written(at)
          : Diagnosis.degraded(
              PART,
              messages.text("store.owner", at, owner, user),
              messages.text("store.owner.fix", owner));
    } catch (IOException | PayloadStoreException e) {
      return Diagnosis.broken(
          PART,
          messages.text("store.failed", at, CauseText.ofFile(e).in(messages.language())),
          messages.text("store.failed.fix"));
    }
  }

  private Diagnosis unwritable(Path at) throws IOException {
    return Files.isDirectory(at) && Files.getFileStore(at).isReadOnly()
        ? Diagnosis.broken(
            PART, messages.text("store.read-only", at), messages.text("store.read-only.fix"))
        : Diagnosis.broken(
            PART,
            messages.text("store.denied", at, user),
            messages.text("store.denied.fix", at, user));
  }

  /**
   * Only a write finds a quota that is used up. A full folder leaves the process ready: what is
   * stored can still be read, and users have to be able to pause and abort.
   */
  private Diagnosis written(Path at) throws PayloadStoreException {
    try (OutputStream probe =
        Files.newOutputStream(
            at.resolve(UUID.randomUUID() + ".part"),
            StandardOpenOption.CREATE_NEW,
            StandardOpenOption.DELETE_ON_CLOSE)) {
      probe.write(new byte[PROBE_BYTES]);
    } catch (IOException e) {
      boolean full = at.toFile().getUsableSpace() < PROBE_BYTES;
      return Diagnosis.degraded(
          PART,
          messages.text(
              full ? "store.full" : "store.unwritten",
              at,
              CauseText.ofFile(e).in(messages.language())),
          messages.text(full ? "store.full.fix" : "store.failed.fix"));
    }
    return Diagnosis.good(PART, messages.text("store.good", at, new PayloadFolder(at).mark()));
  }

  private Diagnosis missing(Path at) {
    Path above = at;
    while (above != null && !Files.exists(above)) {
      above = above.getParent();
    }
    return above != null && Files.isWritable(above)
        ? Diagnosis.degraded(
            PART, messages.text("store.missing", at), messages.text("store.missing.fix"))
        : Diagnosis.broken(
            PART,
            messages.text("store.unmakeable", at, user),
            messages.text("store.unmakeable.fix", at, user));
  }
}

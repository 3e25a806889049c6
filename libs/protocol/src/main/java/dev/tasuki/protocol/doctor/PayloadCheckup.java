package dev.tasuki.protocol.doctor;

import dev.tasuki.protocol.doctor.Diagnosis.Condition;
import dev.tasuki.runs.payload.PayloadFolder;
import dev.tasuki.runs.payload.PayloadStoreException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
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

  private final Path folder;
  private final Locale language;
  private final String user;
  private final Function<Path, String> writer;
  private volatile boolean seen;

  public PayloadCheckup(Path folder, Locale language) {
    this(folder, language, FileUser.name(), FileUser::in);
  }

  PayloadCheckup(Path folder, Locale language, String user, Function<Path, String> writer) {
    this.folder = folder;
    this.language = language;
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
    return List.of(look(folder));
  }

  private Diagnosis look(Path at) {
    if (!Files.exists(at)) {
      return seen
          ? Diagnosis.broken(
              PART,
              Text.of("checkup.store.gone", at).in(language),
              Text.of("checkup.store.gone.fix").in(language))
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
              Text.of("checkup.store.owner", at, owner, user).in(language),
              Text.of("checkup.store.owner.fix", owner).in(language));
    } catch (IOException | PayloadStoreException e) {
      return Diagnosis.broken(
          PART,
          Text.of("checkup.store.failed", at, CauseText.ofFile(e).in(language)).in(language),
          Text.of("checkup.store.failed.fix").in(language));
    }
  }

  private Diagnosis unwritable(Path at) throws IOException {
    return Files.isDirectory(at) && Files.getFileStore(at).isReadOnly()
        ? Diagnosis.broken(
            PART,
            Text.of("checkup.store.read-only", at).in(language),
            Text.of("checkup.store.read-only.fix").in(language))
        : Diagnosis.broken(
            PART,
            Text.of("checkup.store.denied", at, user).in(language),
            Text.of("checkup.store.denied.fix", at, user).in(language));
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
          Text.of(
                  full ? "checkup.store.full" : "checkup.store.unwritten",
                  at,
                  CauseText.ofFile(e).in(language))
              .in(language),
          Text.of(full ? "checkup.store.full.fix" : "checkup.store.failed.fix").in(language));
    }
    return Diagnosis.good(
        PART, Text.of("checkup.store.good", at, new PayloadFolder(at).mark()).in(language));
  }

  private Diagnosis missing(Path at) {
    Path above = at;
    while (above != null && !Files.exists(above)) {
      above = above.getParent();
    }
    return above != null && Files.isWritable(above)
        ? Diagnosis.degraded(
            PART,
            Text.of("checkup.store.missing", at).in(language),
            Text.of("checkup.store.missing.fix").in(language))
        : Diagnosis.broken(
            PART,
            Text.of("checkup.store.unmakeable", at, user).in(language),
            Text.of("checkup.store.unmakeable.fix", at, user).in(language));
  }
}

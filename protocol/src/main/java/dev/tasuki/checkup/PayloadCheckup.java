package dev.tasuki.checkup;

import dev.tasuki.checkup.Diagnosis.Condition;
import dev.tasuki.message.Messages;
import dev.tasuki.payload.PayloadFolder;
import dev.tasuki.payload.PayloadStoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Whether the payload store can be used. It makes no folder: one that is missing may be a file
 * system that is not mounted.
 */
public final class PayloadCheckup implements Checkup {
  private static final String PART = "evidence.folder";

  private final Optional<Path> folder;
  private final Messages messages;
  private final String user;
  private volatile boolean seen;

  public PayloadCheckup(Optional<Path> folder, Locale language) {
    this(folder, language, System.getProperty("user.name", ""));
  }

  PayloadCheckup(Optional<Path> folder, Locale language, String user) {
    this.folder = folder;
    this.messages = Messages.of(PayloadCheckup.class, language);
    this.user = user;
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
          ? Diagnosis.broken(
              PART, messages.text("store.gone", at), messages.text("store.gone.mend"))
          : missing(at);
    }
    seen = true;
    if (!Files.isDirectory(at) || !Files.isWritable(at) || !Files.isReadable(at)) {
      return Diagnosis.broken(
          PART,
          messages.text("store.denied", at, user),
          messages.text("store.denied.mend", at, user));
    }
    try {
      String owner = Files.getOwner(at).getName();
      return owner.equals(user)
          ? Diagnosis.good(PART, messages.text("store.good", at, new PayloadFolder(at).mark()))
          : Diagnosis.degraded(
              PART,
              messages.text("store.owner", at, owner, user),
              messages.text("store.owner.mend", owner));
    } catch (IOException | PayloadStoreException e) {
      return Diagnosis.broken(
          PART,
          messages.text("store.failed", at, String.valueOf(e.getMessage())),
          messages.text("store.denied.mend", at, user));
    }
  }

  private Diagnosis missing(Path at) {
    Path above = at;
    while (above != null && !Files.exists(above)) {
      above = above.getParent();
    }
    return above != null && Files.isWritable(above)
        ? Diagnosis.degraded(
            PART, messages.text("store.missing", at), messages.text("store.missing.mend"))
        : Diagnosis.broken(
            PART,
            messages.text("store.unmakeable", at, user),
            messages.text("store.unmakeable.mend", at, user));
  }
}

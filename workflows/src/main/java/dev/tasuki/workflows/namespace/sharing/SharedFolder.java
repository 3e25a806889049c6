package dev.tasuki.workflows.namespace.sharing;

import dev.tasuki.protocol.doctor.Sharing;
import dev.tasuki.runs.payload.SharedStore;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;

/**
 * Two processes share a payload store if each finds the empty file that the other has left there.
 * The store's own mark would not tell it from a copy.
 */
final class SharedFolder implements Sharing {
  private static final String FOLDER = "processes/";

  private final SharedStore store;
  private final String own = UUID.randomUUID().toString().substring(0, 8);

  SharedFolder(SharedStore store) {
    this.store = store;
  }

  /** It makes no store: one that is missing may be a file system that is not mounted. */
  @Override
  public Optional<String> fingerprint() throws IOException {
    if (!store.present()) {
      return Optional.empty();
    }
    if (!has(own)) {
      store.write(FOLDER + own, new byte[0]);
    }
    return Optional.of(own);
  }

  @Override
  public boolean has(String fingerprint) throws IOException {
    return fingerprint.matches("[0-9a-f]{8}") && store.read(FOLDER + fingerprint).isPresent();
  }
}

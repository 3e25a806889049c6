package dev.tasuki.protocol.failover;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The store in a third place that both sides consult. An active side leaves an empty file for its
 * failover version there, and a side that finds a higher version has been replaced. No such file is
 * ever changed, so the store needs no lock.
 */
public final class Witness {
  private final SharedStore store;
  private final String folder;

  /** What a standby has found when it last checked whether it could take over. */
  public record Readiness(Instant at, List<String> problems) {
    public Readiness {
      problems = List.copyOf(problems);
    }
  }

  public Witness(SharedStore store, String namespace) {
    this.store = store;
    this.folder = JournalEntry.shortDigest(namespace);
  }

  public String place() {
    return store.place();
  }

  /** The highest version that has been active; 0 if there is none. */
  public long highest() throws IOException {
    return present().list(folder + "/versions").stream()
        .filter(name -> name.matches("[0-9]{1,18}"))
        .mapToLong(Long::parseLong)
        .max()
        .orElse(0);
  }

  public void add(long version) throws IOException {
    present().write(folder + "/versions/" + version, new byte[0]);
  }

  public void report(String cluster, Readiness readiness) throws IOException {
    present().write(readinessFile(cluster), Json.write(readiness).getBytes(UTF_8));
  }

  public Optional<Readiness> readiness(String cluster) throws IOException {
    return present()
        .read(readinessFile(cluster))
        .map(bytes -> Json.read(new String(bytes, UTF_8), Readiness.class));
  }

  private String readinessFile(String cluster) {
    return folder + "/standbys/" + JournalEntry.shortDigest(cluster);
  }

  /** A missing folder may be a file system that is not mounted, and must not look empty. */
  private SharedStore present() throws IOException {
    if (!store.present()) {
      throw new NoSuchFileException(store.place());
    }
    return store;
  }
}

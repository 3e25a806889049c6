package dev.tasuki.runs.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The logs of one run's scripts in the payload store. No decision of the run depends on them. */
public final class ScriptLogs {
  private static final Pattern ID = Pattern.compile("[0-9a-f]{32}");

  private final SharedStore store;
  private final String folder;

  public ScriptLogs(SharedStore store, String run, String firstRunId) {
    this.store = store;
    this.folder = "output/" + idOf(run + "\n" + firstRunId);
  }

  /** The id of the log of the execution with this name. */
  public static String idOf(String name) {
    return Json.digestOfText(name).substring("sha256:".length()).substring(0, 32);
  }

  /** The ids, beginning with the log that was written last. */
  public List<String> ids() throws IOException {
    return store.list(folder).stream().filter(ID.asMatchPredicate()).toList();
  }

  /** Reads a log. The id may be outside text. */
  public Optional<ScriptLog> read(String id) throws IOException {
    Optional<byte[]> stored =
        ID.matcher(id).matches() ? store.read(folder + "/" + id) : Optional.empty();
    return stored.isEmpty()
        ? Optional.empty()
        : Optional.ofNullable(Json.mapper().readValue(stored.get(), ScriptLog.class));
  }

  public void write(ScriptLog log) throws IOException {
    store.write(folder + "/" + log.id(), Json.write(log).getBytes(UTF_8));
  }

  /** Whether an execution began with the secrets of this fingerprint. The first call records it. */
  public boolean beganWith(String id, byte[] fingerprint) throws IOException {
    String name = folder + "/" + id + ".fingerprint";
    Optional<byte[]> first = store.read(name);
    if (first.isEmpty()) {
      store.write(name, fingerprint);
    }
    return first.isEmpty() || Arrays.equals(first.get(), fingerprint);
  }
}

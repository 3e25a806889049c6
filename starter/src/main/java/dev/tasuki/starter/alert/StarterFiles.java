package dev.tasuki.starter.alert;

import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A list of which each starter writes its own part to a file in the payload store, and reads the
 * parts of the others.
 */
final class StarterFiles<T> implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(StarterFiles.class);
  private static final int MOST_FILES = 20;

  private final String file = UUID.randomUUID() + ".json";
  private final AtomicBoolean changed = new AtomicBoolean();
  private final ScheduledExecutorService writer =
      Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());
  private final Optional<SharedStore> store;
  private final String folder;
  private final Class<T> type;
  private final Supplier<Collection<T>> own;

  /**
   * @param store without one, nothing is shared
   */
  StarterFiles(
      Optional<SharedStore> store, String folder, Class<T> type, Supplier<Collection<T>> own) {
    this.store = store;
    this.folder = folder;
    this.type = type;
    this.own = own;
  }

  void begin() {
    var _ =
        writer.scheduleWithFixedDelay(() -> store.ifPresent(this::write), 3, 3, TimeUnit.SECONDS);
  }

  /** This starter's part is written within a few seconds. */
  void changed() {
    changed.set(true);
  }

  Stream<T> ofOthers() {
    return store.stream().flatMap(this::ofOthers);
  }

  private Stream<T> ofOthers(SharedStore in) {
    try {
      return others(in).limit(MOST_FILES).flatMap(other -> read(in, other));
    } catch (IOException e) {
      LOG.warn("the alerts of other starters are not listed: {}", CauseText.ofFile(e));
      return Stream.empty();
    }
  }

  /** The files of other starters, the newest first. */
  private Stream<String> others(SharedStore in) throws IOException {
    return in.list(folder).stream()
        .filter(name -> name.matches("[-\\w]+[.]json") && !name.equals(file))
        .map(name -> folder + "/" + name);
  }

  private Stream<T> read(SharedStore in, String other) {
    try {
      Optional<byte[]> content = in.read(other);
      return content.isEmpty()
          ? Stream.empty()
          : Json.mapper().readerForListOf(type).<List<T>>readValue(content.get()).stream();
    } catch (IOException e) {
      LOG.warn("the alerts in {} are not listed: {}", other, CauseText.ofFile(e));
      return Stream.empty();
    }
  }

  /** A payload store that is not mounted must stay missing; health reports it. */
  private void write(SharedStore in) {
    if (!in.present() || !changed.getAndSet(false)) {
      return;
    }
    try {
      in.write(folder + "/" + file, Json.write(own.get()).getBytes(StandardCharsets.UTF_8));
      for (String old : others(in).skip(MOST_FILES).toList()) {
        in.delete(old);
      }
    } catch (IOException e) {
      LOG.warn("other starters cannot list this one's latest alerts: {}", e.toString());
    }
  }

  @Override
  public void close() {
    writer.close();
    store.ifPresent(this::write);
  }
}

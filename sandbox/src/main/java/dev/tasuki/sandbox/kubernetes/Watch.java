package dev.tasuki.sandbox.kubernetes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Lock;

/** Streams the changes of the objects that one request selects. */
final class Watch implements LoopbackHttp.Sequel {
  private static final Duration GLANCE = Duration.ofMillis(50);

  private final ObjectStore store;
  private final Lock lock;
  private final ResourcePath path;
  private final LoopbackHttp.Request request;
  private final Instant end;
  private List<ObjectStore.Change> unsent;
  private long version;

  /**
   * Begins at the version that the request names, or else with the present objects.
   *
   * @param lock guards the store, and is held by the caller
   * @throws ApiStatus if the request cannot be served
   */
  Watch(ObjectStore store, Lock lock, ResourcePath path, LoopbackHttp.Request request) {
    this.store = store;
    this.lock = lock;
    this.path = path;
    this.request = request;
    if (request.parameters().containsKey("sendInitialEvents")) {
      // Clients then list first, as they do with a server that has this feature switched off.
      throw ApiStatus.of(422, "Invalid", "sendInitialEvents is forbidden for watch");
    }
    long seconds = number("timeoutSeconds");
    end = store.now().plus(seconds > 0 ? Duration.ofSeconds(seconds) : Duration.ofMinutes(30));
    long from = number("resourceVersion");
    unsent =
        selected(from == 0 ? store.asAdded(path.resource()) : store.since(path.resource(), from));
    version = store.version();
  }

  static boolean isAskedBy(LoopbackHttp.Request request) {
    return request.parameters().getOrDefault("watch", "").matches("1|true");
  }

  private long number(String parameter) {
    String text = request.parameters().getOrDefault(parameter, "");
    if (!text.matches("[0-9]{0,9}")) {
      throw ApiStatus.of(400, "BadRequest", "invalid " + parameter + " \"" + text + "\"");
    }
    return text.isEmpty() ? 0 : Long.parseLong(text);
  }

  private List<ObjectStore.Change> selected(List<ObjectStore.Change> changes) {
    return changes.stream()
        .filter(change -> Selectors.fits(path, request.parameters(), change.object()))
        .toList();
  }

  @Override
  public void writeTo(OutputStream out) throws IOException, InterruptedException {
    try {
      while (store.now().isBefore(end)) {
        for (ObjectStore.Change change : unsent) {
          send(out, change.type(), Tables.asAsked(request, path.resource(), change.object()));
        }
        Thread.sleep(GLANCE);
        readOn();
      }
    } catch (ApiStatus expired) {
      send(out, "ERROR", expired.body());
    }
  }

  private void readOn() {
    lock.lock();
    try {
      unsent = selected(store.since(path.resource(), version));
      version = store.version();
    } finally {
      lock.unlock();
    }
  }

  private static void send(OutputStream out, String type, ObjectNode object) throws IOException {
    String line = Json.write(Map.of("type", type, "object", object)) + "\n";
    out.write(line.getBytes(StandardCharsets.UTF_8));
    out.flush();
  }
}

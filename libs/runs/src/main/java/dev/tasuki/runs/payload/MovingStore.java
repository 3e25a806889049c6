package dev.tasuki.runs.payload;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A store that moves to another place. Everything is written to both, so that processes which know
 * only the old one, or only the new one, work beside this one. What either has is found.
 */
public final class MovingStore implements SharedStore {
  private final SharedStore from;
  private final SharedStore to;

  public MovingStore(SharedStore from, SharedStore to) {
    this.from = from;
    this.to = to;
  }

  @Override
  public String put(byte[] bytes) throws PayloadStoreException {
    var _ = to.put(bytes);
    return from.put(bytes);
  }

  /** The old one first: it has nearly everything, and is the nearer. */
  @Override
  public Optional<byte[]> get(String digest) throws PayloadStoreException {
    Optional<byte[]> found;
    try {
      found = from.get(digest);
    } catch (PayloadStoreException e) {
      return Optional.of(to.get(digest).orElseThrow(() -> e));
    }
    return found.isPresent() ? found : to.get(digest);
  }

  @Override
  public String place() {
    return from.place() + " + " + to.place();
  }

  @Override
  public boolean present() {
    return from.present() && to.present();
  }

  @Override
  public void write(String name, byte[] content) throws IOException {
    from.write(name, content);
    to.write(name, content);
  }

  @Override
  public Optional<byte[]> read(String name) throws IOException {
    Optional<byte[]> found = from.read(name);
    return found.isPresent() ? found : to.read(name);
  }

  @Override
  public List<String> list(String folder) throws IOException {
    return Stream.concat(to.list(folder).stream(), from.list(folder).stream()).distinct().toList();
  }

  @Override
  public void delete(String name) throws IOException {
    from.delete(name);
    to.delete(name);
  }
}

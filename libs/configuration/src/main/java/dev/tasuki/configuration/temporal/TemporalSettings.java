package dev.tasuki.configuration.temporal;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Where Temporal is: {@code host:port} and namespace.
 *
 * @param database the file on which {@code tasuki server} runs Temporal itself
 */
public record TemporalSettings(
    String address, String namespace, TemporalAccess access, Optional<Path> database) {
  public TemporalSettings(String address, String namespace, TemporalAccess access) {
    this(address, namespace, access, Optional.empty());
  }

  public TemporalSettings(String address, String namespace) {
    this(address, namespace, TemporalAccess.OPEN);
  }
}

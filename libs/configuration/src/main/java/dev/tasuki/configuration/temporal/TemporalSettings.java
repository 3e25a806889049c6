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

  /** The default of {@code links.temporal-ui}, where an embedded Temporal does not listen. */
  public static final String USUAL_WEB_UI = "http://localhost:8233";

  /** Whether this value of {@code links.temporal-ui} can lead to a Web UI of this Temporal. */
  public boolean mayHaveWebUiAt(String link) {
    return database.isEmpty() || !link.equals(USUAL_WEB_UI);
  }
}

package dev.tasuki.protocol.doctor;

import java.io.IOException;
import java.util.Optional;

/**
 * How one process compares a store, a key or a rule with those of the other processes. Fingerprints
 * are published, so they must not give a secret away. Each has at most 16 letters, digits and dots.
 */
public interface Sharing extends AutoCloseable {
  /** The fingerprint of a store that is not configured. */
  String NONE = "none";

  /** Of what this process uses; empty if it uses nothing that others must have. */
  Optional<String> fingerprint() throws IOException;

  /** Whether this process has what another one uses. Writes nothing. */
  boolean has(String fingerprint) throws IOException;

  @Override
  default void close() {}

  /** What has to be exactly the same everywhere. */
  record Equal(String own) implements Sharing {
    @Override
    public Optional<String> fingerprint() {
      return Optional.of(own);
    }

    @Override
    public boolean has(String fingerprint) {
      return own.equals(fingerprint);
    }
  }
}

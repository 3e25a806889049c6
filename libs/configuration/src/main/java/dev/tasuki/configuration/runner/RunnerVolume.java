package dev.tasuki.configuration.runner;

import java.util.Optional;

/**
 * A volume of a runner's Jobs.
 *
 * @param path where it is mounted
 * @param source the name of the claim, ConfigMap or Secret; empty for an empty directory
 */
public record RunnerVolume(String path, Type type, String source, boolean readOnly) {
  /** What a volume holds. */
  public enum Type {
    CLAIM,
    CONFIG_MAP,
    SECRET,
    EMPTY_DIR
  }

  Optional<RunnerVolume> forReading() {
    return switch (type) {
      case SECRET -> Optional.empty();
      case CLAIM -> Optional.of(new RunnerVolume(path, type, source, true));
      case CONFIG_MAP, EMPTY_DIR -> Optional.of(this);
    };
  }
}

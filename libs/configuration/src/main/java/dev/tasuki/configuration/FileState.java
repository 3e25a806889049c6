package dev.tasuki.configuration;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Which tasuki.yml a process follows.
 *
 * @param inForce {@code sha256:} and the digest of the file whose members and policy count
 * @param reloaded when that file came into force; absent if the process started with it
 * @param refused why the file that is there now is not in force
 * @param needsRestart sections that differ from those that the process started with, and still uses
 */
public record FileState(
    String inForce,
    Optional<Instant> reloaded,
    Optional<String> refused,
    List<String> needsRestart) {
  public FileState {
    needsRestart = List.copyOf(needsRestart);
  }

  /** The first hexadecimal digits of {@link #inForce}, as {@code sha256sum} prints them. */
  public String shortDigest(int digits) {
    return inForce.substring("sha256:".length()).substring(0, digits);
  }

  FileState withRefusal(Optional<String> why) {
    return new FileState(inForce, reloaded, why, needsRestart);
  }
}

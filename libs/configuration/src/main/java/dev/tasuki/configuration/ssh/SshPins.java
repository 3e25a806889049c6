package dev.tasuki.configuration.ssh;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Where the scripts of one run have gone through the runner {@code ssh}. An approval does not bind
 * the place of an undo or of a step with later inputs, so this does.
 *
 * @param configuration the {@link UserSsh#digest} with which the user has started or continued
 * @param hosts by the name that steps give, where the run's scripts go
 * @param scripts by their reservations, where those that are not cleaned up have gone
 */
public record SshPins(
    String configuration, Map<String, SshHop> hosts, Map<String, SshHop> scripts) {
  private static final String FILE = "ssh.json";

  public SshPins {
    hosts = Map.copyOf(hosts);
    scripts = Map.copyOf(scripts);
  }

  /** Those of a run that has reached no host yet. */
  public static SshPins of(UserSsh ssh) {
    return new SshPins(ssh.digest(), Map.of(), Map.of());
  }

  /** Empty if the run does not use the runner. */
  public static Optional<SshPins> read(Path folder) {
    Path file = folder.resolve(FILE);
    try {
      return Files.exists(file)
          ? Optional.of(Json.read(Files.readString(file), SshPins.class))
          : Optional.empty();
    } catch (IOException e) {
      throw new RunbookException(
          RunbookError.TARGET_UNSENT, Text.of("file.unreadable", file, CauseText.ofFile(e)), e);
    }
  }

  /** Returns when they are on the disk. */
  public void write(Path folder) {
    try {
      Path copy = Files.createDirectories(folder).resolve(FILE + ".new");
      Files.writeString(copy, Json.write(this), CREATE, TRUNCATE_EXISTING, SYNC);
      Files.move(copy, folder.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
      try (FileChannel entries = FileChannel.open(folder)) {
        entries.force(true);
      }
    } catch (IOException e) {
      throw new RunbookException(
          RunbookError.TARGET_UNSENT,
          Text.of("ssh.user.unrecorded", folder, CauseText.ofFile(e)),
          e);
    }
  }

  public SshPins withHost(String name, SshHop hop) {
    Map<String, SshHop> more = new HashMap<>(hosts);
    more.put(name, hop);
    return new SshPins(configuration, more, scripts);
  }

  /** The same with a script's place noted or, if that is empty, forgotten. */
  public SshPins withScript(String reservation, Optional<SshHop> hop) {
    Map<String, SshHop> changed = new HashMap<>(scripts);
    changed.compute(reservation, (_, _) -> hop.orElse(null));
    return new SshPins(configuration, hosts, changed);
  }
}

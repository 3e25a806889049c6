package dev.tasuki.activities.script.local;

import com.google.common.base.Suppliers;
import dev.tasuki.activities.script.PlaceDescription;
import dev.tasuki.activities.script.Reservation;
import dev.tasuki.activities.script.ReturnedFile;
import dev.tasuki.activities.script.ScriptLaunch;
import dev.tasuki.activities.script.ScriptObservation;
import dev.tasuki.activities.script.ScriptPlace;
import dev.tasuki.activities.script.shell.ShellPlace;
import dev.tasuki.configuration.runner.UserSshRunner;
import dev.tasuki.configuration.ssh.SshHop;
import dev.tasuki.configuration.ssh.SshPins;
import dev.tasuki.configuration.ssh.UserSsh;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Opens the hosts of the runner {@code ssh}, and keeps a run's scripts on the same machines. */
public final class UserSshPlaces {
  private final UserSsh ssh;
  private final Supplier<Path> sockets = Suppliers.memoize(UserSshPlaces::socketFolder);

  public UserSshPlaces(Map<String, String> environment) {
    this.ssh = new UserSsh(environment);
  }

  /**
   * The place that a name leads to.
   *
   * @param shown whether approvers saw the place, so that the call is compared with what they saw
   */
  public ScriptPlace open(UserSshRunner runner, String name, boolean shown) {
    return new Host(runner.stateDirectory(), name, shown);
  }

  private synchronized SshPins update(Path folder, UnaryOperator<SshPins> change) {
    Optional<SshPins> stored = SshPins.read(folder);
    SshPins pins = change.apply(stored.orElseGet(() -> SshPins.of(ssh)));
    if (!stored.equals(Optional.of(pins))) {
      pins.write(folder);
    }
    return pins;
  }

  /** The temporary folder of macOS has too long a path for a socket. */
  private static Path socketFolder() {
    try {
      Path folder = Files.createTempDirectory(Path.of("/tmp"), "tasuki-ssh");
      folder.toFile().deleteOnExit();
      return folder;
    } catch (IOException e) {
      throw new RunbookException(
          RunbookError.TARGET_UNSENT,
          Text.of("ssh.user.unrecorded", "/tmp", CauseText.ofFile(e)),
          e);
    }
  }

  private final class Host implements ScriptPlace {
    private final Path folder;
    private final String name;
    private final boolean shown;
    private final Supplier<SshHop> present;

    Host(Path folder, String name, boolean shown) {
      this.folder = folder;
      this.name = name;
      this.shown = shown;
      this.present = Suppliers.memoize(() -> ssh.resolve(name));
    }

    @Override
    public PlaceDescription describe() {
      SshHop hop = present.get();
      SshPins.read(folder).ifPresent(this::refuseIfMoved);
      Map<String, String> details = new TreeMap<>(Map.of("address", hop.server()));
      hop.jump().ifPresent(jump -> details.put("jump", jump.way()));
      return new PlaceDescription(name, hop.user(), details);
    }

    private void refuseIfMoved(SshPins pins) {
      SshHop used = pins.hosts().get(name);
      if (used != null && !used.way().equals(present.get().way())) {
        throw new RunbookException(
            RunbookError.TARGET_DENIED,
            Text.of("ssh.user.moved", name, present.get().way(), used.way()));
      }
    }

    /** Where a new script may go. */
    private SshHop allowed() {
      SshHop hop = present.get();
      SshPins pins = update(folder, UnaryOperator.identity());
      refuseIfMoved(pins);
      if (!shown && !pins.hosts().containsKey(name) && !pins.configuration().equals(ssh.digest())) {
        throw new RunbookException(
            RunbookError.TARGET_DENIED, Text.of("ssh.user.edited", name, hop.way()));
      }
      return hop;
    }

    /** A script is followed where it began, whatever its host's name leads to now. */
    private ShellPlace of(Reservation reservation) {
      return at(
          SshPins.read(folder)
              .map(pins -> pins.scripts().get(key(reservation)))
              .orElseGet(this::allowed));
    }

    private ShellPlace at(SshHop hop) {
      return new ShellPlace(
          new UserSshShell(ssh, hop, sockets.get()), this::describe, Optional.empty());
    }

    private static String key(Reservation reservation) {
      return reservation.name() + "." + reservation.ticket();
    }

    @Override
    public List<String> digests(List<String> paths, Optional<Reservation> reservation) {
      return reservation
          .map(this::of)
          .orElseGet(() -> at(present.get()))
          .digests(paths, reservation);
    }

    @Override
    public Reservation reserve(String script, Duration timeLimit) {
      SshHop hop = allowed();
      Reservation reservation = at(hop).reserve(script, timeLimit);
      update(
          folder,
          pins -> {
            refuseIfMoved(pins);
            return pins.withHost(name, hop).withScript(key(reservation), Optional.of(hop));
          });
      return reservation;
    }

    /** The user may have accepted another machine since the reservation, and approved that one. */
    @Override
    public void start(Reservation reservation, ScriptLaunch script, Runnable fence) {
      SshHop hop = allowed();
      if (SshPins.read(folder)
          .map(pins -> pins.scripts().get(key(reservation)))
          .filter(reserved -> reserved.way().equals(hop.way()))
          .isPresent()) {
        at(hop).start(reservation, script, fence);
      }
    }

    @Override
    public ScriptObservation observe(
        Reservation reservation, long stdoutOffset, long stderrOffset, Duration wait) {
      return of(reservation).observe(reservation, stdoutOffset, stderrOffset, wait);
    }

    @Override
    public void fetch(Reservation reservation, ReturnedFile file, Consumer<byte[]> pieces) {
      of(reservation).fetch(reservation, file, pieces);
    }

    @Override
    public boolean stop(Reservation reservation) {
      return of(reservation).stop(reservation);
    }

    @Override
    public List<Reservation> find(String prefix) {
      return at(allowed()).find(prefix);
    }

    @Override
    public void cleanUp(Reservation reservation) {
      of(reservation).cleanUp(reservation);
      update(folder, pins -> pins.withScript(key(reservation), Optional.empty()));
    }

    @Override
    public void close() {}
  }
}

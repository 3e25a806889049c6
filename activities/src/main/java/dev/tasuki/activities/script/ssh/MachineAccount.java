package dev.tasuki.activities.script.ssh;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Identifies an account on a running machine. Addresses cannot do that: a loopback port may be a
 * tunnel to elsewhere, and a jump host may lead back to the worker.
 *
 * @param id on Linux, the user id, the boot id and the process namespace; elsewhere, the names of
 *     the user and the machine
 */
record MachineAccount(String id) {
  private static final String BOOT_ID = "/proc/sys/kernel/random/boot_id";

  /** Prints the id of the shell's account, with any white space between its parts. */
  static final String COMMAND =
      "if [ -r %1$s ]; then id -u; cat %1$s; readlink /proc/self/ns/pid; else id -un; uname -n; fi"
          .formatted(BOOT_ID);

  /** Prints the machine's boot id, if it has one, and starts no program. */
  static final String BOOT_COMMAND = "read -r boot <%s && echo $boot".formatted(BOOT_ID);

  MachineAccount {
    id = id.strip().replaceAll("\\s+", " ");
  }

  /** Whether this account may be on a machine that has answered {@link #BOOT_COMMAND} so. */
  boolean mayBeOn(String bootId) {
    return bootId.isBlank() || id.contains(bootId.strip());
  }

  /** The worker's image has no shell, so this does not run the command. */
  static MachineAccount ofThisProcess() {
    try {
      if (!Files.isReadable(Path.of(BOOT_ID))) {
        return new MachineAccount(
            System.getProperty("user.name") + " " + InetAddress.getLocalHost().getHostName());
      }
      return new MachineAccount(
          "%s %s %s"
              .formatted(
                  Files.getAttribute(Path.of("/proc/self"), "unix:uid"),
                  Files.readAllLines(Path.of(BOOT_ID)).getFirst(),
                  Files.readSymbolicLink(Path.of("/proc/self/ns/pid"))));
    } catch (IOException e) {
      throw new RunbookException(
          RunbookError.TARGET_DENIED, Text.of("ssh.own-account.unknown", CauseText.ofFile(e)), e);
    }
  }
}

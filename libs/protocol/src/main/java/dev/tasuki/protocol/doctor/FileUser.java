package dev.tasuki.protocol.doctor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.UUID;

/** The user of this process, as file systems see it. */
final class FileUser {
  /** What Java calls a user who has no entry in {@code /etc/passwd}, as in most pods. */
  private static final String NAMELESS = "?";

  private FileUser() {}

  /** The name, or else the number, as {@link Files#getOwner} gives it. */
  static String name() {
    String name = System.getProperty("user.name", NAMELESS);
    try {
      return name.equals(NAMELESS) ? Files.getOwner(Path.of("/proc/self")).getName() : name;
    } catch (IOException notLinux) {
      return name;
    }
  }

  /**
   * Who owns a file that this process creates there. An EFS access point, for one, gives all files
   * the same owner, whoever writes them.
   */
  static String in(Path folder) {
    Path probe = folder.resolve(UUID.randomUUID() + ".part");
    try {
      Files.createFile(probe);
      try {
        return Files.getOwner(probe).getName();
      } finally {
        Files.delete(probe);
      }
    } catch (IOException full) {
      return name();
    }
  }

  /** Whether root only provides the folder to a group, as Kubernetes does with a pod's volume. */
  static boolean isGroupVolume(Path folder) throws IOException {
    return folder.getFileSystem().supportedFileAttributeViews().contains("unix")
        && Files.getAttribute(folder, "unix:uid").equals(0)
        && Files.getPosixFilePermissions(folder).contains(PosixFilePermission.GROUP_WRITE);
  }
}

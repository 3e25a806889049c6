package dev.tasuki.configuration.plugin;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Notices that a folder has other jars than were read. It hashes them only when a file has changed.
 */
final class FolderChanges {
  private final Path folder;
  private final PluginFolder first = new PluginFolder();
  private List<String> listing;
  private boolean changed;

  FolderChanges(Path folder) {
    this.folder = folder;
    this.listing = listing();
    first.read(folder);
  }

  PluginFolder first() {
    return first;
  }

  boolean hasChanged() {
    List<String> now = listing();
    if (!now.equals(listing)) {
      PluginFolder again = new PluginFolder();
      again.read(folder);
      listing = now;
      changed =
          !again.digests().equals(first.digests()) || !again.problems().equals(first.problems());
    }
    return changed;
  }

  /** An unreadable folder or file is only another state here; {@link PluginFolder} says why. */
  private List<String> listing() {
    return Stream.ofNullable(folder.toFile().listFiles())
        .flatMap(Stream::of)
        .map(file -> file + " " + file.length() + " " + file.lastModified() + " " + file.canRead())
        .sorted()
        .toList();
  }
}

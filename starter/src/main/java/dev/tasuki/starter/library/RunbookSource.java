package dev.tasuki.starter.library;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runbook.library.BranchCommit;
import dev.tasuki.runbook.library.RunbookFiles;
import dev.tasuki.starter.library.git.RemoteBranch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;

/** Where the team's runbooks come from: folders, a bundle or a branch. For one thread at a time. */
interface RunbookSource {
  /**
   * The files that are to be in force from now on; absent if there is nothing new.
   *
   * @param asked whether they are read even if nothing seems to have changed
   * @throws RunbookException if they cannot be read
   */
  Optional<RunbookFiles> look(boolean asked);

  /** Folders are edited in place, so they are read only when somebody asks for it. */
  static RunbookSource folders(TasukiConfiguration configuration) {
    return asked -> asked ? Optional.of(RunbookFiles.read(configuration)) : Optional.empty();
  }

  /** A bundle is read when another file lies in its place. */
  static RunbookSource bundle(Path file, TasukiConfiguration configuration) {
    return new RunbookSource() {
      private String seen = "";

      @Override
      public Optional<RunbookFiles> look(boolean asked) {
        // Taken before reading, so that what is written meanwhile shows at the next look.
        String now = stamp(file);
        if (!asked && !now.isEmpty() && now.equals(seen)) {
          return Optional.empty();
        }
        seen = "";
        RunbookFiles files = RunbookFiles.read(configuration);
        seen = now;
        return Optional.of(files);
      }
    };
  }

  /** A branch is read when it has another commit. */
  static RunbookSource branch(RemoteBranch remote) {
    return new RunbookSource() {
      private Optional<BranchCommit> seen = Optional.empty();

      @Override
      public Optional<RunbookFiles> look(boolean asked) {
        Optional<RunbookFiles> files = remote.readUnless(asked ? Optional.empty() : seen);
        files.ifPresent(read -> seen = read.commit());
        return files;
      }
    };
  }

  private static String stamp(Path file) {
    try {
      BasicFileAttributes is = Files.readAttributes(file, BasicFileAttributes.class);
      return is.lastModifiedTime() + " " + is.size() + " " + is.fileKey();
    } catch (IOException e) {
      // The error is reported, with its cause, when the file is read.
      return "";
    }
  }
}

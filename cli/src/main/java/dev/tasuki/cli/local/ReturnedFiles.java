package dev.tasuki.cli.local;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.Terminal;
import dev.tasuki.cli.run.FileDownloads;
import dev.tasuki.runs.file.RunFile;
import dev.tasuki.runs.view.RunView;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Saves the files that a local run's scripts have returned, while its starter is still there. */
record ReturnedFiles(RunFileCommand command, Terminal screen, Api api) {

  /**
   * Saves them in the folder of {@code --download}. Without that, or if that fails, it saves them
   * in the folder of the run, whose result must be reported in any case.
   *
   * @param kept the run's folder, unless it is about to be removed
   * @return whether they are where the user has asked for them
   */
  boolean save(List<RunView> runs, Optional<Path> kept) {
    if (command.download.isPresent() && tryToSave(runs, command.download)) {
      return true;
    }
    return tryToSave(runs, kept.map(it -> it.resolve("files"))) && command.download.isEmpty();
  }

  private boolean tryToSave(List<RunView> runs, Optional<Path> folder) {
    try {
      saveIn(runs, folder);
      return true;
    } catch (CliException e) {
      screen.complain(String.valueOf(e.getMessage()));
      return false;
    }
  }

  private void saveIn(List<RunView> runs, Optional<Path> folder) {
    for (RunView run : runs) {
      FileDownloads downloads = new FileDownloads(api, screen, run.id());
      List<RunFile> files =
          downloads.list().stream().filter(it -> !it.step().isEmpty() && !it.secret()).toList();
      if (folder.isPresent()) {
        // A child's id is that of its parent, followed by the step that has started it.
        String child = run.id().substring(runs.getFirst().id().length()).replaceFirst("^:", "");
        downloads.save(files, folder.get().resolve(child.replaceAll("[^\\w.-]", "_")));
      } else if (!files.isEmpty()) {
        screen.show(command.text("local.files.discarded") + "\n");
        return;
      }
    }
  }
}

package dev.tasuki.starter.file;

import dev.tasuki.journal.chain.SignedHead;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.runs.file.FileHolder;
import dev.tasuki.runs.file.FileStore;
import dev.tasuki.runs.file.RunFile;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.starter.output.RunOutput;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The files of a run whose page the reader has been given. */
public final class RunFiles {
  private final FileStore store;
  private final RunView run;
  private final RunOutput output;

  /**
   * Some of them.
   *
   * @param more whether a further page has others
   */
  public record Page(RunView run, List<RunFile> files, boolean more) {}

  public RunFiles(FileStore store, RunPage page, RunOutput output) {
    this.output = output;
    this.store = store;
    this.run = page.view();
  }

  /** Whether there are files, or the store cannot tell. Reading them then gives the reason. */
  public boolean mayExist() {
    try {
      return !given().isEmpty() || !returnedIds().isEmpty();
    } catch (RunbookException unknown) {
      return true;
    }
  }

  /** The first page begins with the parameters. The returned files follow, the newest first. */
  public Page page(int number, int size) {
    List<String> ids = returnedIds();
    List<RunFile> files = new ArrayList<>(number == 1 ? given() : List.of());
    files.addAll(returned(ids.stream().skip((number - 1L) * size).limit(size).toList()));
    return new Page(run, files, ids.size() > (long) number * size);
  }

  /**
   * The file with this id, which is outside text.
   *
   * @throws RunbookException {@code RUN_UNKNOWN}
   */
  public RunFile find(String id) {
    Optional<RunFile> given = given().stream().filter(file -> file.id().equals(id)).findFirst();
    return given
        .or(() -> returned(List.of(id)).stream().findFirst())
        .orElseThrow(() ->
            new RunbookException(
                RunbookError.RUN_UNKNOWN, Text.of("attachment.unknown", Bounded.line(id, 70))));
  }

  /**
   * The whole text of a preview, by the hexadecimal digits of its digest, which are outside text.
   *
   * @throws RunbookException {@code RUN_UNKNOWN}
   */
  public RunFile preview(String digits) {
    return returnedIds().stream()
        .flatMap(id -> returned(List.of(id)).stream())
        .filter(file -> file.isPreview(digits))
        .findFirst()
        .orElseThrow(() ->
            new RunbookException(RunbookError.RUN_UNKNOWN, Text.of("attachment.preview-gone")));
  }

  /** The content of a file that {@link #find} has returned, unless it is secret. */
  public byte[] content(RunFile file) {
    if (file.secret()) {
      throw new RunbookException(
          RunbookError.NOT_ALLOWED, Text.of("attachment.secret-not-served", file.name()));
    }
    return store.content(file.reference());
  }

  /** A parent or a default can put any text into a parameter, so the store has the last word. */
  private List<RunFile> given() {
    FileHolder root = FileHolder.startedWith(SignedHead.rootOf(run.id()));
    return RunFile.among(run.start().parameters()).stream()
        .filter(file -> output.inTime(() -> store.isHeldBy(file.reference(), root)))
        .toList();
  }

  private List<String> returnedIds() {
    return output.inTime(() -> store.returnedIds(run.id(), run.start().firstRunId()));
  }

  private List<RunFile> returned(List<String> ids) {
    return ids.stream()
        .flatMap(id ->
            output.inTime(() -> store.returned(run.id(), run.start().firstRunId(), id)).stream())
        .toList();
  }
}

package dev.tasuki.activities.script.run;

import dev.tasuki.activities.script.OutputChunk;
import dev.tasuki.activities.script.ReturnedFile;
import dev.tasuki.activities.script.ScriptState;
import dev.tasuki.activities.script.output.OutputRecording;
import dev.tasuki.activities.script.output.PreviewReader;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import java.io.ByteArrayOutputStream;
import java.util.List;

/**
 * Collects all that the script of a preview has written. A short output comes with the
 * observations, even from a place that carries no files. A long one is fetched at the end.
 */
final class PreviewCollector {
  private static final int SHORT_BYTES = 256 * 1024;

  private final ScriptSession session;
  private final ScriptHandle handle;
  private final ByteArrayOutputStream seen = new ByteArrayOutputStream();
  private boolean seenAll = true;

  PreviewCollector(ScriptSession session, ScriptHandle handle) {
    this.session = session;
    this.handle = handle;
  }

  /** Takes the standard output of an observation. */
  void accept(List<OutputChunk> chunks) {
    for (OutputChunk chunk : chunks) {
      seenAll &= chunk.offset() == seen.size() && chunk.end() <= SHORT_BYTES;
      if (seenAll) {
        seen.writeBytes(chunk.bytes());
      }
    }
  }

  /**
   * The step's result, once the recording has finished.
   *
   * @throws RunbookException {@code TARGET_INVALID} if the preview is wrong or incomplete
   */
  ActionAnswer answer(ScriptState.Ended ended, OutputRecording recording) {
    String outputs =
        ended.outputsCut()
            ? new String(fetch(ReturnedFile.OUTPUTS), session.charset())
            : ended.outputs();
    return recording
        .preview(outputs)
        .answer(
            seenAll ? seen.toByteArray() : fetch(ReturnedFile.STDOUT),
            session.charset(),
            text -> session.keepText(handle, text),
            file -> session.keepFile(handle, file, recording.secrets()));
  }

  private byte[] fetch(ReturnedFile file) {
    try {
      return session.fetch(handle, file);
    } catch (RunbookException e) {
      throw e.error() == RunbookError.TARGET_INVALID ? PreviewReader.incomplete(e.text()) : e;
    }
  }
}

package dev.tasuki.cli.run;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.TerminalCommand;
import dev.tasuki.protocol.api.UploadAnswer;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.type.FileReference;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** The files that {@code --file} names. Each is read once, so that a pipe works too. */
public final class GivenFiles {
  public static final String DESCRIPTION = "A file for a parameter of type file. Repeatable.";

  private final TerminalCommand command;
  private final Map<String, byte[]> contents = new TreeMap<>();
  private final Map<String, FileReference> files = new TreeMap<>();

  /**
   * Reads them.
   *
   * @param paths by parameter
   */
  public GivenFiles(TerminalCommand command, Map<String, String> paths) {
    this.command = command;
    paths.forEach((parameter, path) -> {
      byte[] content = read(path);
      contents.put(parameter, content);
      files.put(parameter, FileReference.of(path, content));
    });
  }

  /** The parameters of {@code -p}, and a reference for each file. */
  public SortedMap<String, Object> beside(Map<String, String> parameters) {
    SortedMap<String, Object> all = new TreeMap<>(parameters);
    files.forEach((parameter, file) -> {
      if (all.put(parameter, file.written()) != null) {
        throw command.wrongUsage("cli.files.twice", TerminalText.line(parameter));
      }
    });
    return all;
  }

  /** After this, the starter accepts those references. */
  public void upload(Api api) {
    contents.forEach((parameter, content) ->
        api.upload(
            "files?name=" + Api.encoded(Objects.requireNonNull(files.get(parameter)).name()),
            content,
            UploadAnswer.class));
  }

  private byte[] read(String path) {
    String shown = TerminalText.line(path);
    try (InputStream in = Files.newInputStream(Path.of(path))) {
      byte[] content = in.readNBytes(FileReference.MOST_BYTES + 1);
      if (content.length > FileReference.MOST_BYTES) {
        throw new CliException(ExitCode.NO, FileReference.tooLarge(path).in(command.language()));
      }
      return content;
    } catch (IOException e) {
      throw new CliException(
          ExitCode.NO, command.text("cli.files.unreadable", shown, CauseText.ofFile(e)), e);
    } catch (InvalidPathException e) {
      throw new CliException(
          ExitCode.NO, command.text("cli.files.unreadable", shown, e.getReason()), e);
    }
  }
}

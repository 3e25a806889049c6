package dev.tasuki.cli.run;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.SecretFile;
import dev.tasuki.cli.Terminal;
import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.runs.file.RunFile;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.type.FileReference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Lists and saves the files of a run. */
public record FileDownloads(Api api, Terminal terminal, String run) {

  /** All of them: the parameters, and then the returned files, the newest first. */
  public List<RunFile> list() {
    List<RunFile> all = new ArrayList<>();
    for (int page = 1; ; page++) {
      Api.Reply<List<RunFile>> reply = api.list(path() + "?page=" + page, RunFile.class);
      all.addAll(reply.value());
      if (reply.headers().firstValue(RunSummary.NEXT_PAGE).isEmpty()) {
        return all.stream().distinct().toList();
      }
    }
  }

  void print(List<RunFile> files) {
    if (files.isEmpty()) {
      line(Text.of("cli.files.none"));
    }
    files.forEach(
        file -> line(Text.of("cli.files.one", file.reference().inWords(), file.origin())));
  }

  /**
   * Saves a parameter as {@code FOLDER/PARAMETER/NAME}, and an output as {@code
   * FOLDER/STEP.OUTPUT/NAME}, since the hosts of a loop return files of one name. It replaces
   * nothing.
   */
  public void save(List<RunFile> files, Path folder) {
    for (RunFile file : files) {
      if (file.secret()) {
        line(Text.of("cli.files.secret", file.name()));
        continue;
      }
      byte[] content = content(file);
      FileReference got = file.reference();
      String origin = file.step().isEmpty() ? file.field() : file.step() + "." + file.field();
      try {
        Path saved =
            folder
                .resolve(origin.replace('/', '.').replaceAll("^\\.|[^\\w.-]", "_"))
                .resolve(got.name());
        write(saved, content);
        line(Text.of("cli.files.saved", saved, file.size()));
      } catch (IOException e) {
        throw failure(Text.of("cli.files.unwritten", got.name(), folder, CauseText.ofFile(e)));
      } catch (InvalidPathException e) {
        throw failure(Text.of("cli.files.unwritten", got.name(), folder, e.getReason()));
      }
    }
  }

  /** The content of the preview whose digest has these hexadecimal digits. */
  byte[] preview(String digits) {
    return content(
        list().stream()
            .filter(file -> file.isPreview(digits))
            .findFirst()
            .orElseThrow(() -> failure(Text.of("attachment.preview-gone"))));
  }

  private byte[] content(RunFile file) {
    byte[] content = api.bytes(path() + "/" + Api.encoded(file.id()));
    FileReference got = FileReference.of(file.name(), content);
    if (!got.equals(file.reference())) {
      throw failure(Text.of("cli.files.differs", got.name()));
    }
    return content;
  }

  private void write(Path file, byte[] content) throws IOException {
    if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      SecretFile.folder(file.resolveSibling(""));
      Files.write(file, content, StandardOpenOption.CREATE_NEW);
    } else if (Files.size(file) != content.length
        || !Arrays.equals(Files.readAllBytes(file), content)) {
      throw failure(Text.of("cli.files.exists", file));
    }
  }

  private String path() {
    return RunPaths.whole(run) + "/files";
  }

  private void line(Text text) {
    terminal.print(TerminalText.line(text.in(terminal.language())) + "\n");
  }

  private CliException failure(Text why) {
    return new CliException(ExitCode.NO, why.in(terminal.language()));
  }
}

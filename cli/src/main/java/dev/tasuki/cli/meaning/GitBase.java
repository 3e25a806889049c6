package dev.tasuki.cli.meaning;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The files of a Git revision, in a temporary folder. The user's checkout and index stay as they
 * are.
 */
final class GitBase implements AutoCloseable {
  /** A forge names this as the commit before the first push. */
  private static final Pattern NO_COMMIT = Pattern.compile("0{40}|0{64}");

  private static final Pattern PARENT = Pattern.compile("(.+?)(\\^1?|~1?)");

  private final Path scratch;
  private final Path start;
  private final Locale language;

  private record Answer(boolean ok, String text) {}

  GitBase(Path start, Locale language) throws IOException {
    this.start = start;
    this.language = language;
    this.scratch = Files.createTempDirectory("tasuki-base").toRealPath();
    Files.createDirectory(tree());
  }

  /** Where the files of the revision are. */
  Path tree() {
    return scratch.resolve("tree");
  }

  /** The root of the working tree. */
  Path root() throws IOException {
    return Path.of(required(List.of("rev-parse", "--show-toplevel"))).toRealPath();
  }

  /**
   * Writes the revision's files. Returns its commit, or empty if it is the state before the first
   * one.
   */
  Optional<String> checkOut(String revision) throws IOException {
    Optional<String> commit = commit(revision);
    if (commit.isEmpty()) {
      if (isBeforeFirstCommit(revision)) {
        return Optional.empty();
      }
      throw refused(
          isShallow()
              ? Text.of("meaning.base.shallow", revision)
              : Text.of("meaning.base.unknown", revision));
    }
    String root = root().toString();
    required(List.of("-C", root, "read-tree", "--no-sparse-checkout", commit.get()));
    required(List.of("-C", root, "checkout-index", "--all", "--prefix=" + tree() + "/"));
    return commit;
  }

  private Optional<String> commit(String revision) throws IOException {
    if (revision.startsWith("-")) {
      return Optional.empty();
    }
    Answer answer = git(List.of("rev-parse", "--verify", "--quiet", revision + "^{commit}"));
    return Optional.of(answer.text()).filter(hash -> answer.ok() && hash.matches("\\p{XDigit}+"));
  }

  private boolean isBeforeFirstCommit(String revision) throws IOException {
    if (NO_COMMIT.matcher(revision).matches()
        || required(List.of("rev-list", "--all", "--max-count=1")).isEmpty()) {
      return true;
    }
    Matcher parent = PARENT.matcher(revision);
    return parent.matches() && !isShallow() && commit(parent.group(1)).isPresent();
  }

  private boolean isShallow() throws IOException {
    return required(List.of("rev-parse", "--is-shallow-repository")).equals("true");
  }

  @CanIgnoreReturnValue
  private String required(List<String> arguments) throws IOException {
    Answer answer = git(arguments);
    if (!answer.ok()) {
      throw refused(Text.of("meaning.git.failed", TerminalText.line(answer.text())));
    }
    return answer.text();
  }

  private Answer git(List<String> arguments) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                "git",
                "-c",
                "core.hooksPath=/dev/null",
                "-c",
                "core.splitIndex=false",
                "-C",
                start.toString()));
    command.addAll(arguments);
    Path complaints = scratch.resolve("stderr");
    ProcessBuilder builder = new ProcessBuilder(command).redirectError(complaints.toFile());
    builder.environment().put("GIT_INDEX_FILE", scratch.resolve("index").toString());
    Process process;
    try {
      process = builder.start();
    } catch (IOException e) {
      throw new CliException(ExitCode.WRONG_USAGE, Text.of("meaning.git.missing").in(language), e);
    }
    process.getOutputStream().close();
    byte[] printed = process.getInputStream().readAllBytes();
    boolean ok = process.onExit().join().exitValue() == 0;
    return new Answer(
        ok,
        new String(ok ? printed : Files.readAllBytes(complaints), StandardCharsets.UTF_8).strip());
  }

  private CliException refused(Text why) {
    return new CliException(ExitCode.WRONG_USAGE, why.in(language));
  }

  @Override
  public void close() throws IOException {
    MoreFiles.deleteRecursively(scratch, RecursiveDeleteOption.ALLOW_INSECURE);
  }
}

package dev.tasuki.activities.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Utf8;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.catalogue.git.ReadGitFile;
import dev.tasuki.catalogue.git.ReadGitFile.Input;
import dev.tasuki.catalogue.git.ReadGitFile.Output;
import dev.tasuki.values.altered.Alteration;
import dev.tasuki.values.altered.AlterationLog;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.edit.FieldLocation;
import dev.tasuki.values.yaml.edit.FileContent;
import dev.tasuki.values.yaml.edit.SourceNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.revwalk.RevCommit;

/** Reads a file, a value or a folder at the head of a branch. */
public record ReadGitFileHandler(GitRepositories repositories)
    implements ReadingHandler<Input, Output> {
  @Override
  public Output read(Input input, Attempt attempt) {
    RemoteRepository repository = repositories.named(input.repository(), attempt.call().target());
    RepositoryCopy.checkPath(input.file());
    if (!repository.declared().allowsReading(input.file())) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of("git.unreadable-path", input.file(), input.repository()));
    }
    return repository.work(copy -> read(input, copy, copy.head(input.branch())));
  }

  private static Output read(Input input, RepositoryCopy copy, RevCommit head) throws IOException {
    if (input.field().isEmpty() && copy.mode(head.getTree(), input.file()).equals(FileMode.TREE)) {
      return folder(input, head, copy.files(head));
    }
    Optional<String> content = copy.textIfPresent(head.getTree(), input.file());
    if (content.isEmpty()) {
      return notFound(input, head, Text.of("git.file-missing"));
    }
    MaskedFile masked = MaskedFile.read(copy, head.getTree(), input.file());
    if (input.field().isEmpty()) {
      Output output = text(input, head, masked.text(), "");
      reportAlteredLines(content.get(), output.text());
      return output;
    }
    FileContent source = new FileContent(input.file(), content.get());
    Optional<SourceNode> node = FieldLocation.valueOf(source, input.field());
    if (node.isEmpty()) {
      return notFound(input, head, Text.of("git.field-missing", input.field()));
    }
    Text tooLarge = Text.of("git.field-too-large", input.field(), ReadGitFile.MOST_BYTES);
    // Aliases can make a small file stand for gigabytes, so it is measured before it is masked too.
    if (length(node.get()) > RepositoryCopy.LARGEST_FILE) {
      throw source.invalid(tooLarge);
    }
    Object value = Objects.requireNonNullElse(masked.value(node.get()), "");
    if (Utf8.encodedLength(Json.write(value)) > ReadGitFile.MOST_BYTES) {
      throw source.invalid(tooLarge);
    }
    return text(input, head, value instanceof String shown ? shown : node.get().scalar(), value);
  }

  /** It compares only the lines that are shown, so that a search says nothing about hidden ones. */
  private static void reportAlteredLines(String real, String shown) {
    List<String> altered = new ArrayList<>(List.of(shown.split("(?<=\n)", -1)));
    altered.removeAll(new HashSet<>(List.of(real.split("(?<=\n)", -1))));
    altered.remove("");
    if (!altered.isEmpty()) {
      boolean masked = altered.stream().anyMatch(line -> line.contains(Masks.MARK));
      AlterationLog.field(masked ? Alteration.Kind.MASKED : Alteration.Kind.RE_ENCODED, "text");
    }
  }

  private static long length(SourceNode node) {
    return node.scalar().length()
        + node.children().stream()
            .mapToLong(child -> child.key().length() + length(child.node()))
            .sum();
  }

  /** It filters after masking, so that a search says nothing about what is hidden. */
  private static Output text(Input input, RevCommit head, String masked, Object value) {
    String kept =
        Stream.of(masked.split("(?<=\n)", -1))
            .filter(line -> line.contains(input.containing()))
            .collect(Collectors.joining());
    CharBuffer fitting = CharBuffer.wrap(kept);
    boolean cut =
        UTF_8
            .newEncoder()
            .encode(fitting, ByteBuffer.allocate(ReadGitFile.MOST_BYTES), true)
            .isOverflow();
    if (cut) {
      AlterationLog.field(Alteration.Kind.SHORTENED, "text");
    }
    return new Output(
        head.name(), true, kept.substring(0, fitting.position()), value, List.of(), cut);
  }

  private static Output folder(Input input, RevCommit head, List<String> all) {
    List<String> files =
        all.stream()
            .filter(
                file -> file.startsWith(input.file() + "/") && file.contains(input.containing()))
            .toList();
    List<String> shown =
        files.stream()
            .map(file -> OutsideText.line(file, 400))
            .collect(AlterationLog.atMost(ReadGitFile.MOST_FILES));
    return new Output(head.name(), true, "", "", shown, shown.size() < files.size());
  }

  private static Output notFound(Input input, RevCommit head, Text why) {
    if (!input.allowNotFound()) {
      throw new RunbookException(RunbookError.TARGET_NOT_FOUND, Text.join(": ", input.file(), why));
    }
    return new Output(head.name(), false, "", "", List.of(), false);
  }
}

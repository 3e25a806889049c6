package dev.tasuki.runbook.script;

import dev.tasuki.catalogue.script.ScriptFolder;
import dev.tasuki.runbook.parse.FileKind;
import dev.tasuki.runbook.parse.YamlFile;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.PackedFolder;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Loads the {@code folder} at the top of a runbook, and puts the fields of a {@link ScriptFolder}
 * in its place. The linker gives those to the scripts, once the blocks are copied in.
 */
public final class NamedFolder {
  private static final Pattern REPOSITORY = Pattern.compile("\\w[\\w.-]{0,62}");
  private static final Pattern REVISION = Pattern.compile("[^\\s\\p{C}$~^:?*\\[\\\\]{1,200}");

  /** The worker reads the value from the signed start, so there is no other expression. */
  private static final Pattern PARAMETER = Pattern.compile("\\$\\{ *params\\.(\\w{1,100}) *}");

  private final YamlFile file;
  private final Problems problems = new Problems();

  private NamedFolder(YamlFile file) {
    this.file = file;
  }

  /** The path of the folder beside this file that it carries, without reading that folder. */
  public static Optional<String> besideOf(SourceText source) {
    if (!source.content().contains(ScriptFolder.KEY)) {
      return Optional.empty();
    }
    YamlFile file = YamlFile.read(source);
    return file.is(FileKind.RUNBOOK) && written(file).orElse(null) instanceof Scalar path
        ? pathOf(path)
        : Optional.empty();
  }

  /** The file with its folder loaded. After an error it has none. */
  static YamlFile loaded(YamlFile file) {
    return written(file).map(new NamedFolder(file)::replaced).orElse(file);
  }

  private static Optional<YamlNode> written(YamlFile file) {
    return file.defines()
        .flatMap(_ -> file.mapping())
        .flatMap(root -> root.entry(ScriptFolder.KEY))
        .map(Entry::value);
  }

  private YamlFile replaced(YamlNode value) {
    Mapping root = file.mapping().orElseThrow();
    Scalar key = root.entry(ScriptFolder.KEY).orElseThrow().key();
    List<Entry> entries = new ArrayList<>(root.entries());
    entries.removeIf(it -> it.name().equals(ScriptFolder.KEY));
    problems.addAll(file.problems());
    if (file.is(FileKind.RUNBOOK)) {
      fields(value).ifPresent(fields -> entries.add(new Entry(key, mapping(key, fields))));
    } else {
      problems.error(RunbookError.KEY_MISPLACED, key.place(), Text.of("carried.misplaced"));
    }
    return new YamlFile(
        file.source(), Optional.of(new Mapping(root.place(), entries)), problems.sorted());
  }

  private Optional<Map<String, Object>> fields(YamlNode value) {
    if (value instanceof Scalar path) {
      return beside(path);
    }
    return MappingReader.of(value, Text.of("subject.quoted", ScriptFolder.KEY), problems)
        .flatMap(this::ofCommit);
  }

  private Optional<Map<String, Object>> ofCommit(MappingReader reader) {
    Optional<String> repository =
        reader
            .requireScalar("repository")
            .flatMap(it -> valid(it, REPOSITORY, Text.of("carried.repository")));
    Optional<Map.Entry<String, String>> commit =
        reader.requireScalar("commit").flatMap(this::commit);
    Optional<String> path = reader.scalar("path").map(this::inRepository).orElse(Optional.of("."));
    reader.done();
    if (repository.isEmpty() || commit.isEmpty() || path.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Map.ofEntries(
            Map.entry("repository", repository.get()),
            commit.get(),
            Map.entry("path", path.get())));
  }

  private Optional<Map.Entry<String, String>> commit(Scalar written) {
    Matcher parameter = PARAMETER.matcher(written.text());
    return parameter.matches()
        ? Optional.of(Map.entry("parameter", parameter.group(1)))
        : valid(written, REVISION, Text.of("carried.commit")).map(it -> Map.entry("commit", it));
  }

  private Optional<String> inRepository(Scalar written) {
    Optional<String> path = written.text().equals(".") ? Optional.of(".") : pathOf(written);
    if (path.isEmpty()) {
      problems.error(
          RunbookError.INPUT_INVALID, written.place(), Text.of("carried.path.in-commit"));
    }
    return path;
  }

  private Optional<String> valid(Scalar written, Pattern pattern, Text otherwise) {
    if (!pattern.matcher(written.text()).matches()) {
      problems.error(RunbookError.INPUT_INVALID, written.place(), otherwise);
      return Optional.empty();
    }
    return Optional.of(written.text());
  }

  private Optional<Map<String, Object>> beside(Scalar written) {
    Optional<String> path = pathOf(written);
    if (path.isEmpty()) {
      problems.error(RunbookError.INPUT_INVALID, written.place(), Text.of("carried.path"));
      return Optional.empty();
    }
    Problems unread = new Problems();
    Optional<String> text = file.source().beside().read(PackedFolder.pathOf(path.get()), unread);
    for (Problem problem : unread.sorted()) {
      problems.error(
          problem.code(),
          written.place(),
          Text.of("carried.unreadable", path.get(), problem.text()));
    }
    return text.map(PackedFolder::new)
        .map(it ->
            Map.of("path", path.get(), "files", (long) it.items().size(), "digest", it.digest()));
  }

  private static Optional<String> pathOf(Scalar written) {
    return LiteralInputs.pathBelow(written.text().replaceFirst("/$", ""))
        .filter(path -> path.length() <= ScriptFolder.LONGEST_PATH);
  }

  private static Mapping mapping(Scalar at, Map<String, Object> fields) {
    List<Entry> entries = new ArrayList<>();
    new TreeMap<>(fields)
        .forEach((name, value) ->
            entries.add(
                new Entry(at.rewritten(name, name), at.rewritten(value.toString(), value))));
    return new Mapping(at.place(), entries);
  }
}

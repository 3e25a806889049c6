package dev.tasuki.runbook.parse;

import dev.tasuki.runbook.definition.PhaseName;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.problem.Severity;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Writes a skeleton's steps and translations into each runbook that {@code extends} it. That
 * happens before the files are parsed, so checks, step ids and digests are as if the runbook had
 * the steps itself.
 */
public final class Skeletons {
  static final String EXTENDS = "extends";
  static final String FILL = "fill";

  private final List<YamlFile> files;
  private final Map<String, Skeleton> byId = new HashMap<>();

  /** The translations of the skeletons. They reach the parser only inside those of runbooks. */
  private final List<YamlFile> texts;

  private Skeletons(List<YamlFile> layer) {
    files = new ArrayList<>(layer);
    files.replaceAll(file -> file.is(FileKind.SKELETON) ? register(file) : file);
    texts =
        files.stream()
            .filter(file -> file.translates().filter(byId::containsKey).isPresent())
            .toList();
  }

  /**
   * Expands all files. A runbook prefers a skeleton of its own layer, so none changes a shipped
   * runbook.
   */
  public static List<List<YamlFile>> expanded(List<List<YamlFile>> layers) {
    List<Skeletons> all = layers.stream().map(Skeletons::new).toList();
    return all.stream().map(layer -> layer.expand(all)).toList();
  }

  private boolean defines(Optional<String> id) {
    return id.isPresent() && files.stream().anyMatch(file -> file.defines().equals(id));
  }

  private YamlFile register(YamlFile file) {
    String id = file.head().orElse("");
    boolean taken = byId.containsKey(id) || defines(file.head());
    Skeleton skeleton = Skeleton.read(file, taken);
    byId.put(id, skeleton);
    return new YamlFile(file.source(), file.root(), skeleton.problems());
  }

  private List<YamlFile> expand(List<Skeletons> all) {
    for (int i = 0; i < files.size(); i++) {
      YamlFile file = files.get(i);
      if (texts.contains(file)) {
        Problems problems = new Problems();
        var _ = FileParser.parse(file, problems);
        files.set(i, new YamlFile(file.source(), Optional.empty(), problems.sorted()));
      } else if (file.is(FileKind.RUNBOOK)) {
        files.set(i, runbook(file, all));
      }
    }
    return files;
  }

  private YamlFile runbook(YamlFile file, List<Skeletons> all) {
    Problems problems = new Problems();
    Mapping root = file.mapping().orElseThrow();
    MappingReader top = MappingReader.of(root, Text.of("subject.runbook"), problems).orElseThrow();
    if (root.entry(EXTENDS).isEmpty() && root.entry(FILL).isEmpty()) {
      return file;
    }
    Stream.of(PhaseName.values())
        .flatMap(phase -> root.entry(phase.word()).stream())
        .forEach(body ->
            problems.error(
                RunbookError.KEY_MISPLACED,
                body.key().place(),
                Text.of("skeleton.own-body", body.name())));
    List<Entry> entries = new ArrayList<>(root.entries());
    entries.removeIf(entry -> entry.name().equals(FILL));
    top.requireScalar(EXTENDS)
        .flatMap(name -> body(file, name, top, all))
        .filter(_ -> !problems.hasErrors())
        .ifPresent(entries::add);
    problems.addAll(file.problems());
    return new YamlFile(
        file.source(), Optional.of(new Mapping(root.place(), entries)), problems.sorted());
  }

  private Optional<Entry> body(YamlFile file, Scalar name, MappingReader top, List<Skeletons> all) {
    Skeletons home =
        Stream.concat(Stream.of(this), all.stream())
            .filter(layer -> layer.byId.containsKey(name.text()))
            .findFirst()
            .orElse(this);
    Skeleton skeleton = home.byId.get(name.text());
    if (skeleton == null) {
      List<String> known = all.stream().flatMap(layer -> layer.byId.keySet().stream()).toList();
      top.problems()
          .error(
              RunbookError.FILE_UNKNOWN,
              name.place(),
              Text.of("skeleton.unknown", name.text()),
              NearestName.hint(name.text(), known, Text.of("known.ids"))
                  .orElse(Text.of("skeleton.unknown.hint")));
      return Optional.empty();
    }
    if (skeleton.problems().stream().anyMatch(problem -> problem.severity() == Severity.ERROR)) {
      top.problems()
          .error(
              RunbookError.FILE_NOT_SOUND,
              name.place(),
              Text.of(
                  "link.file-has-errors",
                  FileKind.SKELETON.text(),
                  name.text(),
                  skeleton.file().source().file()));
      return Optional.empty();
    }
    FilledSkeleton filled = new FilledSkeleton(skeleton, name, !home.equals(this), top);
    // A translation may lie in any layer, and belongs to the first runbook of its id.
    boolean replaced =
        all.subList(0, all.indexOf(this)).stream().anyMatch(layer -> layer.defines(file.head()));
    for (YamlFile inherited : home.texts) {
      if (!replaced && inherited.translates().equals(skeleton.file().head())) {
        all.forEach(layer -> layer.translate(file, inherited, filled));
      }
    }
    return Optional.of(new Entry(name.rewritten("steps", "steps"), filled.steps));
  }

  private void translate(YamlFile runbook, YamlFile inherited, FilledSkeleton filled) {
    files.replaceAll(file ->
        file.is(FileKind.TEXTS)
                && file.translates().equals(runbook.defines())
                && file.head().equals(inherited.head())
            ? file.with(
                filled.translated(file.mapping().orElseThrow(), inherited.mapping().orElseThrow()))
            : file);
  }
}

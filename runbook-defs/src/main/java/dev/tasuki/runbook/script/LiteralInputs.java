package dev.tasuki.runbook.script;

import dev.tasuki.catalogue.script.ScriptCode;
import dev.tasuki.catalogue.script.ScriptFolder;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.runbook.expression.TemplateText;
import dev.tasuki.runbook.parse.FileKind;
import dev.tasuki.runbook.parse.Skeletons;
import dev.tasuki.runbook.parse.YamlFile;
import dev.tasuki.runbook.parse.shortform.ShortForms;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.FilesBeside;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Listing;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Loads the inputs that are code in another language. It reads the files that steps name, and
 * escapes each text into a template without expressions. That happens before anything is parsed or
 * filled in, so no later stage can put a value into such a text, or needs to know about it.
 */
public final class LiteralInputs {
  private static final Set<String> LITERAL = Set.of("script", "probe", "interpreter");

  /** The keys that name a file, and the input that each gives. */
  public static final Map<String, String> FILE_KEYS =
      Map.of("file", "script", "probeFile", "probe");

  /** Below these keys stands data, which may look like a step. */
  private static final Set<String> DATA = Set.of("with", "parameters", "guards", "premise");

  /** No name begins with a dot, which rules out parent folders and hidden files. */
  private static final Pattern NAME = Pattern.compile("[^.\\\\\\p{Cntrl}][^\\\\\\p{Cntrl}]*");

  private LiteralInputs() {}

  /** The files with skeletons filled in, short forms expanded and literal inputs loaded. */
  public static List<List<YamlFile>> loaded(List<List<YamlFile>> layers) {
    // A skeleton's files lie beside the skeleton. But only the filled skeleton tells the action of
    // a step whose inputs come from the runbook, so files are read both before and after.
    return each(
        Skeletons.expanded(each(layers, LiteralInputs::withFiles)),
        file ->
            rewritten(
                withFiles(asTyped(NamedFolder.loaded(ShortForms.expanded(file)))),
                with -> each(strict(with), LiteralInputs::escaped)));
  }

  /** Whether this input of the action is taken as it is written. */
  public static boolean has(String action, String input) {
    return ScriptRules.applyTo(action) && LITERAL.contains(input);
  }

  private static List<List<YamlFile>> each(
      List<List<YamlFile>> layers, UnaryOperator<YamlFile> change) {
    return layers.stream().map(layer -> layer.stream().map(change).toList()).toList();
  }

  private static Mapping each(Mapping with, UnaryOperator<Entry> change) {
    return new Mapping(with.place(), with.entries().stream().map(change).toList());
  }

  /** Names the strict interpreter only where it matters, so that other digests stay. */
  private static Mapping strict(Mapping with) {
    Function<String, Optional<Scalar>> input =
        name ->
            with.entry(name)
                .map(Entry::value)
                .filter(Scalar.class::isInstance)
                .map(Scalar.class::cast);
    Optional<Scalar> script = input.apply("script");
    if (script.isEmpty()
        || !new ScriptCode(
                script.get().text(),
                input.apply("interpreter").map(Scalar::text),
                input.apply("probe").map(Scalar::text),
                List.of(),
                List.of())
            .needsStrictness()) {
      return with;
    }
    List<Entry> inputs = new ArrayList<>(with.entries());
    inputs.removeIf(
        it -> it.name().equals("interpreter") && it.value() instanceof YamlNode.Nothing);
    inputs.add(
        new Entry(
            replaced(script.get(), "interpreter"), replaced(script.get(), ScriptCode.STRICT)));
    return new Mapping(with.place(), inputs);
  }

  private static Entry escaped(Entry input) {
    if (LITERAL.contains(input.name()) && input.value() instanceof Scalar text) {
      return new Entry(input.key(), replaced(text, TemplateText.escape(text.text())));
    }
    return input;
  }

  /** The same file, with a problem for each script that YAML has changed. */
  private static YamlFile asTyped(YamlFile file) {
    Problems problems = new Problems();
    problems.addAll(file.problems());
    var _ =
        rewritten(
            file,
            with ->
                each(
                    with,
                    input -> {
                      if (FILE_KEYS.containsValue(input.name())
                          && input.value() instanceof Scalar script) {
                        ChangedByYaml.problem(script).ifPresent(problems::add);
                      }
                      return input;
                    }));
    return new YamlFile(file.source(), file.root(), problems.sorted());
  }

  private static YamlFile withFiles(YamlFile file) {
    Problems problems = new Problems();
    problems.addAll(file.problems());
    YamlFile read =
        rewritten(file, with -> each(with, input -> fromFile(file, with, input, problems)));
    return new YamlFile(file.source(), read.root(), problems.sorted());
  }

  private static Entry fromFile(YamlFile file, Mapping with, Entry key, Problems problems) {
    if (key.name().equals(ScriptFolder.KEY) && !(key.value() instanceof YamlNode.Nothing)) {
      problems.error(RunbookError.KEY_MISPLACED, key.key().place(), Text.of("carried.misplaced"));
      return new Entry(key.key(), new YamlNode.Nothing(key.value().place()));
    }
    String input = FILE_KEYS.get(key.name());
    if (input == null) {
      return key;
    }
    Optional<String> text = Optional.empty();
    if (with.entry(input).isPresent()) {
      problems.error(
          RunbookError.KEY_MISPLACED,
          key.key().place(),
          Text.of("script-step.file.both", input, key.name()));
    } else if (key.value() instanceof Scalar path) {
      text = read(file.source().beside(), path, problems);
    } else {
      problems.error(
          RunbookError.VALUE_WRONG_KIND, key.key().place(), Text.of("script-step.file.path"));
    }
    // After an error the runbook is not loaded. Any text will do to prevent follow-up errors.
    return new Entry(replaced(key.key(), input), replaced(key.key(), text.orElse(key.name())));
  }

  private static Optional<String> read(FilesBeside files, Scalar written, Problems problems) {
    String path = pathBelow(written.text()).orElse("");
    if (path.isEmpty()) {
      problems.error(RunbookError.INPUT_INVALID, written.place(), Text.of("script-step.file.path"));
      return Optional.empty();
    }
    if (path.matches("(?is).*\\.ya?ml")) {
      problems.error(
          RunbookError.INPUT_INVALID, written.place(), Text.of("script-step.file.yaml", path));
      return Optional.empty();
    }
    Problems unread = new Problems();
    Optional<String> text = files.read(path, unread);
    for (Problem problem : unread.sorted()) {
      problems.error(
          problem.code(),
          written.place(),
          Text.of("script-step.file.unreadable", path, problem.text()).then(problem.hintText()));
    }
    return text.map(LineEnds::ofFile);
  }

  /** The path without a leading "./"; empty unless it is fixed, and leads below the folder. */
  static Optional<String> pathBelow(String written) {
    String path = written.replaceFirst("^\\./", "");
    return path.contains("${") || !Stream.of(path.split("/", -1)).allMatch(NAME.asMatchPredicate())
        ? Optional.empty()
        : Optional.of(path);
  }

  private static Scalar replaced(Scalar scalar, String text) {
    return scalar.rewritten(text, text);
  }

  /** The file with a change to the inputs of each of its scripts. */
  public static YamlFile rewritten(YamlFile file, UnaryOperator<Mapping> change) {
    boolean hasSteps = file.defines().isPresent() || file.is(FileKind.SKELETON);
    return hasSteps ? file.with(inStep(file.mapping().orElseThrow(), change)) : file;
  }

  private static Mapping inStep(Mapping step, UnaryOperator<Mapping> change) {
    boolean isScript =
        (step.entry("action").map(Entry::value).orElse(null) instanceof Scalar action
                && ScriptRules.applyTo(action.text()))
            || step.entries().stream().map(Entry::name).anyMatch(ScriptRules::applyTo);
    List<Entry> entries = new ArrayList<>();
    for (Entry entry : step.entries()) {
      YamlNode value = entry.value();
      boolean isInputs = entry.name().equals("with") || ScriptRules.applyTo(entry.name());
      if (isScript && isInputs && value instanceof Mapping with) {
        value = change.apply(with);
      } else if (!DATA.contains(entry.name()) && !ShortForms.isAction(entry.name())) {
        value = below(value, change);
      }
      entries.add(new Entry(entry.key(), value));
    }
    return new Mapping(step.place(), entries);
  }

  private static YamlNode below(YamlNode node, UnaryOperator<Mapping> change) {
    return switch (node) {
      case Mapping map -> inStep(map, change);
      case Listing list ->
          new Listing(
              list.place(), list.items().stream().map(item -> below(item, change)).toList());
      case Scalar _, YamlNode.Nothing _ -> node;
    };
  }
}

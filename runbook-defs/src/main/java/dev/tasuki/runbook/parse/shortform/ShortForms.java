package dev.tasuki.runbook.parse.shortform;

import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.runbook.parse.DefaultRegion;
import dev.tasuki.runbook.parse.YamlFile;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Listing;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Rewrites the short forms of a file into the long ones, so checks, approvals and digests are as if
 * the author had written those. A file without short forms stays as it is.
 */
public final class ShortForms {

  public static final String SUCCEEDS_WITHIN = "succeeds-within";

  private static final Pattern ACTION = Pattern.compile("[\\w-]+(\\.[\\w-]+)+");
  private static final Pattern HYPHEN = Pattern.compile("-(.)");

  private final Problems problems = new Problems();

  /** The actions met so far, in the order of the file. */
  private final List<String> actions = new ArrayList<>();

  private ShortForms() {}

  /**
   * What a step inherits.
   *
   * @param declared the defaults around it. An undo that is written in full takes only these: it
   *     has never had the inputs of its change.
   * @param all in an undo, also the inputs of its change
   */
  private record Inherited(ScriptDefaults declared, ScriptDefaults all) {

    Inherited overriddenBy(List<Entry> nearer) {
      return new Inherited(declared.overriddenBy(nearer), all.overriddenBy(nearer));
    }
  }

  public static YamlFile expanded(YamlFile file) {
    if (file.defines().isEmpty()) {
      return file;
    }
    ShortForms forms = new ShortForms();
    forms.problems.addAll(file.problems());
    Mapping root = file.mapping().orElseThrow();
    ShortStep top = new ShortStep(root, forms.problems);
    nameOnlyStep(root).ifPresent(top::put);
    Mapping expanded = forms.inherit(top, new Inherited(ScriptDefaults.NONE, ScriptDefaults.NONE));
    return new YamlFile(file.source(), Optional.of(expanded), forms.problems.sorted());
  }

  /** Of the keys of a step, only the name of an action has a dot. */
  public static boolean isAction(String key) {
    return key.contains(".") && ACTION.matcher(key).matches();
  }

  /** The parser never meets these keys, but should propose one for a misspelling of it. */
  public static void offerNearest(MappingReader reader) {
    List<String> keys =
        Stream.concat(ScriptDefaults.KEYS.stream(), Stream.of(SUCCEEDS_WITHIN, RunScript.PREVIEW))
            .toList();
    for (Entry unknown : reader.unread()) {
      if (!keys.contains(unknown.name())) {
        NearestName.of(unknown.name(), keys).ifPresent(reader::skip);
      }
    }
  }

  /** A gate needs an id. If its step is the whole runbook, that is the runbook's. */
  private static Optional<Entry> nameOnlyStep(Mapping root) {
    Optional<Entry> steps = root.entry("steps");
    if (root.entry("runbook").map(Entry::value).orElse(null) instanceof Scalar id
        && steps.map(Entry::value).orElse(null) instanceof Listing list
        && list.items().size() == 1
        && list.items().getFirst() instanceof Mapping step
        && step.entry("gate").isPresent()
        && step.entry("id").isEmpty()) {
      String name =
          HYPHEN.matcher(id.text()).replaceAll(at -> at.group(1).toUpperCase(Locale.ROOT));
      List<Entry> entries = new ArrayList<>(step.entries());
      entries.add(ShortStep.entry(id, "id", ShortStep.text(id, name)));
      Listing named = new Listing(list.place(), List.of(new Mapping(step.place(), entries)));
      return steps.map(it -> new Entry(it.key(), named));
    }
    return Optional.empty();
  }

  /** The step, and before it its preview if it has one. */
  private Stream<YamlNode> expand(YamlNode node, Inherited around) {
    if (!(node instanceof Mapping written)) {
      return Stream.of(node);
    }
    ShortStep step = new ShortStep(written, problems);
    step.expandAction();
    step.expandUndo();
    step.expandRepeat();
    Optional<Mapping> preview = ShortPreview.splitFrom(step, problems);
    Mapping expanded = inherit(step, around);
    ScriptDefaults defaults = ShortPreview.defaultsOf(step);
    return Stream.concat(
        preview.stream().flatMap(it -> expand(it, new Inherited(defaults, defaults))),
        Stream.of(expanded));
  }

  /** Moves the defaults of a file or step into the scripts at and below it. */
  private Mapping inherit(ShortStep step, Inherited around) {
    List<Entry> own = ScriptDefaults.KEYS.stream().flatMap(key -> step.take(key).stream()).toList();
    Inherited inside = around.overriddenBy(own);
    int first = actions.size();
    actions.add(step.action());

    Inherited inUndo = fillInputs(step, inside);
    for (Entry entry : step.mapping().entries()) {
      if (DefaultRegion.STEPS.contains(entry.name()) && entry.value() instanceof Listing list) {
        Inherited theirs = entry.name().equals("undo") ? inUndo : inside;
        List<YamlNode> steps = list.items().stream().flatMap(item -> expand(item, theirs)).toList();
        step.put(new Entry(entry.key(), new Listing(list.place(), steps)));
      }
    }
    own.forEach(entry -> checkTaken(entry, actions.subList(first, actions.size())));
    return step.mapping();
  }

  /** Returns what the step's undo inherits. */
  private static Inherited fillInputs(ShortStep step, Inherited inherited) {
    List<String> taken = ScriptDefaults.takenBy(step.action());
    if (taken.isEmpty()) {
      return inherited;
    }
    ScriptDefaults defaults = step.isWrittenInFull() ? inherited.declared() : inherited.all();
    ScriptDefaults filled = defaults.overriddenBy(step.inputs());
    if (!defaults.isEmpty()) {
      Stream<Entry> others = step.inputs().stream().filter(it -> !taken.contains(it.name()));
      step.setInputs(Stream.concat(others, filled.of(step.action()).stream()).toList());
    }
    return ScriptRules.applyTo(step.action())
        ? new Inherited(inherited.declared(), filled)
        : inherited;
  }

  /** Its author may believe that a block, or an action of Kubernetes, takes the default. */
  private void checkTaken(Entry given, List<String> below) {
    if (below.stream().noneMatch(it -> ScriptDefaults.takenBy(it).contains(given.name()))) {
      problems.error(
          RunbookError.KEY_MISPLACED,
          given.key().place(),
          Text.of("short.default.unused", given.name()),
          Text.of("short.default.unused.hint"));
    }
  }
}

package dev.tasuki.runbook.parse.shortform;

import dev.tasuki.catalogue.script.ReadScript;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.runbook.parse.StepKind;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Listing;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Nothing;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * One step while it is rewritten. What the author wrote keeps its position, and a new node takes
 * that of the key that it comes from.
 */
final class ShortStep {

  /** Whoever writes "none" or a sentence as an undo means {@code { none: WHY }}. */
  private static final Pattern NO_COMMAND =
      Pattern.compile(
          "(?i:(none|no|nothing|n/a)([\\s:,.].*)?)|\\p{Lu}\\p{Ll}+( .*|\\.)|\\p{Lo}.*",
          Pattern.DOTALL);

  private final Mapping written;
  private final Problems problems;
  private final List<Entry> entries;

  ShortStep(Mapping written, Problems problems) {
    this.written = written;
    this.problems = problems;
    this.entries = new ArrayList<>(written.entries());
  }

  Mapping mapping() {
    return new Mapping(written.place(), entries);
  }

  String action() {
    return value("action") instanceof Scalar action ? action.text() : "";
  }

  List<Entry> inputs() {
    return value("with") instanceof Mapping with ? with.entries() : List.of();
  }

  /** Whether it has {@code action}, and its runner under {@code with}. */
  boolean isWrittenInFull() {
    return written.entry("action").isPresent() && hasInput("runner");
  }

  Optional<Entry> take(String key) {
    Optional<Entry> entry = mapping().entry(key);
    entry.ifPresent(entries::remove);
    return entry;
  }

  /** Replaces the inputs. A {@code with} of the wrong kind is left to the parser. */
  void setInputs(List<Entry> inputs) {
    Scalar at = mapping().entry("with").or(() -> mapping().entry("action")).orElseThrow().key();
    switch (value("with")) {
      case Mapping with -> put(entry(at, "with", new Mapping(with.place(), inputs)));
      case Nothing _ -> put(entry(at, "with", new Mapping(at.place(), inputs)));
      case Scalar _, Listing _ -> {}
    }
  }

  void put(Entry entry) {
    if (mapping().entry(entry.name()).isEmpty()) {
      entries.add(entry);
    }
    entries.replaceAll(old -> old.name().equals(entry.name()) ? entry : old);
  }

  /** Rewrites {@code ACTION: INPUTS}, where the inputs of a script may be just its text. */
  void expandAction() {
    for (Entry call :
        written.entries().stream().filter(it -> ShortForms.isAction(it.name())).toList()) {
      entries.remove(call);
      List<Entry> kinds = StepKind.found(entries);
      if (!kinds.isEmpty()) {
        String other = action().isEmpty() ? kinds.getFirst().name() : action();
        problems.error(
            RunbookError.STEP_KIND,
            call.key().place(),
            Text.of("step.two-kinds", other, call.name()),
            Text.of("step.two-kinds.hint"));
        continue;
      }
      put(entry(call.key(), "action", call.key()));
      switch (call.value()) {
        case Mapping inputs -> inputs.entries().forEach(this::addInput);
        case Scalar script when ScriptRules.applyTo(call.name()) ->
            addInput(entry(call.key(), "script", script));
        case Nothing _ -> {}
        case Scalar _, Listing _ ->
            problems.add(
                MappingReader.wrongKind(
                    Text.of("subject.quoted", call.name()),
                    call.value(),
                    Text.of(
                        ScriptRules.applyTo(call.name()) ? "yaml.kind.text" : "expected.names")));
      }
    }
  }

  /** Rewrites the undo of a script that is itself the text of a script. */
  void expandUndo() {
    if (ScriptRules.applyTo(action())
        && value("undo") instanceof Scalar script
        && script.value() instanceof String text
        && !NO_COMMAND.matcher(text).matches()) {
      Scalar key = written.entry("undo").orElseThrow().key();
      Mapping step = new Mapping(key.place(), List.of(entry(key, RunScript.NAME, script)));
      put(new Entry(key, new Listing(script.place(), List.of(step))));
    }
  }

  /** Rewrites {@code succeeds-within}: no exit code fails the step, and 0 ends the wait. */
  void expandRepeat() {
    Optional<Entry> limit = take(ShortForms.SUCCEEDS_WITHIN);
    if (limit.isEmpty()) {
      return;
    }
    Scalar key = limit.get().key();
    if (!action().equals(ReadScript.NAME)
        || Stream.of("until", "within").anyMatch(it -> written.entry(it).isPresent())) {
      problems.error(RunbookError.KEY_MISPLACED, key.place(), Text.of("short.repeat.misplaced"));
      return;
    }
    if (!hasInput("exitCodes")) {
      List<YamlNode> codes =
          LongStream.rangeClosed(0, 255)
              .<YamlNode>mapToObj(code -> key.rewritten(Long.toString(code), code))
              .toList();
      addInput(entry(key, "exitCodes", new Listing(key.place(), codes)));
    }
    put(entry(key, "until", text(key, "result.exitCode == 0")));
    put(entry(key, "within", limit.get().value()));
  }

  void addInput(Entry input) {
    if (hasInput(input.name())) {
      problems.error(
          RunbookError.KEY_REPEATED,
          input.key().place(),
          Text.of("short.input.twice", input.name()));
    } else {
      setInputs(Stream.concat(inputs().stream(), Stream.of(input)).toList());
    }
  }

  private boolean hasInput(String name) {
    return inputs().stream().anyMatch(input -> input.name().equals(name));
  }

  YamlNode value(String key) {
    return mapping().entry(key).map(Entry::value).orElseGet(() -> new Nothing(written.place()));
  }

  static Entry entry(Scalar at, String key, YamlNode value) {
    return new Entry(text(at, key), value);
  }

  static Scalar text(Scalar at, String text) {
    return at.text().equals(text) ? at : at.rewritten(text, text);
  }
}

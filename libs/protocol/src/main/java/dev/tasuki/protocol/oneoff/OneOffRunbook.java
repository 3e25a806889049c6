package dev.tasuki.protocol.oneoff;

import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.configuration.policy.OneOffRule;
import dev.tasuki.runbook.check.FilesChecker;
import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.Gate;
import dev.tasuki.runbook.definition.OnDenied;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.Phase;
import dev.tasuki.runbook.definition.PhaseName;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.expression.TemplateText;
import dev.tasuki.runbook.parse.YamlFile;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.script.LiteralInputs;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Severity;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Listing;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Makes the definition of a one-off run from steps in the runbook language. */
public final class OneOffRunbook {
  private static final int SHOWN_PROBLEMS = 3;

  private final PinnedRunbook checked;
  private final OneOffRule rule;
  private final Target target;
  private final Locale language;

  private OneOffRunbook(PinnedRunbook checked, OneOffRule rule, Target target, Locale language) {
    this.checked = checked;
    this.rule = rule;
    this.target = target;
    this.language = language;
  }

  /**
   * Checks the steps as {@code tasuki check} does, and then against the policy.
   *
   * @param steps a list in YAML or JSON, alone or under the key {@code steps}
   * @param language of the texts that the run gets
   * @throws RunbookException {@code NOT_ALLOWED}, or the first error that the checker has found
   */
  public static OneOffRunbook of(
      OneOffBounds bounds, Proposer proposer, Target target, String steps, Locale language) {
    SourceText source = new SourceText("steps", steps);
    return bounds.underSomeRule(
        proposer,
        target.name(),
        rule -> {
          YamlFile file = framed(source, target, OneOffBounds.gateName(rule, proposer));
          FilesChecker.Checked result =
              FilesChecker.check(
                  LiteralInputs.rewritten(
                      LiteralInputs.loaded(List.of(List.of(file))).getFirst().getFirst(),
                      with -> completed(with, rule, language)),
                  bounds.catalogue());
          // The checker's advice on a construct that is not allowed would lead the author astray.
          result.asked().forEach(parsed -> OneOffShape.checkKeys(parsed.definition()));
          if (result.runbooks().isEmpty()) {
            throw unsound(result.problems());
          }
          OneOffRunbook made =
              new OneOffRunbook(
                  result.runbooks().firstEntry().getValue().pin(), rule, target, language);
          bounds.check(rule, proposer, made.pin(List.of()));
          return made;
        });
  }

  /** The steps keep their places, so that a problem names the line that the author wrote. */
  private static YamlFile framed(SourceText source, Target target, String gate) {
    YamlFile written = YamlFile.read(source);
    if (!written.problems().isEmpty() && written.root().isEmpty()) {
      throw unsound(written.problems());
    }
    Optional<YamlNode> list =
        written
            .mapping()
            .filter(it -> it.entries().size() == 1)
            .flatMap(it -> it.entry("steps"))
            .map(YamlNode.Entry::value)
            .or(written::root);
    if (!(list.orElse(null) instanceof Listing steps) || steps.items().isEmpty()) {
      throw new RunbookException(RunbookError.USAGE_WRONG, Text.of("one-off.no-list"));
    }
    // The checker gets an ordinary runbook. Its id, its lock and its gate are replaced afterwards.
    String head =
        """
        runbook: one-off
        target: %s
        steps:
          - id: %s
            gate: Run this?
            verify: { none: The responder follows the run. }
        """
            .formatted(target.kind(), gate);
    Mapping frame = YamlFile.read(new SourceText(source.file(), head)).mapping().orElseThrow();
    Listing body = (Listing) frame.entry("steps").orElseThrow().value();
    Mapping group = with((Mapping) body.items().getFirst(), "steps", steps);
    Mapping whole = with(frame, "steps", new Listing(body.place(), List.of(group)));
    return new YamlFile(source, Optional.of(whole), written.problems());
  }

  /** Gives a script the rule's identity, and the notice that its called files are not bound. */
  private static Mapping completed(Mapping inputs, OneOffRule rule, Locale language) {
    Mapping completed = without(inputs, RunScript.UNBOUND);
    Map<String, Object> values = Json.tree(YamlNode.toJson(completed));
    Optional<String> identity =
        Optional.ofNullable(rule.runners().get(String.valueOf(values.get("runner"))))
            .flatMap(OneOffRule.Scripts::identity);
    if (identity.isPresent() && !values.containsKey("identity")) {
      completed = with(completed, "identity", scalar(inputs, identity.get()));
    }
    return OneOffShape.lacksNotice(RunScript.NAME, values)
        ? with(
            completed, RunScript.UNBOUND, scalar(inputs, Text.of("one-off.unbound").in(language)))
        : completed;
  }

  private static Mapping with(Mapping mapping, String key, YamlNode value) {
    List<YamlNode.Entry> entries = new ArrayList<>(without(mapping, key).entries());
    entries.add(new YamlNode.Entry(scalar(mapping, key), value));
    return new Mapping(mapping.place(), entries);
  }

  private static Mapping without(Mapping mapping, String key) {
    return new Mapping(
        mapping.place(), mapping.entries().stream().filter(it -> !it.name().equals(key)).toList());
  }

  private static Scalar scalar(Mapping in, String text) {
    return in.entries().getFirst().key().rewritten(text, text);
  }

  private static RunbookException unsound(List<Problem> problems) {
    List<Problem> errors = problems.stream().filter(it -> it.severity() == Severity.ERROR).toList();
    List<Text> lines =
        errors.stream()
            .limit(SHOWN_PROBLEMS)
            .map(it -> Text.of("one-off.problem", it.place().line(), it.text().then(it.hintText())))
            .toList();
    return new RunbookException(RunbookError.PARAMETER_INVALID, Text.sentences(lines));
  }

  /** The groups of which a member must approve. */
  public List<String> approvers() {
    return rule.approvers();
  }

  /**
   * The definition as it runs. It has no lock, so it does not queue behind a held run.
   *
   * @param open the other runs on the target, which the approval request names
   */
  public PinnedRunbook pin(List<String> open) {
    Text ask = Text.of("one-off.ask", target.name());
    if (!open.isEmpty()) {
      ask =
          Text.join(
              "\n", ask, Text.of("one-off.ask.open"), String.join("\n", ShortList.of(open, 8)));
    }
    Gate gate =
        new Gate(
            new Template(TemplateText.escape(ask.in(language))),
            rule.approvers(),
            Optional.empty(),
            OnDenied.UNDO);
    RunbookDefinition written = checked.definition();
    String title = Text.of("one-off.title").in(language);
    Step group = written.body().getFirst().steps().getFirst();
    Step.Head head =
        new Step.Head(
            group.name(), true, Optional.of(new Template(title)), Optional.empty(), OnFailure.HOLD);
    return new PinnedRunbook(
        new RunbookDefinition(
            OneOff.ID,
            title,
            "",
            "",
            Optional.empty(),
            written.target(),
            written.maxDuration(),
            List.of(),
            List.of(),
            Cover.NONE,
            new TreeMap<>(),
            List.of(
                new Phase(
                    PhaseName.STEPS, List.of(group.copy(head, Cover.of(Optional.of(gate))))))),
        checked.actions());
  }
}

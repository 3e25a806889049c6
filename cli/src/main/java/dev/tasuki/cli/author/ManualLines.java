package dev.tasuki.cli.author;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.cli.author.ManualCommands.Line;
import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.FormField;
import dev.tasuki.runbook.definition.Gate;
import dev.tasuki.runbook.definition.GuardDefinition;
import dev.tasuki.runbook.definition.GuardUse;
import dev.tasuki.runbook.definition.ItemCount;
import dev.tasuki.runbook.definition.Phase;
import dev.tasuki.runbook.definition.PhaseName;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.definition.Undo;
import dev.tasuki.runbook.definition.Until;
import dev.tasuki.runbook.expression.Bindings;
import dev.tasuki.runbook.outline.ConnectionTests;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.plan.PlannedStep;
import dev.tasuki.runbook.plan.PlannedSteps;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A runbook as the lines that a person types with nothing running: commands, and what is to be
 * asked, checked, chosen and waited for as comments.
 */
final class ManualLines {

  private final Catalogue catalogue;
  private final PinnedRunbook runbook;
  private final Locale language;
  private final Function<Step, Cover> covers;
  private final StringBuilder lines = new StringBuilder();
  private ManualCommands commands;

  /**
   * Whether undo steps are being printed. Their commands become comments, so that they are not run
   * with the others.
   */
  private boolean undoing;

  ManualLines(
      Catalogue catalogue,
      PinnedRunbook runbook,
      SortedMap<String, Object> parameters,
      String target,
      Locale language) {
    this.catalogue = catalogue;
    this.runbook = runbook;
    this.covers = ConnectionTests.covers(runbook.definition());
    this.language = language;
    this.commands =
        new ManualCommands(
            language,
            catalogue,
            Bindings.of(
                Map.of(
                    "params",
                    parameters,
                    "target",
                    new TreeMap<String, Object>(Map.of("name", target)))));
  }

  String text() {
    lines
        .append(
            Text.of("cli.manual.head", runbook.definition().id(), runbook.definition().title())
                .in(language))
        .append('\n');
    guards("cli.manual.premise", runbook.definition().premise());
    cover(runbook.definition().cover());
    for (Phase phase : runbook.definition().body()) {
      if (phase.name() != PhaseName.STEPS) {
        lines.append('\n');
        comment(Text.of("cli.manual.phase", phase.name().word()).in(language));
      }
      steps(phase.steps());
    }
    lastly(runbook.definition().cover());
    runbook.guards().forEach(this::guard);
    return lines.toString();
  }

  private void guard(String id, GuardDefinition guard) {
    lines.append('\n');
    comment(Text.of("cli.manual.guard.steps", id).in(language));
    ManualCommands outside = commands;
    SortedMap<String, Object> unknown = new TreeMap<>();
    guard.parameters().forEach(one -> unknown.put(one.name(), "<" + one.name() + ">"));
    commands = new ManualCommands(language, catalogue, Bindings.of(Map.of("params", unknown)));
    steps(guard.steps());
    commands = outside;
  }

  private void steps(List<Step> steps) {
    for (Step step : steps) {
      lines.append('\n');
      String title = step.head().title().map(this::shown).orElse("");
      comment(step.name() + (title.isEmpty() ? "" : ": " + title));
      step.head()
          .when()
          .ifPresent(when -> comment(Text.of("cli.manual.when", when.text()).in(language)));
      cover(covers.apply(step));
      step(step);
      lastly(step.cover());
    }
  }

  private void cover(Cover cover) {
    cover
        .target()
        .ifPresent(target -> comment(Text.of("cli.manual.target", shown(target)).in(language)));
    if (!cover.allLocks().isEmpty()) {
      comment(
          Text.of(
                  "cli.manual.lock",
                  cover.allLocks().stream().map(this::shown).collect(Collectors.joining(", ")))
              .in(language));
    }
    cover.gate().ifPresent(this::gate);
    guards("cli.manual.guard", cover.guards());
  }

  private void guards(String key, List<GuardUse> guards) {
    for (GuardUse guard : guards) {
      comment(
          Text.of(
                  key,
                  guard.guard(),
                  guard.with().entrySet().stream()
                      .map(entry -> entry.getKey() + "=" + commands.written(entry.getValue()))
                      .collect(Collectors.joining(" ")))
              .in(language));
    }
  }

  private void lastly(Cover cover) {
    if (!cover.lastly().isEmpty()) {
      lines.append('\n');
      comment(Text.of("cli.manual.finally").in(language));
      steps(cover.lastly());
    }
  }

  private void step(Step step) {
    switch (step) {
      case Step.Action action -> action(action);
      case Step.Group group -> {
        late(group);
        steps(group.steps());
      }
      case Step.Block block -> {
        comment(Text.of("cli.manual.block", block.block()).in(language));
        ManualCommands outside = commands;
        commands = new ManualCommands(language, catalogue, outside.inside(block));
        steps(block.steps());
        commands = outside;
        end(block);
      }
      case Step.Run run -> run(run);
      case Step.Loop loop -> {
        comment(Text.of("cli.manual.loop", loop.as(), loop.in().text(), loop.max()).in(language));
        comment(
            loop.atMost() > 1
                ? Text.of("cli.manual.loop.many", loop.atMost(), loop.stopAfter()).in(language)
                : Text.of("cli.manual.loop.one", loop.stopAfter()).in(language));
        if (!loop.waves().isEmpty()) {
          List<String> sizes = loop.waves().stream().map(ItemCount::text).toList();
          comment(Text.of("cli.manual.loop.waves", String.join(", ", sizes)).in(language));
        }
        loop.tolerate()
            .ifPresent(it -> comment(Text.of("cli.manual.loop.tolerate", it.text()).in(language)));
        late(loop);
        steps(loop.steps());
        end(loop);
      }
      case Step.Parallel parallel -> {
        comment(Text.of("cli.manual.parallel", parallel.branches().size()).in(language));
        late(parallel);
        steps(parallel.branches());
        end(parallel);
      }
      case Step.Choose choose -> choose(choose);
      case Step.Ask ask -> ask(ask);
      case Step.Finish finish -> {
        comment(
            Text.of(
                    "cli.manual.finish",
                    finish.outcome().word(),
                    shown(PlannedSteps.result(finish)))
                .in(language));
        finish
            .next()
            .ifPresent(next ->
                comment(Text.of("cli.manual.next", other(next, finish.with())).in(language)));
      }
      case Step.Leaf leaf -> PlannedSteps.of(runbook, leaf, this::shown).forEach(this::planned);
    }
  }

  /** The text {@code manual.KIND}, with the words that the plan has for this kind. */
  private void planned(PlannedStep line) {
    String kind = line.kind().name().toLowerCase(Locale.ROOT);
    comment(Text.of("cli.manual." + kind, line.words().toArray()).in(language));
  }

  private void late(Step.Composite group) {
    group
        .timeout()
        .ifPresent(time -> comment(Text.of("cli.manual.timeout", shown(time)).in(language)));
  }

  private void end(Step group) {
    lines.append('\n');
    comment(Text.of("cli.manual.end", group.name()).in(language));
  }

  private void run(Step.Run run) {
    String command = other(run.runbook(), run.with());
    comment(
        Text.of(run.await() ? "cli.manual.run" : "cli.manual.run.beside", command).in(language));
    run.mode().ifPresent(mode -> comment(Text.of("cli.manual.run.mode", mode.word()).in(language)));
  }

  /** The command that prints the lines of another runbook. */
  private String other(Template id, SortedMap<String, Object> with) {
    StringBuilder command =
        new StringBuilder("./tasuki describe ")
            .append(ManualCommands.quoted(shown(id)))
            .append(" --manual");
    with.forEach((name, value) ->
        command
            .append(" -p ")
            .append(
                ManualCommands.quoted(
                    name
                        + "="
                        + (value instanceof String text
                            ? shown(new Template(text))
                            : String.valueOf(value)))));
    return command.toString();
  }

  private void choose(Step.Choose choose) {
    comment(Text.of("cli.manual.choose").in(language));
    late(choose);
    for (Step.Case one : choose.cases()) {
      lines.append('\n');
      comment(
          Text.of(
                  "cli.manual.case",
                  one.when().text(),
                  one.title().map(this::shown).map(title -> " " + title).orElse(""))
              .in(language));
      steps(one.steps());
    }
    lines.append('\n');
    if (choose.otherwise().isEmpty()) {
      comment(Text.of("cli.manual.otherwise.nothing").in(language));
    } else {
      comment(Text.of("cli.manual.otherwise").in(language));
      steps(choose.otherwise());
    }
    end(choose);
  }

  private void ask(Step.Ask ask) {
    comment(
        Text.of("cli.manual.ask", String.join(", ", ask.who()), shown(ask.text())).in(language));
    ask.within()
        .ifPresent(time -> comment(Text.of("cli.manual.timeout", shown(time)).in(language)));
    for (FormField field : ask.fields()) {
      comment(
          "  "
              + field.parameter().name()
              + " ("
              + field.parameter().type().word()
              + ")"
              + field.parameter().description().map(text -> ": " + text).orElse("")
              + choices(field));
    }
    ask.checklist().forEach(item -> comment("  [ ] " + shown(item)));
  }

  private String choices(FormField field) {
    Optional<String> choices =
        field
            .choices()
            .map(this::shown)
            .or(() ->
                Optional.of(field.parameter().choices())
                    .filter(all -> !all.isEmpty())
                    .map(all ->
                        all.stream().map(String::valueOf).collect(Collectors.joining(", "))));
    return choices.map(all -> " " + Text.of("cli.manual.choices", all).in(language)).orElse("");
  }

  private void action(Step.Action step) {
    List<Line> typed = commands.of(step);
    if (typed.isEmpty()) {

      comment(
          Text.of(
                  "cli.manual.none",
                  step.action(),
                  Text.ofContract(commands.contract(step.action()).summary()).in(language))
              .in(language));
    }
    for (Line line : typed) {
      if (line.typed() && !undoing) {
        lines.append(line.text()).append('\n');
      } else {
        comment(line.text());
      }
    }

    step.evidence()
        .ifPresent(title -> comment(Text.of("cli.manual.evidence", shown(title)).in(language)));
    step.keep()
        .forEach(
            (name, value) -> comment(Text.of("cli.manual.set", name, value.text()).in(language)));
    step.until()
        .ifPresent(until ->
            comment(
                Text.of(
                            "cli.manual.until",
                            shown(until.every()),
                            until.condition().text(),
                            shown(until.within()))
                        .in(language)
                    + stable(until)));
    undo(step);
  }

  private String stable(Until until) {
    String time = shown(until.stable());
    return time.equals("0s") ? "" : "\n" + Text.of("cli.manual.stable", time).in(language);
  }

  private void undo(Step.Action step) {
    if (undoing) {
      return;
    }
    if (step.undo().isPresent()) {
      switch (step.undo().get()) {
        case Undo.None none -> comment(Text.of("cli.manual.noundo", none.why()).in(language));
        case Undo.BySteps own -> {
          comment(Text.of("cli.manual.undo.steps").in(language));
          undoing = true;
          steps(own.steps());
          undoing = false;
        }
      }
    } else {
      commands
          .inverse(step)
          .forEach(line -> comment(Text.of("cli.manual.undo", line.text()).in(language)));
    }
  }

  private void gate(Gate gate) {
    comment(Text.of("cli.manual.gate", shown(gate.ask())).in(language));
    if (!gate.approvers().isEmpty()) {
      comment(
          Text.of("cli.manual.gate.approvers", String.join(", ", gate.approvers())).in(language));
    }
    gate.limit()
        .ifPresent(
            limit -> comment(Text.of("cli.manual.gate.for", shown(limit.length())).in(language)));
    gate.expires()
        .ifPresent(
            time -> comment(Text.of("cli.manual.timeout", DurationText.write(time)).in(language)));
  }

  private String shown(Template template) {
    return commands.shown(template);
  }

  /**
   * Comments contain untrusted text, which must not be able to start a new line and become a
   * command.
   */
  private void comment(String text) {
    text.lines().forEach(line -> lines.append("# ").append(line.stripTrailing()).append('\n'));
  }
}

package dev.tasuki.cli.author;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.cli.author.ManualCommands.Line;
import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.FormField;
import dev.tasuki.runbook.definition.Gate;
import dev.tasuki.runbook.definition.GuardDefinition;
import dev.tasuki.runbook.definition.GuardUse;
import dev.tasuki.runbook.definition.Phase;
import dev.tasuki.runbook.definition.PhaseName;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.definition.Undo;
import dev.tasuki.runbook.definition.Until;
import dev.tasuki.runbook.expression.Bindings;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.plan.PlannedStep;
import dev.tasuki.runbook.plan.PlannedSteps;
import dev.tasuki.values.message.Messages;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A runbook as the lines that a person types with nothing running: commands, and what is to be
 * asked, checked, chosen and waited for as comments.
 */
final class ManualLines {

  private final Catalogue catalogue;
  private final PinnedRunbook runbook;
  private final Messages texts;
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
      Messages texts) {
    this.catalogue = catalogue;
    this.runbook = runbook;
    this.texts = texts;
    this.commands =
        new ManualCommands(
            texts.language(),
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
        .append(texts.text("manual.head", runbook.definition().id(), runbook.definition().title()))
        .append('\n');
    guards("manual.premise", runbook.definition().premise());
    cover(runbook.definition().cover());
    for (Phase phase : runbook.definition().body()) {
      if (phase.name() != PhaseName.STEPS) {
        lines.append('\n');
        comment(texts.text("manual.phase", phase.name().word()));
      }
      steps(phase.steps());
    }
    lastly(runbook.definition().cover());
    runbook.guards().forEach(this::guard);
    return lines.toString();
  }

  private void guard(String id, GuardDefinition guard) {
    lines.append('\n');
    comment(texts.text("manual.guard.steps", id));
    ManualCommands outside = commands;
    SortedMap<String, Object> unknown = new TreeMap<>();
    guard.parameters().forEach(one -> unknown.put(one.name(), "<" + one.name() + ">"));
    commands =
        new ManualCommands(texts.language(), catalogue, Bindings.of(Map.of("params", unknown)));
    steps(guard.steps());
    commands = outside;
  }

  private void steps(List<Step> steps) {
    for (Step step : steps) {
      lines.append('\n');
      String title = step.head().title().map(this::shown).orElse("");
      comment(step.name() + (title.isEmpty() ? "" : ": " + title));
      step.head().when().ifPresent(when -> comment(texts.text("manual.when", when.text())));
      cover(step.cover());
      step(step);
      lastly(step.cover());
    }
  }

  private void cover(Cover cover) {
    cover.target().ifPresent(target -> comment(texts.text("manual.target", shown(target))));
    if (!cover.allLocks().isEmpty()) {
      comment(
          texts.text(
              "manual.lock",
              cover.allLocks().stream().map(this::shown).collect(Collectors.joining(", "))));
    }
    cover.gate().ifPresent(this::gate);
    guards("manual.guard", cover.guards());
  }

  private void guards(String key, List<GuardUse> guards) {
    for (GuardUse guard : guards) {
      comment(
          texts.text(
              key,
              guard.guard(),
              guard.with().entrySet().stream()
                  .map(entry -> entry.getKey() + "=" + commands.written(entry.getValue()))
                  .collect(Collectors.joining(" "))));
    }
  }

  private void lastly(Cover cover) {
    if (!cover.lastly().isEmpty()) {
      lines.append('\n');
      comment(texts.text("manual.finally"));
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
        comment(texts.text("manual.block", block.block()));
        ManualCommands outside = commands;
        commands = new ManualCommands(texts.language(), catalogue, outside.inside(block));
        steps(block.steps());
        commands = outside;
        end(block);
      }
      case Step.Run run -> run(run);
      case Step.Loop loop -> {
        comment(texts.text("manual.loop", loop.as(), loop.in().text(), loop.max()));
        comment(
            loop.atMost() > 1
                ? texts.text("manual.loop.many", loop.atMost(), loop.stopAfter())
                : texts.text("manual.loop.one", loop.stopAfter()));
        late(loop);
        steps(loop.steps());
        end(loop);
      }
      case Step.Parallel parallel -> {
        comment(texts.text("manual.parallel", parallel.branches().size()));
        late(parallel);
        steps(parallel.branches());
        end(parallel);
      }
      case Step.Choose choose -> choose(choose);
      case Step.Ask ask -> ask(ask);
      case Step.Finish finish -> {
        comment(
            texts.text(
                "manual.finish", finish.outcome().word(), shown(PlannedSteps.result(finish))));
        finish
            .next()
            .ifPresent(next -> comment(texts.text("manual.next", other(next, finish.with()))));
      }
      case Step.Leaf leaf -> PlannedSteps.of(runbook, leaf, this::shown).forEach(this::planned);
    }
  }

  /** The text {@code manual.KIND}, with the words that the plan has for this kind. */
  private void planned(PlannedStep line) {
    String kind = line.kind().name().toLowerCase(Locale.ROOT);
    comment(texts.text("manual." + kind, line.words().toArray()));
  }

  private void late(Step.Composite group) {
    group.timeout().ifPresent(time -> comment(texts.text("manual.timeout", shown(time))));
  }

  private void end(Step group) {
    lines.append('\n');
    comment(texts.text("manual.end", group.name()));
  }

  private void run(Step.Run run) {
    String command = other(run.runbook(), run.with());
    comment(texts.text(run.await() ? "manual.run" : "manual.run.beside", command));
    run.mode().ifPresent(mode -> comment(texts.text("manual.run.mode", mode.word())));
  }

  /** The command that prints the lines of another runbook. */
  private String other(Template id, SortedMap<String, Object> with) {
    StringBuilder command =
        new StringBuilder("./tasuki describe ")
            .append(ManualCommands.quoted(shown(id)))
            .append(" --manual");
    with.forEach(
        (name, value) ->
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
    comment(texts.text("manual.choose"));
    late(choose);
    for (Step.Case one : choose.cases()) {
      lines.append('\n');
      comment(
          texts.text(
              "manual.case",
              one.when().text(),
              one.title().map(this::shown).map(title -> " " + title).orElse("")));
      steps(one.steps());
    }
    lines.append('\n');
    if (choose.otherwise().isEmpty()) {
      comment(texts.text("manual.otherwise.nothing"));
    } else {
      comment(texts.text("manual.otherwise"));
      steps(choose.otherwise());
    }
    end(choose);
  }

  private void ask(Step.Ask ask) {
    comment(texts.text("manual.ask", String.join(", ", ask.who()), shown(ask.text())));
    ask.within().ifPresent(time -> comment(texts.text("manual.timeout", shown(time))));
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
            .or(
                () ->
                    Optional.of(field.parameter().choices())
                        .filter(all -> !all.isEmpty())
                        .map(
                            all ->
                                all.stream()
                                    .map(String::valueOf)
                                    .collect(Collectors.joining(", "))));
    return choices.map(all -> " " + texts.text("manual.choices", all)).orElse("");
  }

  private void action(Step.Action step) {
    List<Line> typed = commands.of(step);
    if (typed.isEmpty()) {
      comment(
          texts.text(
              "manual.none",
              step.action(),
              Text.ofContract(commands.contract(step.action()).summary()).in(texts.language())));
    }
    for (Line line : typed) {
      if (line.typed() && !undoing) {
        lines.append(line.text()).append('\n');
      } else {
        comment(line.text());
      }
    }

    step.evidence().ifPresent(title -> comment(texts.text("manual.evidence", shown(title))));
    step.keep().forEach((name, value) -> comment(texts.text("manual.set", name, value.text())));
    step.until()
        .ifPresent(
            until ->
                comment(
                    texts.text(
                            "manual.until",
                            shown(until.every()),
                            until.condition().text(),
                            shown(until.within()))
                        + stable(until)));
    undo(step);
  }

  private String stable(Until until) {
    String time = shown(until.stable());
    return time.equals("0s") ? "" : "\n" + texts.text("manual.stable", time);
  }

  private void undo(Step.Action step) {
    if (undoing) {
      return;
    }
    if (step.undo().isPresent()) {
      switch (step.undo().get()) {
        case Undo.None none -> comment(texts.text("manual.noundo", none.why()));
        case Undo.BySteps own -> {
          comment(texts.text("manual.undo.steps"));
          undoing = true;
          steps(own.steps());
          undoing = false;
        }
      }
    } else {
      commands.inverse(step).forEach(line -> comment(texts.text("manual.undo", line.text())));
    }
  }

  private void gate(Gate gate) {
    comment(texts.text("manual.gate", shown(gate.ask())));
    if (!gate.approvers().isEmpty()) {
      comment(texts.text("manual.gate.approvers", String.join(", ", gate.approvers())));
    }
    gate.expires()
        .ifPresent(time -> comment(texts.text("manual.timeout", DurationText.write(time))));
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

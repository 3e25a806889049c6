package dev.tasuki.runbook.link;

import dev.tasuki.runbook.definition.ActionBuilder;
import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.Gate;
import dev.tasuki.runbook.definition.Phase;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.AskedApprovers;
import dev.tasuki.runbook.parse.ParsedRunbook;
import dev.tasuki.runbook.parse.Sources;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Puts the configured groups in the place of the roles whom gates and forms ask. */
final class RolesFilled extends Rewriting {
  private final Roles roles;
  private final Sources sources;
  private boolean changed;

  private RolesFilled(ParsedRunbook file, Roles roles) {
    this.roles = roles;
    this.sources = file.sources().with(List.of());
  }

  /** The file with such groups; itself, where none of them is a role. */
  static ParsedRunbook of(ParsedRunbook file, Roles roles) {
    return new RolesFilled(file, roles).rewritten(file);
  }

  private ParsedRunbook rewritten(ParsedRunbook file) {
    RunbookDefinition before = file.definition();
    List<Phase> body = body(before);
    Cover cover = cover(before.cover());
    if (!changed) {
      return file;
    }
    RunbookDefinition after = before.with(cover, body);
    sources.same(after, before);
    return new ParsedRunbook(file.kind(), after, sources, file.broken());
  }

  @Override
  void made(Object now, Object before) {
    sources.same(now, before);
  }

  @Override
  Optional<Step> own(Step step) {
    String file = sources.place(step).file();
    if (step instanceof Step.Ask ask) {
      List<String> who = filled(ask.who(), file);
      return Optional.of(who.equals(ask.who()) ? ask : ask.asking(who));
    }
    return Optional.of(gated(step instanceof Step.Action action ? task(action, file) : step, file));
  }

  private Step.Action task(Step.Action action, String file) {
    List<String> who = filled(AskedApprovers.by(action), file);
    if (who.equals(AskedApprovers.by(action))) {
      return action;
    }
    SortedMap<String, Object> with = new TreeMap<>(action.with());
    with.put("who", who);
    return new ActionBuilder(action).with(with).build();
  }

  private Step gated(Step step, String file) {
    Optional<Gate> gate = step.gate();
    if (gate.isEmpty()) {
      return step;
    }
    List<String> approvers = filled(gate.get().approvers(), file);
    return approvers.equals(gate.get().approvers())
        ? step
        : step.copy(step.head(), step.cover().with(gate.get().by(approvers)));
  }

  private List<String> filled(List<String> groups, String file) {
    List<String> filled =
        groups.stream().map(group -> roles.behind(group, file).orElse(group)).distinct().toList();
    changed |= !filled.equals(groups);
    return filled;
  }
}

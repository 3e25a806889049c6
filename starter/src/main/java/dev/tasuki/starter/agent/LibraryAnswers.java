package dev.tasuki.starter.agent;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.protocol.plan.ChangeRow;
import dev.tasuki.protocol.plan.PlanCard;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.starter.library.StartableRunbook;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Tool results that describe runbooks. All their text comes from the runbooks' authors. */
final class LibraryAnswers {
  private LibraryAnswers() {}

  record Found(List<Brief> runbooks, List<String> targets) {}

  record Brief(String runbook, String title, String summary, String risk) {
    static Brief of(StartableRunbook runbook) {
      RunbookDefinition it = runbook.definition();
      return new Brief(it.id(), it.title(), it.summary().orElse(""), runbook.risk());
    }
  }

  record Described(Brief about, List<String> symptoms, List<Input> parameters) {
    static Described of(StartableRunbook runbook) {
      RunbookDefinition it = runbook.definition();
      return new Described(
          Brief.of(runbook),
          it.symptoms(),
          it.parameters().stream().map(runbook::onAnyTarget).map(Input::of).toList());
    }
  }

  record Input(
      String name,
      String type,
      boolean required,
      Optional<String> description,
      @JsonProperty("default") Optional<Object> preset,
      List<Object> choices,
      Optional<String> pattern) {
    static Input of(Parameter it) {
      return new Input(
          it.name(),
          it.type().word() + it.of().map(item -> " of " + item.word()).orElse(""),
          it.required(),
          it.description(),
          it.defaultValue(),
          it.choices(),
          it.pattern());
    }
  }

  record Plan(
      String runbook,
      String target,
      List<Change> changes,
      List<String> settings,
      List<String> runbooks,
      List<PlanCard.Approvers> approvers) {
    static Plan of(PlanAnswer plan) {
      PlanCard card = PlanCard.of(plan, Locale.ENGLISH);
      return new Plan(
          plan.runbook(),
          plan.target().name(),
          plan.changes().stream().map(Change::of).toList(),
          card.settings().items(),
          card.changes().runbooks(),
          card.approvers().items());
    }
  }

  /**
   * A change in a plan.
   *
   * @param details its condition, approvals and undo
   */
  record Change(String title, String action, String risk, String undo, List<String> details) {
    static Change of(PlanAnswer.Change it) {
      ChangeRow row = ChangeRow.of(it, false, Locale.ENGLISH);
      return new Change(
          row.title(),
          row.action(),
          row.risk(),
          it.undoText().english(),
          it.ruledOut() ? List.of(row.when()) : row.details());
    }
  }
}

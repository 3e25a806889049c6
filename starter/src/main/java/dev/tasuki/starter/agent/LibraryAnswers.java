package dev.tasuki.starter.agent;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.runbook.customise.SettingLines;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.starter.library.StartableRunbook;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** What an agent is told of runbooks. Their authors wrote all of it. */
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

  record Plan(String runbook, String target, List<Change> changes, List<String> settings) {
    static Plan of(PlanAnswer plan) {
      return new Plan(
          plan.runbook(),
          plan.target().name(),
          plan.changes().stream()
              .map(it -> new Change(it.title(), it.action(), it.risk(), it.undo()))
              .toList(),
          new SettingLines(Locale.ENGLISH).of(plan.runbook(), plan.settings()));
    }
  }

  record Change(String title, String action, String risk, String undo) {}
}

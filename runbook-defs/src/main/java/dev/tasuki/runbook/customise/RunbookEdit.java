package dev.tasuki.runbook.customise;

import dev.tasuki.configuration.customise.RunbookSettings;
import dev.tasuki.runbook.check.Adjustment;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.parameter.ParameterReading;
import dev.tasuki.runbook.parse.Limit;
import dev.tasuki.runbook.parse.Limits;
import dev.tasuki.runbook.pinned.AppliedSetting;
import dev.tasuki.runbook.pinned.SettingScope;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Listing;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes the values that hold for some targets into a runbook, and notes each. */
final class RunbookEdit {
  private final CheckedRunbook runbook;
  private final String id;
  private final Scalar setting;
  private final Mapping written;
  private final Problems problems;
  private final Map<String, Object> limits = new HashMap<>();
  private final List<AppliedSetting> applied = new ArrayList<>();
  private Mapping root;

  /**
   * The edit that these layers make.
   *
   * @param runbook as it is with the team's own steps, and without other settings
   * @param written its YAML
   */
  RunbookEdit(
      CheckedRunbook runbook,
      Mapping written,
      RunbookSettings settings,
      List<Layer> layers,
      Problems problems) {
    this.runbook = runbook;
    this.id = settings.runbook().text();
    this.setting = settings.runbook();
    this.written = written;
    this.root = written;
    this.problems = problems;
    for (Layer layer : layers) {
      layer.values().limits().forEach(entry -> limit(entry, layer.scope()));
      layer.values().parameters().forEach(entry -> parameter(entry, layer.scope()));
      layer.values().owner().ifPresent(owner -> owner(owner, layer.scope()));
    }
    triggers(layers);
    settings
        .steps()
        .forEach(own -> add("steps." + own.point().word(), own.block().text(), SettingScope.ALL));
  }

  Adjustment adjustment() {
    return new Adjustment(id, _ -> root, limits);
  }

  List<AppliedSetting> applied() {
    return List.copyOf(applied);
  }

  private void limit(Entry entry, SettingScope scope) {
    List<Limit> named =
        runbook.limits().stream().filter(limit -> limit.name().equals(entry.name())).toList();
    if (named.isEmpty()) {
      List<String> known = runbook.limits().stream().map(Limit::name).toList();
      Problem unknown = Limits.unknown(id, entry.name(), entry.key().place(), known);
      problems.add(
          declared(entry.name()).isPresent()
              ? unknown.withHint(Text.of("limit.is-parameter"))
              : unknown);
    }
    for (Limit limit : named) {
      switch (ParameterReading.of(limit.declared(), YamlNode.toJson(entry.value()))) {
        case ParameterReading.Good good -> {
          limits.put(limit.name(), good.json());
          set(
              "limits." + limit.name(),
              limit.shown(good.json()),
              Optional.of(limit.shown()),
              scope);
        }
        case ParameterReading.Bad bad ->
            problems.error(
                RunbookError.VALUE_OUT_OF_BOUNDS,
                entry.value().place(),
                Text.of(
                    "limit.wrong", limit.name(), YamlEdits.shown(entry.value()), bad.expected()));
      }
    }
  }

  private Optional<Parameter> declared(String name) {
    return runbook.definition().parameters().stream()
        .filter(parameter -> parameter.names().contains(name))
        .findFirst();
  }

  private void parameter(Entry entry, SettingScope scope) {
    Optional<String> name = declared(entry.name()).map(Parameter::name);
    if (name.isEmpty()) {
      problems.add(unknownParameter(entry));
      return;
    }
    Mapping all = YamlEdits.mapping(root, "parameters").orElseThrow();
    Mapping one = YamlEdits.mapping(all, name.get()).orElseThrow();
    Mapping changed = YamlEdits.with(one, "default", entry.value(), entry.key());
    root =
        YamlEdits.with(
            root, "parameters", YamlEdits.with(all, name.get(), changed, setting), setting);
    set(
        "parameters." + name.get(),
        YamlEdits.shown(entry.value()),
        YamlEdits.mapping(written, "parameters")
            .flatMap(before -> YamlEdits.mapping(before, name.get()))
            .flatMap(before -> YamlEdits.value(before, "default"))
            .map(YamlEdits::shown)
            .filter(before -> !before.isEmpty()),
        scope);
  }

  private Problem unknownParameter(Entry entry) {
    Problem problem =
        Problem.error(
            RunbookError.REFERENCE_UNKNOWN,
            entry.key().place(),
            Text.of("argument.unknown", Text.of("subject.runbook.named", id), entry.name()));
    if (runbook.limits().stream().anyMatch(limit -> limit.name().equals(entry.name()))) {
      return problem.withHint(Text.of("parameter.is-limit"));
    }
    List<String> known = runbook.definition().parameters().stream().map(Parameter::name).toList();
    return NearestName.hint(entry.name(), known, Text.of("known.parameters"))
        .map(problem::withHint)
        .orElse(problem);
  }

  private void owner(Scalar owner, SettingScope scope) {
    root = YamlEdits.with(root, "owner", owner, owner);
    set(
        "owner",
        owner.text(),
        Optional.of(runbook.definition().owner()).filter(it -> !it.isEmpty()),
        scope);
  }

  private void triggers(List<Layer> layers) {
    TriggerEdit triggers = new TriggerEdit(id, YamlEdits.list(written, "triggers"), problems);
    for (Layer layer : layers) {
      RunbookSettings.Triggers given = layer.values().triggers();
      triggers.apply(given);
      SettingScope scope = layer.scope();
      given.start().ifPresent(start -> add("triggers.start", start.text(), scope));
      given
          .sources()
          .forEach(one -> add("triggers.sources." + one.name().text(), one.start().text(), scope));
      given
          .alerts()
          .forEach(one -> add("triggers.alerts." + one.name().text(), one.start().text(), scope));
      given.added().forEach(one -> add("triggers.add", TriggerEdit.shown(one), scope));
    }
    root = YamlEdits.with(root, "triggers", new Listing(setting.place(), triggers.all()), setting);
  }

  /** Records a setting, replacing any value from a wider scope. */
  private void set(String key, String value, Optional<String> instead, SettingScope scope) {
    applied.removeIf(earlier -> earlier.key().equals(key));
    applied.add(new AppliedSetting(id, key, value, instead, scope));
  }

  private void add(String key, String value, SettingScope scope) {
    applied.add(new AppliedSetting(id, key, value, Optional.empty(), scope));
  }
}

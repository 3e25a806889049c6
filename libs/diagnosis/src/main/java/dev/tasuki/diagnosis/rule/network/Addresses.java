package dev.tasuki.diagnosis.rule.network;

import static dev.tasuki.diagnosis.change.TemplateFields.COMMAND;
import static dev.tasuki.diagnosis.change.TemplateFields.ENVIRONMENT;
import static dev.tasuki.diagnosis.change.TemplateFields.anyOf;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.TemplateFields;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.PodSetting;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Says where a caller has a wrong address from, and how to put it right. */
final class Addresses {
  private Addresses() {}

  /** The caller's recent release, if that changed where the address comes from. */
  static Optional<WorkloadRelease> release(Situation situation, Workload caller, Call call) {
    return WorkloadRelease.of(situation.cluster(), caller)
        .filter(
            release ->
                (situation.recent(release.at()) || release.previousServes())
                    && release.touches(fields(call)));
  }

  private static TemplateFields fields(Call call) {
    List<PodSetting> settings =
        Stream.concat(call.setting().stream(), call.portSetting().stream()).toList();
    if (settings.isEmpty()) {
      return anyOf(ENVIRONMENT, COMMAND);
    }
    return anyOf(settings.stream().map(Addresses::fields).toArray(TemplateFields[]::new));
  }

  private static TemplateFields fields(PodSetting setting) {
    if (setting.isCommand()) {
      return COMMAND;
    }
    return anyOf(
        TemplateFields.variables(
            name -> name.equals(setting.name()) || name.equals(setting.portName())),
        TemplateFields.ofContainer("envFrom"));
  }

  /**
   * The address is wrong.
   *
   * @param wrong the setting that has the wrong part
   * @param corrected makes a suggestion of its value
   */
  static Suspect suspect(
      Situation situation,
      Workload caller,
      Call call,
      Text summary,
      Optional<PodSetting> wrong,
      UnaryOperator<String> corrected) {
    Optional<ApiObject> source =
        wrong.flatMap(setting -> situation.cluster().find(caller.namespace(), setting.source()));
    Optional<WorkloadRelease> release = release(situation, caller, call);
    Suspect suspect =
        new Suspect(
                CauseKind.WRONG_ADDRESS,
                source.filter(_ -> release.isEmpty()).orElse(caller.resource()),
                summary)
            .in(caller)
            .because(wrong.map(setting -> origin(caller, setting)).orElse(Text.EMPTY))
            .advise(Text.of("diagnosis.address-advice", caller));
    if (release.isPresent()) {
      return suspect.blame(situation, caller, release.get(), fields(call));
    }
    source.ifPresent(
        map -> {
          String pointer = "/data" + ApiFields.step(wrong.orElseThrow().key());
          String value = corrected.apply(map.text(pointer));
          Writes.dataEdit(situation.cluster(), map)
              .filter(edit -> situation.recent(edit.at()))
              .ifPresent(edit -> suspect.because(Phrases.changed(situation, edit)));
          if (!value.equals(map.text(pointer)) || Writes.earlier(map, pointer).isPresent()) {
            suspect.fix(
                ProposedFix.restore(map, pointer, TextNode.valueOf(value)).thenRestart(caller));
          }
        });
    return suspect;
  }

  private static Text origin(Workload caller, PodSetting setting) {
    long times =
        caller.containers().stream()
            .filter(one -> one.path("name").asText().equals(setting.container()))
            .flatMap(one -> ApiFields.list(one.path("env")).stream())
            .filter(one -> one.path("name").asText().equals(setting.name()))
            .count();
    return times > 1
        ? Text.of("diagnosis.shadowed", setting.name())
        : Text.of("diagnosis.origin", setting.text());
  }
}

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
record AddressOrigin(Situation situation, Workload caller, Call call) {
  /** A recent release of the caller has changed where the address comes from. */
  boolean wasReleased() {
    return situation.recentRelease(caller, fields()).isPresent();
  }

  private TemplateFields fields() {
    List<PodSetting> settings =
        Stream.concat(call.setting().stream(), call.portSetting().stream()).toList();
    if (settings.isEmpty()) {
      return anyOf(ENVIRONMENT, COMMAND);
    }
    return anyOf(settings.stream().map(AddressOrigin::fieldsOf).toArray(TemplateFields[]::new));
  }

  private static TemplateFields fieldsOf(PodSetting setting) {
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
  Suspect suspect(Text summary, Optional<PodSetting> wrong, UnaryOperator<String> corrected) {
    Optional<ApiObject> source =
        wrong.flatMap(setting -> situation.cluster().find(caller.namespace(), setting.source()));
    Optional<WorkloadRelease> release = situation.recentRelease(caller, fields());
    ApiObject object = source.filter(_ -> release.isEmpty()).orElse(caller.resource());
    Suspect suspect =
        new Suspect(CauseKind.WRONG_ADDRESS, object, summary)
            .in(caller)
            .because(wrong.map(this::origin).orElse(Text.EMPTY))
            .advise(Text.of("diagnosis.address-advice", caller));
    if (release.isPresent()) {
      return suspect.blame(situation, caller, release.get(), fields());
    }
    if (source.isEmpty()) {
      return suspect;
    }
    String pointer = "/data" + ApiFields.step(wrong.orElseThrow().key());
    String value = corrected.apply(object.text(pointer));
    Writes.dataEdit(situation.cluster(), object)
        .filter(edit -> situation.recent(edit.at()))
        .ifPresent(edit -> suspect.because(Phrases.changed(situation, edit)));
    if (!value.equals(object.text(pointer)) || Writes.earlier(object, pointer).isPresent()) {
      suspect.fix(
          ProposedFix.restore(object, pointer, TextNode.valueOf(value)).thenRestart(caller));
    }
    return suspect;
  }

  private Text origin(PodSetting setting) {
    long times =
        caller.containers().stream()
            .filter(one -> one.path("name").asText().equals(setting.container()))
            .flatMap(one -> ApiFields.names(one.path("env")).stream())
            .filter(setting.name()::equals)
            .count();
    return times > 1
        ? Text.of("diagnosis.shadowed", setting.name())
        : Text.of("diagnosis.origin", setting.text());
  }
}

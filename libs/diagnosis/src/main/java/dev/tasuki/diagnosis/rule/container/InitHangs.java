package dev.tasuki.diagnosis.rule.container;

import static dev.tasuki.diagnosis.change.TemplateFields.INIT_CONTAINERS;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.PodRule;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.Container;
import dev.tasuki.values.message.Text;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An init container does not end. */
public final class InitHangs implements PodRule {

  @Override
  public Optional<Suspect> check(Failure failure) {
    Container container = failure.container();
    if (!container.init()
        || container.sidecar()
        || !container.running()
        || container.end().isPresent()) {
      return Optional.empty();
    }
    String command =
        Stream.of("command", "args")
            .flatMap(field -> ApiFields.texts(container.spec().path(field)).stream())
            .collect(Collectors.joining(" "));
    String age = failure.situation().age(container.started());
    Suspect suspect =
        failure
            .suspect(CauseKind.INIT_HANGS, Text.of("diagnosis.init-hangs", failure.where(), age))
            .because(
                failure.lastWords().isPresent() || command.isEmpty()
                    ? failure.log()
                    : Text.of("diagnosis.runs", Phrases.quoted(command)))
            .advise(Text.of("diagnosis.init-hangs-advice"));
    return Optional.of(failure.orRelease(suspect, INIT_CONTAINERS));
  }
}

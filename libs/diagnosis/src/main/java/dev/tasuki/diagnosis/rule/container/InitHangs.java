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
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** An init container does not end. */
public final class InitHangs implements PodRule {
  private static final Duration USUAL = Duration.ofSeconds(30);

  /**
   * The time allowed for an init container that the release added or changed, and that has never
   * been seen to finish.
   */
  private static final Duration NEW = Duration.ofSeconds(5);

  @Override
  public Optional<Suspect> check(Failure failure) {
    Container container = failure.container();
    if (!container.init()
        || container.sidecar()
        || !container.running()
        || container.end().isPresent()) {
      return Optional.empty();
    }
    if (failure
        .situation()
        .within(failure.release(INIT_CONTAINERS).isPresent() ? NEW : USUAL, container.started())) {
      return Optional.empty();
    }
    String command =
        String.join(
            " ",
            Stream.of("command", "args")
                .flatMap(field -> ApiFields.texts(container.spec().path(field)).stream())
                .toList());
    Suspect suspect =
        failure
            .suspect(
                CauseKind.INIT_HANGS,
                Text.of(
                    "diagnosis.init-hangs",
                    failure.where(),
                    failure.situation().age(container.started())))
            .because(
                failure.lastWords().isPresent() || command.isEmpty()
                    ? failure.log()
                    : Text.of("diagnosis.runs", Phrases.quoted(command)))
            .advise(Text.of("diagnosis.init-hangs-advice"));
    return Optional.of(failure.orRelease(suspect, INIT_CONTAINERS));
  }
}

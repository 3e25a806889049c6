package dev.tasuki.diagnosis.rule.container;

import static dev.tasuki.diagnosis.change.TemplateFields.COMMAND;
import static dev.tasuki.diagnosis.change.TemplateFields.IMAGE;
import static dev.tasuki.diagnosis.change.TemplateFields.NODE_SELECTION;
import static dev.tasuki.diagnosis.change.TemplateFields.RESOURCES;
import static dev.tasuki.diagnosis.change.TemplateFields.SECURITY_CONTEXT;
import static dev.tasuki.diagnosis.change.TemplateFields.VOLUMES;
import static dev.tasuki.diagnosis.change.TemplateFields.anyOf;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.PodRule;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.values.message.Text;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The container's program does not exist, or cannot run on this node. */
public final class CommandFails implements PodRule {
  @Override
  public Optional<Suspect> check(Failure failure) {
    if (failure.container().end().isEmpty()) {
      return Optional.empty();
    }
    String said =
        failure.endMessage().isEmpty()
            ? failure.lastWords().orElse("")
            : failure.endMessage().replaceFirst("^.*unable to start container process: ", "");
    if (said.toLowerCase(Locale.ROOT).contains("exec format error")) {
      return Optional.of(
          failure.orRelease(
              failure
                  .suspect(
                      CauseKind.IMAGE_PLATFORM,
                      Text.of(
                          "diagnosis.platform",
                          failure.container().spec().path("image").asText(),
                          failure.where(),
                          failure.pod().node(),
                          Phrases.quoted(said)))
                  .advise(Text.of("diagnosis.platform-advice")),
              anyOf(IMAGE, COMMAND, NODE_SELECTION, VOLUMES)));
    }
    boolean started =
        failure
            .container()
            .end()
            .filter(
                end ->
                    Set.of("StartError", "ContainerCannotRun")
                        .contains(end.path("reason").asText()))
            .isEmpty();
    if (started && failure.exitCode() != 126 && failure.exitCode() != 127) {
      return Optional.empty();
    }
    return Optional.of(
        failure.orRelease(
            failure
                .suspect(
                    CauseKind.COMMAND,
                    Text.of(
                        "diagnosis.command",
                        failure.where(),
                        failure.exitCode(),
                        Phrases.quoted(said)))
                .advise(Text.of("diagnosis.command-advice")),
            anyOf(COMMAND, IMAGE, VOLUMES, SECURITY_CONTEXT, RESOURCES)));
  }
}

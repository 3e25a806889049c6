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
import dev.tasuki.diagnosis.snapshot.Container;
import dev.tasuki.values.message.Text;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The container's program does not exist, or cannot run on this node. */
public final class CommandFails implements PodRule {
  @Override
  public Optional<Suspect> check(Failure failure) {
    Container container = failure.container();
    if (container.end().isEmpty()) {
      return Optional.empty();
    }
    String said =
        failure.endMessage().isEmpty()
            ? failure.lastWords().orElse("")
            : failure.endMessage().replaceFirst("^.*unable to start container process: ", "");
    Text quoted = Phrases.quoted(said);
    if (said.toLowerCase(Locale.ROOT).contains("exec format error")) {
      String node = failure.pod().node();
      Text summary =
          Text.of("diagnosis.platform", container.image(), failure.where(), node, quoted);
      Suspect suspect =
          failure
              .suspect(CauseKind.IMAGE_PLATFORM, summary)
              .advise(Text.of("diagnosis.platform-advice"));
      return Optional.of(
          failure.orRelease(suspect, anyOf(IMAGE, COMMAND, NODE_SELECTION, VOLUMES)));
    }
    boolean started =
        !Set.of("StartError", "ContainerCannotRun").contains(container.endField("reason"));
    if (started && failure.exitCode() != 126 && failure.exitCode() != 127) {
      return Optional.empty();
    }
    Text summary = Text.of("diagnosis.command", failure.where(), failure.exitCode(), quoted);
    Suspect suspect =
        failure.suspect(CauseKind.COMMAND, summary).advise(Text.of("diagnosis.command-advice"));
    return Optional.of(
        failure.orRelease(suspect, anyOf(COMMAND, IMAGE, VOLUMES, SECURITY_CONTEXT, RESOURCES)));
  }
}

package dev.tasuki.runbook.library;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.configuration.incident.ServiceTier;
import dev.tasuki.configuration.systems.NamedSystems;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** Finds the services whose tier cannot be read, in the catalogues that are folders. */
public final class ServiceTiers {
  private static final int LONGEST = 200;

  private ServiceTiers() {}

  /** Warnings. A folder that is not on this machine is left to {@code tasuki doctor}. */
  public static List<Problem> check(NamedSystems systems) {
    return systems.of(SystemKind.SERVICE_FILES).stream()
        .map(system -> Path.of(system.required("folder")))
        .distinct()
        .filter(Files::isDirectory)
        .flatMap(ServiceTiers::ofFolder)
        .toList();
  }

  private static Stream<Problem> ofFolder(Path folder) {
    try {
      return ServiceFolder.files(folder).stream().flatMap(ServiceTiers::ofFile);
    } catch (IOException | UncheckedIOException e) {
      return Stream.of(unread(folder, e));
    }
  }

  private static Stream<Problem> ofFile(Path file) {
    try {
      return ServiceFolder.documents(file).stream()
          .map(document -> Json.mapper().<JsonNode>valueToTree(document))
          .toList()
          .stream()
          .flatMap(entity -> ofEntity(file, entity));
    } catch (IOException | YamlEngineException | IllegalArgumentException e) {
      return Stream.of(unread(file, e));
    }
  }

  private static Stream<Problem> ofEntity(Path file, JsonNode entity) {
    return ServiceTier.FIELDS.stream()
        .map(entity::at)
        .filter(value -> !value.isNull())
        .map(value -> value.isContainerNode() ? value.toString() : value.asText())
        .filter(text -> !text.isBlank())
        .limit(1)
        .filter(text -> ServiceTier.of(text).isEmpty())
        .map(text ->
            Problem.warning(
                    RunbookError.CONFIGURATION_INVALID,
                    Place.ofFile(file.toString()),
                    Text.of(
                        "tier.unreadable", line(text), line(entity.at("/metadata/name").asText())))
                .withHint(Text.of("tier.unreadable.hint")));
  }

  private static Problem unread(Path file, Exception cause) {
    return Problem.warning(
        RunbookError.FILE_UNREADABLE,
        Place.ofFile(file.toString()),
        Text.of("tier.catalogue-unreadable", line(cause.toString())));
  }

  private static String line(String text) {
    return ShortText.of(text.replaceAll("\\p{Cc}+", " "), LONGEST);
  }
}

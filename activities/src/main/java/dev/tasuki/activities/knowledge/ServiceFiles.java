package dev.tasuki.activities.knowledge;

import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.runbook.library.ServiceFolder;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** A folder of Backstage's {@code catalog-info.yaml} files, as it is now. */
final class ServiceFiles {

  private final Map<EntityName, SystemAnswer> entities = new LinkedHashMap<>();
  private final NamedSystem system;

  ServiceFiles(NamedSystem system) {
    this.system = system;
    Path folder = Path.of(system.required("folder"));
    try {
      ServiceFolder.files(folder).forEach(this::read);
    } catch (IOException | UncheckedIOException e) {
      throw unreadable(folder, CauseText.ofFile(e));
    }
  }

  private void read(Path file) {
    try {
      ServiceFolder.documents(file)
          .forEach(document -> add(SystemAnswer.of(system.name(), document), file));
    } catch (IOException | YamlEngineException | IllegalArgumentException e) {
      throw unreadable(file, CauseText.message(e));
    } catch (SystemFailure e) {
      throw unreadable(file, Text.of("services.invalid-entity"));
    }
  }

  private void add(SystemAnswer entity, Path file) {
    EntityName name = EntityName.of(entity);
    var _ = named(entity, "dependsOn", "consumesApis", "dependencyOf");
    if (entities.put(name, entity) != null) {
      throw unreadable(file, Text.of("services.duplicate-entity", name.shown()));
    }
  }

  Optional<ServiceEntity> find(EntityName name) {
    String[] needs = {"dependsOn", "consumesApis"};
    String[] serves = {"dependencyOf"};
    return Optional.ofNullable(entities.get(name))
        .map(entity ->
            new ServiceEntity(
                entity, related(entity, needs, serves), related(entity, serves, needs)));
  }

  /** A relation may be written at either of its ends. */
  private List<EntityName> related(SystemAnswer entity, String[] here, String[] there) {
    EntityName own = EntityName.of(entity);
    List<EntityName> related = new ArrayList<>(named(entity, here));
    entities.forEach((name, other) -> {
      if (named(other, there).stream().anyMatch(reference -> reference.meanings().contains(own))) {
        related.add(name);
      }
    });
    return related;
  }

  private static List<EntityName> named(SystemAnswer entity, String... keys) {
    return Stream.of(keys)
        .flatMap(key -> entity.listOrEmpty("/spec/" + key).stream())
        .map(reference -> EntityName.parse(reference.text(""), EntityName.of(entity).namespace()))
        .toList();
  }

  private RunbookException unreadable(Path file, Text why) {
    return new RunbookException(
        RunbookError.FILE_UNREADABLE,
        Text.of(
            "services.unreadable",
            system.name(),
            file,
            why.rewritten(data -> OutsideText.line(data, 300))));
  }
}

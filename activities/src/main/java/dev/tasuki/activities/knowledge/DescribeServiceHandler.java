package dev.tasuki.activities.knowledge;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.catalogue.knowledge.DescribeService.Input;
import dev.tasuki.catalogue.knowledge.DescribeService.Output;
import dev.tasuki.configuration.systems.SystemKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads one entity, from files or from Backstage. */
public record DescribeServiceHandler(Systems systems) implements ReadingHandler<Input, Output> {
  private static final Output UNKNOWN =
      new Output(false, "", "", List.of(), List.of(), List.of(), "", "", List.of());
  private static final Pattern REFERENCE = Pattern.compile("(\\w+:)?([-\\w]+/)?\\w[-\\w.]*");

  @Override
  public Output read(Input input, Attempt attempt) {
    return describe(
        systems.choose(input.system(), attempt, SystemKind.SERVICE_FILES, SystemKind.BACKSTAGE),
        input.name());
  }

  public static Output describe(SystemClient client, String name) {
    List<EntityName> meanings = EntityName.parse(name, EntityName.DEFAULT).meanings();
    Stream<ServiceEntity> found;
    if (client.system().kind() == SystemKind.BACKSTAGE) {
      found = REFERENCE.matcher(name).matches() ? backstage(client, meanings) : Stream.empty();
    } else {
      found =
          meanings.stream().map(new ServiceFiles(client.system())::find).flatMap(Optional::stream);
    }
    return found.findFirst().map(ServiceEntity::described).orElse(UNKNOWN);
  }

  /** This route answers null for an unknown entity, so a wrong URL does not read as "not found". */
  private static Stream<ServiceEntity> backstage(SystemClient client, List<EntityName> names) {
    List<String> references =
        names.stream()
            .map(name -> name.kind() + ":" + name.namespace() + "/" + name.name())
            .toList();
    return client
        .request("POST", "/api/catalog/entities/by-refs")
        .json(Map.of("entityRefs", references))
        .read()
        .list("/items")
        .stream()
        .filter(entity -> entity.has("") && names.contains(EntityName.of(entity)))
        .map(entity ->
            new ServiceEntity(
                entity,
                related(entity, "dependsOn", "consumesApi"),
                related(entity, "dependencyOf", "apiConsumedBy")));
  }

  private static List<EntityName> related(SystemAnswer entity, String... types) {
    return entity.listOrEmpty("/relations").stream()
        .filter(relation -> List.of(types).contains(relation.text("/type")))
        .map(relation -> EntityName.parse(relation.text("/targetRef"), EntityName.DEFAULT))
        .toList();
  }
}

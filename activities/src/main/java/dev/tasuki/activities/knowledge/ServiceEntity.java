package dev.tasuki.activities.knowledge;

import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.catalogue.knowledge.DescribeService.Output;
import dev.tasuki.configuration.incident.ServiceTier;
import dev.tasuki.values.altered.AlterationLog;
import dev.tasuki.values.message.ShortText;
import java.util.List;
import java.util.stream.Stream;

/** An entity in Backstage's format, with its relations. */
record ServiceEntity(SystemAnswer entity, List<EntityName> dependsOn, List<EntityName> usedBy) {
  private static final String NOTES = "/metadata/annotations/tasuki~1";

  Output described() {
    EntityName owner = EntityName.parse(entity.line("/spec/owner", 253), EntityName.DEFAULT);
    boolean group = !owner.name().isEmpty() && !owner.kind().equals("user");
    return new Output(
        true,
        group ? ShortText.of("@" + owner.name().replaceFirst("^@", ""), 63) : "",
        first(63, ServiceTier.FIELDS.toArray(String[]::new)),
        shown(dependsOn),
        shown(usedBy),
        listed("partners"),
        entity.line(NOTES + "users", 512),
        first(2_000, "/metadata/links/0/url", "/metadata/annotations/backstage.io~1view-url"),
        listed("runbooks"));
  }

  private String first(int most, String... pointers) {
    return Stream.of(pointers)
        .map(pointer -> entity.line(pointer, most))
        .filter(text -> !text.isEmpty())
        .findFirst()
        .orElse("");
  }

  private List<String> listed(String annotation) {
    return Stream.of(entity.line(NOTES + annotation, 4_000).split("[,、]", -1))
        .map(String::strip)
        .filter(item -> !item.isEmpty())
        .collect(AlterationLog.atMost(50));
  }

  private static List<String> shown(List<EntityName> names) {
    return names.stream()
        .map(EntityName::shown)
        .distinct()
        .sorted()
        .collect(AlterationLog.atMost(100));
  }
}

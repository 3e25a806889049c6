package dev.tasuki.starter.alert;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Suppliers;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.alert.Integration;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.runbook.library.ServiceFolder;
import dev.tasuki.runbook.trigger.AlertPlace;
import dev.tasuki.starter.alert.source.Alert;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** Gives a place to an alert that names none: its service's, or its integration's only one. */
final class AlertPlaces {
  private static final Logger LOG = LoggerFactory.getLogger(AlertPlaces.class);
  private static final String NOTES = "/metadata/annotations/tasuki~1";

  private final TasukiConfiguration configuration;
  private final Supplier<Map<String, Set<AlertPlace>>> services =
      Suppliers.memoizeWithExpiration(this::read, Duration.ofMinutes(1));

  AlertPlaces(TasukiConfiguration configuration) {
    this.configuration = configuration;
  }

  Alert placed(Integration integration, Alert sent) {
    Alert alert = new AlertDestinations(configuration).moved(sent);
    AlertPlace place = alert.place();
    if (!place.cluster().isEmpty() || !place.account().isEmpty()) {
      return alert.at(place);
    }
    String service = alert.labels().getOrDefault("service", "").toLowerCase(Locale.ROOT);
    Set<AlertPlace> known =
        service.isEmpty() ? Set.of() : services.get().getOrDefault(service, Set.of());
    if (!known.isEmpty()) {
      return known.size() == 1 ? alert.at(known.iterator().next()) : alert;
    }
    List<String> clusters =
        integration.targets().stream()
            .filter(name -> configuration.clusters().containsKey(name))
            .toList();
    if (clusters.size() == 1 && isAloneWithItsAccount(clusters.getFirst(), integration)) {
      return alert.at(new AlertPlace("", place.region(), clusters.getFirst(), place.resources()));
    }
    return integration.targets().size() == 1
        ? alert.at(
            new AlertPlace(integration.targets().getFirst(), place.region(), "", place.resources()))
        : alert;
  }

  private boolean isAloneWithItsAccount(String cluster, Integration integration) {
    String account = Objects.requireNonNull(configuration.clusters().get(cluster)).account();
    return integration.targets().stream()
        .allMatch(name -> name.equals(cluster) || name.equals(account));
  }

  private Map<String, Set<AlertPlace>> read() {
    Map<String, Set<AlertPlace>> places = new HashMap<>();
    for (NamedSystem system : configuration.systems().of(SystemKind.SERVICE_FILES)) {
      try {
        for (Path file : ServiceFolder.files(Path.of(system.required("folder")))) {
          ServiceFolder.documents(file)
              .forEach(entity -> add(Json.mapper().valueToTree(entity), places));
        }
      } catch (IOException
          | UncheckedIOException
          | YamlEngineException
          | IllegalArgumentException e) {
        LOG.warn(
            "alerts get no place from the services of {}: {}",
            system.name(),
            Bounded.line(e.toString(), 300));
        return Map.of();
      }
    }
    return Collections.unmodifiableMap(places);
  }

  private static void add(JsonNode entity, Map<String, Set<AlertPlace>> places) {
    AlertPlace place =
        new AlertPlace(
            entity.at(NOTES + "account").asText(),
            entity.at(NOTES + "region").asText(),
            entity.at(NOTES + "cluster").asText(),
            List.of());
    if (!place.account().isEmpty() || !place.cluster().isEmpty()) {
      for (String name : List.of("/metadata/name", "/metadata/title")) {
        places
            .computeIfAbsent(
                entity.at(name).asText().toLowerCase(Locale.ROOT), _ -> new HashSet<>())
            .add(place);
      }
    }
  }
}

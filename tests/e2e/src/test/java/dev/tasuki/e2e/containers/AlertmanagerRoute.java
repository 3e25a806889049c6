package dev.tasuki.e2e.containers;

import static dev.tasuki.e2e.containers.NeedsContainers.TOOLS;
import static dev.tasuki.e2e.documents.ShownConfiguration.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.e2e.documents.ShownConfiguration;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.sandbox.process.MonitoringServers;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A real Alertmanager with the manual's route, which notifies Tasuki and the team. */
final class AlertmanagerRoute implements AutoCloseable {
  private final Set<String> toPeople = ConcurrentHashMap.newKeySet();
  private final int port = Ports.free();
  private final Sandbox sandbox;
  private final LoopbackHttp people;
  private final ChildProcess alertmanager;

  AlertmanagerRoute(Sandbox sandbox, Path folder) throws IOException {
    this.sandbox = sandbox;
    people = LoopbackHttp.start(0, this::receive);
    alertmanager =
        MonitoringServers.alertmanager(
            TOOLS.fetchAlertmanager(), folder.resolve("alertmanager"), port, routes(folder));
  }

  int port() {
    return port;
  }

  /** The names of the alerts that have reached the team. */
  Set<String> toPeople() {
    return Set.copyOf(toPeople);
  }

  /** The ids of all runs. */
  List<String> runs() {
    String body = sandbox.api().get("/api/v1/runs", sandbox.person("hanako")).body();
    return Json.read(body, JsonNode.class).findValuesAsText("id");
  }

  private Optional<LoopbackHttp.Response> receive(LoopbackHttp.Request post) {
    toPeople.addAll(Json.read(post.body().text(), JsonNode.class).findValuesAsText("alertname"));
    return Optional.of(LoopbackHttp.Response.text(200, ""));
  }

  private String routes(Path folder) throws IOException {
    Files.writeString(folder.resolve("tasuki-token"), sandbox.alertToken());
    ObjectNode file =
        yaml(
            ShownConfiguration.ALERTMANAGER
                .text()
                .replace("https://tasuki.example.com", sandbox.starterUrl())
                .replace("/etc/alertmanager", folder.toString()));
    file.withObject("/route").put("group_wait", "1s").put("group_interval", "5s");
    file.withObject("/receivers/0")
        .setAll(yaml("webhook_configs: [url: '%s']".formatted(people.url())));
    return file.toString();
  }

  @Override
  public void close() {
    try (people) {
      alertmanager.close();
    }
  }
}

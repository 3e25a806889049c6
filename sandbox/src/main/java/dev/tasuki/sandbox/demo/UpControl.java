package dev.tasuki.sandbox.demo;

import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/**
 * How {@code up scenario} reaches the process of {@code up}: by an address on loopback that stands
 * in a file of the sandbox's folder, which only its owner reads.
 */
record UpControl(String url, String starter, long process) {
  private static final String FILE = "secrets/control";

  /** Whether the scenario's failure was injected, and the message for the user. */
  record ScenarioReply(boolean done, String text) {}

  /** Serves the name of a scenario until it is closed. */
  static LoopbackHttp serve(Sandbox sandbox, Function<String, ScenarioReply> scenario)
      throws IOException {
    String path = "/" + UUID.randomUUID();
    LoopbackHttp http =
        LoopbackHttp.start(
            0,
            request ->
                Optional.of(
                    request.path().equals(path)
                        ? LoopbackHttp.Response.json(200, scenario.apply(request.body().text()))
                        : LoopbackHttp.Response.text(404, "")));
    Files.writeString(
        Files.createFile(
            sandbox.folder().resolve(FILE),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))),
        Json.write(
            new UpControl(http.url() + path, sandbox.starterUrl(), ProcessHandle.current().pid())));
    return http;
  }

  /** Of the running sandboxes in this folder and beside it, that of this starter, or the first. */
  static Optional<UpControl> find(Path state, String starter) throws IOException {
    Path parent = state.toAbsolutePath().resolve("..").normalize();
    List<Path> files = new ArrayList<>();
    if (Files.isDirectory(parent)) {
      try (DirectoryStream<Path> all =
          Files.newDirectoryStream(parent, state.getFileName() + "*")) {
        all.forEach(folder -> files.add(folder.resolve(FILE)));
      }
    }
    List<UpControl> running = new ArrayList<>();
    for (Path file : files.stream().filter(Files::isReadable).sorted().toList()) {
      running.add(Json.read(Files.readString(file), UpControl.class));
    }
    return running.stream()
        .filter(control -> ProcessHandle.of(control.process).isPresent())
        .min(Comparator.comparing(control -> !control.starter.equals(starter)));
  }

  ScenarioReply ask(String scenario) throws IOException, InterruptedException {
    try (HttpClient client = HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build()) {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create(url))
              .version(HttpClient.Version.HTTP_1_1)
              .POST(HttpRequest.BodyPublishers.ofString(scenario))
              .build();
      return Json.read(
          client.send(request, HttpResponse.BodyHandlers.ofString()).body(), ScenarioReply.class);
    }
  }
}

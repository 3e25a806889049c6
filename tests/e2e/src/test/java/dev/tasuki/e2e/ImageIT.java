package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.e2e.install.ClassArchives;
import dev.tasuki.e2e.install.SharedRelease;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.Http;
import dev.tasuki.processes.ProgramOutput;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What the Dockerfile makes of the archive, without an engine: it is started as a pod starts it.
 */
final class ImageIT {
  private static final Path DEPLOY = TestingTasuki.home().resolve("deploy");
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final String JAVA =
      Path.of(System.getProperty("java.home"), "bin", "java").toString();

  @TempDir static Path folder;
  private static Path image = Path.of("");

  @BeforeAll
  static void build() throws Exception {
    image = SharedRelease.copyTo(folder.resolve("image"));
    String step =
        Pattern.compile("^RUN (.+?[^\\\\])$", Pattern.DOTALL | Pattern.MULTILINE)
            .matcher(Files.readString(DEPLOY.resolve("image/Dockerfile")))
            .results()
            .map(found -> found.group(1))
            .findFirst()
            .orElseThrow();
    run("env", "TRIAL=false", "sh", "-c", step.replace("\\\n", "\n"));
  }

  private static String run(String... command) throws IOException {
    return ProgramOutput.of(new ProcessBuilder(command).directory(image.toFile())).ofSuccess();
  }

  /** As the chart sets them where the starter has a certificate. */
  private static SortedMap<String, String> variables(int port) throws IOException {
    SortedMap<String, String> variables = new TreeMap<>();
    Pattern.compile("name: (MICRONAUT_\\w+), value: \"?(.+?)\"? }$", Pattern.MULTILINE)
        .matcher(Files.readString(DEPLOY.resolve("chart/tasuki/templates/_pod.tpl")))
        .results()
        .forEach(set ->
            variables.put(
                set.group(1),
                set.group(2)
                    .replace("8080", String.valueOf(port))
                    .replace("/run/secrets/{{ . }}", folder.toString())));
    variables.put("JDK_JAVA_OPTIONS", ClassArchives.shared().optionsWith("starter"));
    return variables;
  }

  @Test
  void peopleReachTheStarterByHttpsAndProbesByHttp() throws Exception {
    int port = Ports.free();
    int management = Ports.free();
    String keys =
        run(JAVA, "@tasuki", "keys", "new", "--id=test", "--file=" + folder.resolve("key"));
    Path configuration =
        Files.writeString(
            folder.resolve("tasuki.yml"),
            "starter: { port: %d, management-port: %d }%n%s"
                .formatted(port, management, keys.substring(keys.indexOf("keys:"))));
    ServerCertificate certificate = ServerCertificate.in(folder);

    ChildProcess starter =
        ChildProcess.start(
            new ChildProcess.Launch(
                "starter",
                List.of(JAVA, "@" + image.resolve("starter"), "--config", configuration.toString()),
                variables(port),
                folder.resolve("log")));
    try (starter;
        var client = certificate.client()) {
      starter.awaitReady(
          PATIENCE, () -> Http.ok("http://127.0.0.1:%d/health/live".formatted(management)));
      HttpRequest asked =
          HttpRequest.newBuilder(URI.create("https://127.0.0.1:%d/api/v1/runs".formatted(port)))
              .header("Authorization", "Bearer nobody's")
              .build();
      assertThat(client.send(asked, HttpResponse.BodyHandlers.ofString()).body())
          .contains("the bearer token belongs to nobody");
    }
  }
}

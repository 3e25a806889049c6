package dev.tasuki.starter;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Another starter at the Temporal of a fixture, configured by a tasuki.yml. */
final class StarterOfFile implements AutoCloseable {
  private static final Pattern MEMBER = Pattern.compile("(\\w+): TOKEN");

  private final StarterFixture fixture;
  private final TasukiConfiguration configuration;
  private final StarterServer server;

  /** In the text, {@code NAME: TOKEN} stands for a member whose token is that name. */
  StarterOfFile(StarterFixture fixture, Path folder, String text) throws IOException {
    String members =
        MEMBER
            .matcher(text)
            .replaceAll(member ->
                "$1: { tokens: [{ hash: \"%s\", expires: %s }] }"
                    .formatted(
                        Json.digestOfText(member.group(1)),
                        LocalDate.now(ZoneOffset.UTC).plusDays(2)));
    String rest =
        """
        temporal: { address: "%s" }
        starter: { port: %d, management-port: %d }
        %s
        """
            .formatted(
                fixture.configuration().temporal().address(),
                Ports.free(),
                Ports.free(),
                StarterStores.settings(fixture.configuration().temporal().address()));
    Path file = Files.writeString(folder.resolve("tasuki.yml"), members + rest);
    var read = ConfigurationReader.read(file, new TreeMap<>());
    this.fixture = fixture;
    this.configuration =
        read.configuration().orElseThrow(() -> new AssertionError(read.problems().toString()));
    this.server =
        StarterServer.start(
            configuration,
            Secrets.of(Map.of("STARTER_KEY", StarterFixture.KEYS.privateText())),
            new NodeReplace(),
            Clock.systemUTC());
  }

  /** The body is JSON with single quotes. */
  HttpResponse<String> post(String member, String route, String body) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder().POST(BodyPublishers.ofString(body.replace('\'', '"')));
    return fixture.send(configuration, request, "/api/v1/" + route, Optional.of(member));
  }

  JsonNode get(String member, String route) {
    return StarterFixture.json(
        fixture.send(
            configuration, HttpRequest.newBuilder(), "/api/v1/" + route, Optional.of(member)));
  }

  @Override
  public void close() {
    server.close();
  }
}

package dev.tasuki.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.console.ConsoleLinks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ConsoleSettingsTest {
  private final Path file;

  ConsoleSettingsTest(@TempDir Path folder) {
    file = folder.resolve("tasuki.yml");
  }

  private Loaded read(String text) throws IOException {
    return ConfigurationReader.read(Files.writeString(file, text), new TreeMap<>());
  }

  private ConsoleLinks links(String text) throws IOException {
    return ConsoleLinks.of(read(text).configuration().orElseThrow());
  }

  @Test
  void theConsoleIsOffUntilTheFileHasItsSection() throws IOException {
    assertThat(links("").inbox()).isEmpty();
    assertThat(links("console: { enabled: false }").run("a:b:c")).isEmpty();
    assertThat(links("console: { enabled: true }").inbox())
        .contains("http://localhost:8080/console");
  }

  @Test
  void linksBeginWithTheOriginAsABrowserWritesIt() throws IOException {
    ConsoleLinks links = links("links: { starter: \"https://Ops.example.com:443/\" }\nconsole: {}");
    assertThat(links.run("a:b:c/d")).contains("https://ops.example.com/console/runs/a%3Ab%3Ac%2Fd");
    assertThat(links.report("INC-1"))
        .contains("https://ops.example.com/console/incidents/INC-1/report");
  }

  @Test
  void plainHttpAPathAndAnUnknownIssuerAreRefused() throws IOException {
    assertThat(read("console: { url: \"http://ops.example.com\" }").text()).contains("with https");
    assertThat(read("links: { starter: \"https://example.com/ops\" }\nconsole: {}").text())
        .contains("without a path");
    assertThat(read("console: { issuer: corp }").text()).contains("is no issuer under api");
    assertThat(read("console: { client-id: web }").text()).contains("\"issuer\"");
  }
}

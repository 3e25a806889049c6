package dev.tasuki.configuration.systems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.runs.start.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NamedSystemsTest {
  @TempDir Path folder;

  private Loaded read(String systems) throws IOException {
    String accounts = "accounts: { prod: { id: '123456789012', regions: [eu-west-1] } }\n";
    return ConfigurationReader.read(
        Files.writeString(folder.resolve("tasuki.yml"), accounts + "systems: {" + systems + "}"),
        new TreeMap<>());
  }

  @Test
  void theNearestSystemIsMeantAndOneOfOtherTargetsCannotBeNamed() throws IOException {
    NamedSystems systems =
        read("a: { kind: pagerduty }, b: { kind: pagerduty }, near: { kind: pagerduty, targets: [prod] }")
            .configuration()
            .orElseThrow()
            .systems();
    Target cluster = new Target("prod-a", "cluster", "prod", "", "", "");
    assertThat(systems.allowLoopback()).isFalse();
    assertThat(systems.choose("", cluster, SystemKind.PAGERDUTY).name()).isEqualTo("near");
    assertThat(systems.choose("b", cluster, SystemKind.PAGERDUTY).name()).isEqualTo("b");
    assertThatThrownBy(() -> systems.choose("", Target.none(), SystemKind.PAGERDUTY))
        .hasMessageStartingWith("several systems (a, b)");
    assertThatThrownBy(() -> systems.choose("near", Target.none(), SystemKind.PAGERDUTY))
        .hasMessageContaining("has no system");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kind: promethus, url: http://a, token: env:A          | is no kind of system
          kind: prometheus                                      | url
          kind: prometheus, url: http://a, user: me             | token
          kind: prometheus, url: http://me:planted@a            | not shown
          kind: pagerduty, services: { sre: planted }           | not shown
          kind: pagerduty, targets: [nowhere]                   | is no cluster or account
          kind: github, token: env:A, projects: { a: shop }     | is no value for this key
          kind: github, app-id: 1                               | private-key
          kind: github, app-id: 1, private-key: planted         | not shown
          kind: github, app-id: 1, private-key: env:K, token: env:A | takes no token
          kind: jira-cloud, url: http://a, token: env:A, projects: { a: A }, priorities: { high: P1 } | "high"
          """)
  void aMistakeIsToldOnceInBothLanguagesAndShowsNoSecret(String keys, String told)
      throws IOException {
    assertThat(read("one: {" + keys + "}").problems())
        .singleElement()
        .satisfies(problem -> {
          assertThat(problem.message()).contains(told).doesNotContain("planted");
          assertThat(problem.text().in(Locale.JAPANESE)).doesNotContainPattern("[a-z]+ [a-z]+");
        });
  }
}

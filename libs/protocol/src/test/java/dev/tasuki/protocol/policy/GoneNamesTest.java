package dev.tasuki.protocol.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.runs.signed.BrokenGate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GoneNamesTest {
  private static final String PEOPLE =
      """
      people:
        members: { aiko: {}, ben: {}, chie: {} }
        groups: { "@sre": [aiko], "@csirt": [ben], "@empty": [] }
      """;

  @TempDir Path folder;

  private GoneNames names(String policy) throws IOException {
    Path file = Files.writeString(folder.resolve("tasuki.yml"), PEOPLE + policy);
    return new GoneNames(
        ConfigurationReader.read(file, new TreeMap<>()).configuration().orElseThrow());
  }

  private static BrokenGate reviewedBy(String group) {
    return new BrokenGate(
        "run", "first", "node-replace", "act", "Drain?", "aiko", "fire", group, Instant.EPOCH);
  }

  private List<String> commanders(String restrictedTo) throws IOException {
    GoneNames names = names("");
    IncidentOpening opening =
        new IncidentOpening(
            "Checkout fails",
            "",
            List.of(),
            IncidentSeverity.SEV2,
            "",
            false,
            restrictedTo,
            false,
            Optional.empty());
    return Stream.of("aiko", "ben", "chie", "dai")
        .filter(name -> names.canCommand(name, opening, Instant.EPOCH))
        .toList();
  }

  @Test
  void aCommanderIsGoneWhoWasRemovedOrIsInNoGroupThatMayKnowOfTheIncident() throws IOException {
    assertThat(commanders("")).containsExactly("aiko", "ben");
    assertThat(commanders("@csirt")).containsExactly("ben");
  }

  @Test
  void aReviewPassesToTodaysReviewersOnlyIfItsOwnGroupIsVacant() throws IOException {
    GoneNames names = names("policy: { break-glass: { group: \"@sre\", review: \"@csirt\" } }\n");
    assertThat(names.reviewers(reviewedBy("@sre"))).containsExactly("@sre");
    assertThat(names.reviewers(reviewedBy("@gone"))).containsExactly("@csirt");
    assertThat(names.reviewers(reviewedBy("@empty"))).containsExactly("@csirt");
  }

  @Test
  void everyGroupMayReviewWhereThePolicyNamesNone() throws IOException {
    assertThat(names("").reviewers(reviewedBy("@gone"))).contains("@sre", "@csirt");
  }
}

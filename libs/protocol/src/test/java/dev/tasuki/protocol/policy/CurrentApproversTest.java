package dev.tasuki.protocol.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CurrentApproversTest {
  private static final Instant AT = Instant.parse("2026-11-28T12:00:00Z");
  private static final String PEOPLE =
      """
      people:
        members:
          aiko: { substitute: { by: chie, until: 2026-11-29 } }
          ben: {}
          chie: {}
        groups: { "@sre": [aiko], "@dba": [ben] }
      """;

  @TempDir Path folder;

  private Optional<List<String>> groups(String yaml, String name, String... signed)
      throws IOException {
    Path file = Files.writeString(folder.resolve("tasuki.yml"), yaml);
    return new CurrentApprovers(
            ConfigurationReader.read(file, new TreeMap<>()).configuration().orElseThrow())
        .of(new Person(name, List.of(signed)), AT, "node-replace", Target.none())
        .map(Person::groups);
  }

  @Test
  void aRemovedMemberIsNobody() throws IOException {
    assertThat(groups(PEOPLE, "dai", "@sre", "@commander")).isEmpty();
  }

  @Test
  void aGroupCountsOnlyIfItWasSignedAndStillHasThePerson() throws IOException {
    assertThat(groups(PEOPLE, "ben", "@sre", "@dba", "@gone")).contains(List.of("@dba"));
    assertThat(groups(PEOPLE, "ben", "@sre")).contains(List.of());
  }

  @Test
  void aSubstituteAndACommanderCountAsTheyDidWhenTheyApproved() throws IOException {
    assertThat(groups(PEOPLE, "chie", "@sre", "@commander"))
        .contains(List.of("@commander", "@sre"));
  }

  @Test
  void whoMayNoLongerDecideIsNobody() throws IOException {
    String closed = PEOPLE + "policy: { may: [{ verbs: [decide], who: [\"@sre\"] }] }\n";
    assertThat(groups(closed, "ben", "@dba")).isEmpty();
    assertThat(groups(closed, "aiko", "@sre")).contains(List.of("@sre"));
  }
}

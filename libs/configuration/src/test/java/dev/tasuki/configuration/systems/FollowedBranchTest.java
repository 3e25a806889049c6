package dev.tasuki.configuration.systems;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.TasukiConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FollowedBranchTest {
  private static final String ONLY_FOLLOWED =
      "git: { kind: github, repositories: { team: { project: acme/runbooks } } }";

  @TempDir private Path folder;

  private Loaded load(String keys, String systems) throws IOException {
    String text =
        "evidence: { folder: store }\nrunbooks: { %s }\nsystems: { %s }\n".formatted(keys, systems);
    return ConfigurationReader.read(
        Files.writeString(folder.resolve("tasuki.yml"), text), new TreeMap<>());
  }

  @Test
  void aRepositoryThatIsOnlyFollowedNeedsNoTokenForWorkersAndIsHiddenFromThem() throws IOException {
    TasukiConfiguration read =
        load("repository: team, branch: release/prod, folders: [./ops/, 手順]", ONLY_FOLLOWED)
            .configuration()
            .orElseThrow();
    assertThat(read.branch().orElseThrow().folders()).containsExactly("ops", "手順");
    assertThat(read.systems().byName()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          repository: other, branch: main                           | no system declares
          repository: team                                          | branch
          repository: team, branch: tasuki/fix                      | tasuki/fix
          repository: team, branch: main, folders: [../up]          | ../up
          repository: team, branch: main, folders: [/etc]           | /etc
          repository: team, branch: main, folders: [a/../..]        | a/../..
          repository: team, branch: main, bundle: b.json            | keys.reviewing
          repository: team, branch: main, bundle: b, folders: [a]   | only the signed files
          repository: team, branch: main, every: 0s                 | shorter than a second
          repository: team, branch: main, token: "env:WORKER"       | workers make changes with it
          """)
  void wrongSettingsAreRefused(String keys, String words) throws IOException {
    Loaded loaded =
        load(keys, ONLY_FOLLOWED.replace("kind: github", "kind: github, token: \"env:WORKER\""));
    assertThat(loaded.configuration()).isEmpty();
    assertThat(loaded.text()).contains(words);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          project: acme/runbooks                                          | main            | true
          project: ACME/Runbooks.git                                      | Main            | true
          project: acme/x/../runbooks                                     | refs/heads/main | true
          project: b/c, addresses: ["git@github.com:acme/runbooks.git"]   | main            | true
          project: acme/runbooks                                          | main-2          | false
          project: acme/deploy                                            | main            | false
          """)
  void itIsRecognisedUnderAnotherNameAndHost(String keys, String branch, boolean same)
      throws IOException {
    String alias =
        ", alias: { kind: gitlab, url: \"https://git.internal\", token: \"env:T\", repositories: { other: { %s, paths: [.] } } }"
            .formatted(keys);
    TasukiConfiguration read =
        load("repository: team, branch: main", ONLY_FOLLOWED + alias).configuration().orElseThrow();
    DeclaredRepository other =
        DeclaredRepository.of(read.systems().byName().firstEntry().getValue()).getFirst();
    assertThat(read.branch().orElseThrow().is(other, branch)).isEqualTo(same);
  }
}

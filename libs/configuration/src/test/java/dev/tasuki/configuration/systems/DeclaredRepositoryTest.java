package dev.tasuki.configuration.systems;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeclaredRepositoryTest {
  @TempDir private Path folder;

  private Loaded load(String system) throws IOException {
    return ConfigurationReader.read(
        Files.writeString(
            folder.resolve("tasuki.yml"),
            "systems:\n  git: { token: \"env:TOKEN\", %s }\n".formatted(system)),
        new TreeMap<>());
  }

  private DeclaredRepository declared(String system) throws IOException {
    return DeclaredRepository.of(
            load(system).configuration().orElseThrow().systems().byName().firstEntry().getValue())
        .getFirst();
  }

  @ParameterizedTest
  @CsvSource({
    "https://github.com/acme/deploy.git, true",
    "https://bot:word@github.com/Acme/Deploy/, true",
    "git@github.com:acme/deploy.git, true",
    "ssh://git@github.com:22/acme/deploy, true",
    "git://mirror.internal:9418/deploy.git, true",
    "https://github.com/acme/deploy-old.git, false",
    "https://github.com.example.org/acme/deploy.git, false"
  })
  void everyWayToWriteItsAddressMeansIt(String url, boolean meant) throws IOException {
    assertThat(
            declared(
                    "kind: github, repositories: { deploy: { project: acme/deploy, paths: [.], addresses: [\"git://mirror.internal/deploy\"] } }")
                .hasAddress(url))
        .isEqualTo(meant);
  }

  @Test
  void aPathAllowsWhatIsBelowItAndNoNeighbour() throws IOException {
    DeclaredRepository repository =
        declared(
            "kind: gitlab, repositories: { deploy: { project: acme/sre/deploy, paths: [apps/shop/, values.yaml] } }");
    assertThat(
            Stream.of(
                    "apps/shop/api.yaml",
                    "values.yaml",
                    "apps/shop-admin/api.yaml",
                    "values.yaml.bak",
                    ".gitlab-ci.yml")
                .filter(repository::allows))
        .containsExactly("apps/shop/api.yaml", "values.yaml");
  }

  @Test
  void theSiteOfAnEnterpriseServerIsAboveItsApi() throws IOException {
    assertThat(
            declared(
                    "kind: github, url: \"https://git.example.com/api/v3\", repositories: { deploy: { project: acme/deploy, paths: [.] } }")
                .site())
        .isEqualTo("https://git.example.com");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        ", paths: []",
        ", paths: [/apps]",
        ", paths: [apps/../ci]",
        ", paths: [\"apps/*\"]"
      })
  void pathsMustBeListedPlainly(String paths) throws IOException {
    assertThat(
            load("kind: gitea, url: \"https://git.example.com\", repositories: { deploy: { project: acme/deploy%s } }"
                    .formatted(paths))
                .configuration())
        .isEmpty();
  }
}

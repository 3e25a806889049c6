package dev.tasuki.cli.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.cli.CommandRun;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.targets.ClusterAccess;
import dev.tasuki.testing.MarkdownPage;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class InitCommandTest {
  private static final String EKS = "arn:aws:eks:ap-northeast-1:123456789012:cluster/Prod_A";
  private static final String KUBECONFIG =
      """
      current-context: "%1$s"
      contexts:
        - { name: kind-test, context: { cluster: a, user: a } }
        - { name: "%1$s", context: { cluster: a, user: a } }
      """
          .formatted(EKS);

  @TempDir private Path home;
  private final Map<String, String> environment = new TreeMap<>();

  @BeforeEach
  void provideAKubeconfig() throws IOException {
    Files.writeString(Files.createDirectory(home.resolve(".kube")).resolve("config"), KUBECONFIG);
    environment.putAll(
        Map.of("HOME", home.toString(), "USER", "Aiko.Sato", "TASUKI_CONFIG", file().toString()));
  }

  private Path file() {
    return home.resolve("our tasuki/tasuki.yml");
  }

  private TasukiConfiguration written() {
    Loaded loaded = ConfigurationReader.read(file(), new TreeMap<>());
    assertThat(loaded.problems()).isEmpty();
    return loaded.configuration().orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(strings = {"en_US.UTF-8", "ja_JP.UTF-8"})
  void itWritesAnInstallationThatCanChangeNothing(String language) throws IOException {
    environment.put("LANG", language);

    CommandRun run = CommandRun.of(environment, "init", "--yes");

    assertThat(run.code).as(run.err).isZero();
    TasukiConfiguration configuration = written();
    String token = Files.readString(home.resolve(".config/tasuki/credentials")).strip();
    assertThat(configuration.clusters()).containsOnlyKeys("prod-a");
    assertThat(configuration.clusters().firstEntry().getValue().change()).isEmpty();
    assertThat(configuration.policy().may()).noneMatch(rule -> rule.verbs().contains("execute"));
    assertThat(configuration.people().members()).containsOnlyKeys("aiko-sato");
    assertThat(configuration.people().members().firstEntry().getValue().tokens().getFirst().hash())
        .isEqualTo(Json.digestOfText(token));
    assertThat(configuration.language().getLanguage()).isEqualTo(language.substring(0, 2));
    assertThat(run.out + Files.readString(file())).doesNotContain(token, "tsk_");
    assertThat(
            PosixFilePermissions.toString(
                Files.getPosixFilePermissions(file().resolveSibling("secrets/starter.key"))))
        .isEqualTo("rw-------");
  }

  @ParameterizedTest
  @ValueSource(strings = {"en_US.UTF-8", "ja_JP.UTF-8"})
  void withoutAKubeconfigItWritesWhatThePageAboutHostsBuildsOn(String language) throws IOException {
    environment.put("LANG", language);
    Files.delete(home.resolve(".kube/config"));
    MarkdownPage page = MarkdownPage.of("docs/start/hosts.md");

    CommandRun init = CommandRun.of(environment, "init", "--yes", "--user=aiko");
    assertThat(init.code).as(init.err).isZero();
    assertThat(init.out).contains("--kubeconfig", "docs/start/hosts.");
    assertThat(written().clusters()).isEmpty();

    assertThat(CommandRun.of(environment, "token", "new", "ben", "--write").code).isZero();
    Files.writeString(
        file(),
        Files.readString(file()).replace("[aiko]", "[aiko, ben]")
            + page.section("3. ").blocks("yaml").getFirst());
    Files.writeString(
        file().resolveSibling("runbooks/restart-app.yaml"),
        page.section("4. ").blocks("yaml").getFirst());
    CommandRun check = CommandRun.of(environment, "check", "--config", file().toString());
    assertThat(check.code).as(check.out + check.err).isZero();
    assertThat(check.out + check.err).contains("1 ").doesNotContain("TSK");
  }

  @Test
  void errorsInTheSourceNameNoTemporaryFile() throws IOException {
    Files.createDirectories(file().getParent());
    Path source = Files.writeString(file().resolveSibling("seed.yml"), "zone: Mars/Olympus\n");

    CommandRun init = CommandRun.of(environment, "init", "--from", source.toString(), "--user=ben");

    assertThat(init.code).isOne();
    assertThat(init.err)
        .contains(file() + " was not written", file() + ":2:", "Mars/Olympus")
        .doesNotContain(".new-");
    assertThat(file()).doesNotExist();
  }

  @Test
  void aKubeconfigCanBeIgnored() {
    assertThat(CommandRun.of(environment, "init", "--yes", "--no-cluster").code).isZero();
    assertThat(written().clusters()).isEmpty();
  }

  @Test
  void runAgainItKeepsTheFileAndWithoutTheFileItKeepsTheKeys() throws IOException {
    var _ = CommandRun.of(environment, "init", "--yes");
    String first = Files.readString(file());

    assertThat(CommandRun.of(environment, "init", "--yes", "--user=ben").out)
        .contains("nothing was changed");
    assertThat(file()).hasContent(first);
    Files.delete(file());
    assertThat(CommandRun.of(environment, "init", "--yes").code).isZero();
    assertThat(file()).hasContent(first);
  }

  @Test
  void theTokenOfAnotherInstallationIsNotReplaced() throws IOException {
    Path credentials =
        Files.writeString(
            Files.createDirectories(home.resolve(".config/tasuki")).resolve("credentials"),
            "other");

    assertThat(CommandRun.of(environment, "init", "--yes").out)
        .contains("was not changed", "secrets/credentials");
    assertThat(file().resolveSibling("secrets/credentials"))
        .hasSameTextualContentAs(file().resolveSibling("secrets/aiko-sato.token"));
    assertThat(credentials).hasContent("other");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "init | add --yes",
        "init --yes --context=prod | no context \"prod\"",
        "init --yes --user=../x | --user \"../x\" is not a name",
        "init --yes --no-cluster --context=prod | cannot be combined",
        "init --yes --kubeconfig=none | no context was found"
      })
  void wrongInputIsNamedAndCreatesNothing(String typed, String message) {
    CommandRun run = CommandRun.of(environment, typed.split(" "));

    assertThat(run.code).isEqualTo(2);
    assertThat(run.err).contains(message);
    assertThat(file().resolveSibling("")).doesNotExist();
  }

  @Test
  void aBrokenKubeconfigIsNotQuoted() throws IOException {
    Files.writeString(home.resolve(".kube/config"), "users: [{ token: hush-hush");

    assertThat(CommandRun.of(environment, "init", "--yes").err)
        .contains("is not YAML")
        .doesNotContain("hush");
  }

  @Test
  void allowShowsTheRightsAndChangesNothingWithoutAgreement() throws IOException {
    var _ = CommandRun.of(environment, "init", "--yes");
    String before = Files.readString(file());

    CommandRun run = CommandRun.of(environment, "allow", "release-rollback");

    assertThat(run.out).contains("tasuki-change-release-rollback", "patch deployments.apps");
    assertThat(run.code).isEqualTo(2);
    assertThat(CommandRun.of(environment, "allow", "release-rolback", "--yes").err)
        .contains("release-rollback");
    assertThat(CommandRun.of(environment, "allow", "release-rollback", "--yes").err)
        .contains("kubectl is not on the PATH");
    assertThat(file()).hasContent(before);
  }

  @Test
  void allowWritesARuleForItsClusterAndSaysWhatNeedsNoApproval() throws IOException {
    var _ = CommandRun.of(environment, "init", "--yes", "--cluster", "lab");
    Files.writeString(file(), Files.readString(file()) + "shipped: [gitops-fix]\n");
    // Only the edit of the file is tested here. ServerIT applies the rights with the real kubectl.
    Path kubectl =
        Files.writeString(home.resolve("kubectl"), "#!/bin/sh\nread -r _\necho dG9rZW4=\n");
    assertThat(kubectl.toFile().setExecutable(true)).isTrue();
    environment.put("PATH", home.toString());

    CommandRun run = CommandRun.of(environment, "allow", "gitops-fix", "--yes");

    assertThat(run.code).as(run.err).isZero();
    assertThat(run.out)
        .contains("without an approval", "(git.commit)", "Opens a pull request")
        .doesNotContain("git.merge");
    assertThat(written().policy().may().getLast().targets()).containsExactly("lab");
    assertThat(CommandRun.of(environment, "allow", "release-rollback").err).contains("\"shipped\"");
  }

  @Test
  void allowAndPermissionsAlsoGiveTheRightsInTheManagementCluster() throws IOException {
    var _ = CommandRun.of(environment, "init", "--yes", "--cluster", "lab");
    Files.writeString(
        file(),
        Files.readString(file())
            .replace("  lab:\n", "  hub: {}\n  lab:\n    argocd: { cluster: hub }\n"));
    Path kubectl =
        Files.writeString(home.resolve("kubectl"), "#!/bin/sh\nread -r _\necho dG9rZW4=\n");
    assertThat(kubectl.toFile().setExecutable(true)).isTrue();
    environment.put("PATH", home.toString());

    CommandRun run = CommandRun.of(environment, "allow", "gitops-fix", "--cluster", "lab", "--yes");

    assertThat(run.out.substring(run.out.indexOf("tasuki-change-gitops-fix.argocd")))
        .contains("patch applications.argoproj.io")
        .doesNotContain("deployments.apps");
    assertThat(Objects.requireNonNull(written().clusters().get("hub")).change()).isPresent();
    assertThat(written().policy().may().getLast().targets()).containsExactly("lab");
    assertThat(CommandRun.of(environment, "permissions", "gitops-fix", "--format", "argocd").out)
        .contains("tasuki-argocd-read", "tasuki-argocd-change", "applicationsets")
        .doesNotContain("pods", "secrets", "rollouts");
  }

  @Test
  void allowGivesTheLoadedFixesOfWorkloadsOneRole() throws IOException {
    var _ = CommandRun.of(environment, "init", "--yes", "--cluster", "lab");
    String settings = Files.readString(file());
    Files.writeString(file(), settings + "shipped: [batch-rerun, image-pull-recover]\n");

    assertThat(CommandRun.of(environment, "allow", "workload-fixes").out.replaceAll("\\s+", " "))
        .containsOnlyOnce("tasuki-change-")
        .contains(
            "tasuki-change-workload-fixes",
            "jobs.batch",
            "deployments.apps",
            "are skipped",
            "execute batch-rerun, image-pull-recover on lab")
        .doesNotContain("patch services");

    Files.writeString(file(), settings + "shipped: []\n");
    assertThat(CommandRun.of(environment, "allow", "workload-fixes", "--yes").err)
        .contains("\"shipped\"");
  }

  @Test
  void atATerminalItAsksThreeQuestions() {
    assertThat(CommandRun.answering(List.of("", "", "n"), environment, "init").code).isOne();
    assertThat(file()).doesNotExist();

    assertThat(CommandRun.answering(List.of("kind-test", "ben", "y"), environment, "init").asked)
        .hasSize(3);
    assertThat(written().clusters()).containsOnlyKeys("kind-test");
    assertThat(written().people().members()).containsOnlyKeys("ben");
  }

  @Test
  void itNamesEveryFileOfAMergedKubeconfigThatTheContextNeeds() throws IOException {
    Path users = Files.writeString(home.resolve("our, users"), "users: [{ name: a, user: {} }]");
    Path contexts = home.resolve(".kube/config");
    Path clusters =
        Files.writeString(home.resolve("clusters"), "clusters: [{ name: a, cluster: {} }]");
    Path shadowed = Files.copy(users, home.resolve("shadowed"));
    environment.put(
        "KUBECONFIG",
        "%s::%s:%s:%s:%s:%1$s"
            .formatted(users, home.resolve("missing"), contexts, shadowed, clusters));

    assertThat(CommandRun.of(environment, "init", "--yes").err).isEmpty();

    assertThat(written().clusters().firstEntry().getValue().access().login())
        .isEqualTo(
            new ClusterAccess.Login.Kubeconfig(
                List.of(users, contexts, clusters), Optional.of(EKS)));
  }

  @Test
  void itWarnsOfAUserThatNoFileDefines() {
    assertThat(CommandRun.of(environment, "init", "--yes").err)
        .contains("\"user: a\", which no file");
  }

  @Test
  void aMovedInstallationFindsItsSecrets() throws IOException {
    var _ = CommandRun.of(environment, "init", "--yes");

    Path moved = Files.move(file().resolveSibling(""), home.resolve("moved"));

    Loaded loaded = ConfigurationReader.read(moved.resolve("tasuki.yml"), new TreeMap<>());
    assertThat(loaded.configuration().orElseThrow().keys().toString())
        .contains("file:" + moved.resolve("secrets/starter.key"))
        .doesNotContain("our tasuki");
    assertThat(loaded.problems()).isEmpty();
  }

  @Test
  void theChartsAlertTokenIsMadeOnce() throws IOException {
    Path source =
        Files.writeString(home.resolve("chart.yml"), "journal: { folder: data/journal }\n");
    CommandRun run = CommandRun.of(environment, "init", "--from=" + source);
    assertThat(run.code).as(run.err).isZero();
    Path token = file().resolveSibling("secrets/alerts.main.token");
    String first = Files.readString(token);

    assertThat(CommandRun.of(environment, "init", "--from=" + source).code).isZero();
    assertThat(token).content().startsWith("tsk_").isEqualTo(first);
  }
}

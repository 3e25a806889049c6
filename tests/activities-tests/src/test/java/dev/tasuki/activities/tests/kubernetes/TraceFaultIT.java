package dev.tasuki.activities.tests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.gitops.TraceFault;
import dev.tasuki.sandbox.git.HostedProject;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * The commit behind a fault is named, in plain manifests, kustomizations and charts, and a doubt is
 * left to a person.
 */
class TraceFaultIT {
  private static final String FILE = "apps/shop/api.yaml";
  private static final String GOOD =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: api
      spec:
        replicas: 2
        paused: false
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec:
            nodeSelector: { pool: none }
            containers:
              - name: api
                image: registry.example/api:v2
                resources:
                  limits:
                    memory: 96Mi # Measured in May.
                env:
                  - name: PAYMENTS
                    value: first-word
      """;
  private static final String BAD = GOOD.replace(":v2", ":v9");
  private static final String TEMPLATE =
      "kind: Deployment\nmetadata:\n  name: {{ .Release.Name }}-x\n{{- include \"spec\" . }}\n";
  private static final String VALUES =
      "api:\n  tag: v2\n  replicaCount: 2\n\n\nweb:\n  tag: v2\n  replicaCount: 2\n";

  @RegisterExtension private final Shop shop = Shop.withNodes(0);
  @TempDir private Path folder;
  private DeployedFromGit git;

  private void deploy(String source, Map<String, String> files) throws IOException {
    git = new DeployedFromGit(shop, folder, source);
    git.commit("dana", "Deploy the shop", files);
    git.sync(GOOD);
  }

  private void deployManifest() throws IOException {
    deploy("path: apps/shop", Map.of(FILE, GOOD));
  }

  private void deployChart() throws IOException {
    deploy(
        "path: apps/shop, helm: { valueFiles: [values-prod.yaml] }",
        Map.of(
            "apps/shop/Chart.yaml",
            "name: shop\n",
            "apps/shop/templates/api.yaml",
            TEMPLATE,
            "apps/shop/values-prod.yaml",
            VALUES,
            "apps/shop/values-staging.yaml",
            VALUES));
  }

  private String release(String manifest) {
    String commit = git.commit("chen", "Tune the api", Map.of(FILE, manifest));
    git.sync(manifest);
    return commit;
  }

  @AfterEach
  void close() {
    git.close();
  }

  @Test
  void theCommitThatChangedTheObjectIsBlamedAndNotTheLatest() throws IOException {
    deployManifest();
    String bad = release(BAD);
    String harmless =
        git.commit(
            "dana", "Add the frontend", Map.of("apps/shop/web.yaml", GOOD.replace("api", "web")));
    git.syncOthers();

    TraceFault.Output found = git.release();
    assertThat(found.way()).isEqualTo("git");
    assertThat(found.fix().revert()).startsWith(bad);
    assertThat(found.origin().english())
        .contains(
            bad + " by chen (\"Tune the api\")",
            "containers.api.image from registry.example/api:v2 to registry.example/api:v9",
            FILE + ":15",
            "synced at");
    assertThat(found.note().english()).isEmpty();
    assertThat(found.deployer().goodSync()).isZero();
    assertThat(found.deployer().laterSyncs()).containsExactly(harmless);

    TraceFault.Output hashOnly = git.releaseWithoutRepository();
    assertThat(hashOnly.way()).isEqualTo("pause");
    assertThat(hashOnly.origin().english()).contains("to " + bad).doesNotContain(harmless, "chen");
    assertThat(hashOnly.deployer().goodSync()).isZero();
  }

  @Test
  void theSyncOfAChartFromAHelmRepositoryIsFoundByItsTime() throws IOException {
    git = new DeployedFromGit(shop, folder, "chart: shop");
    git.publish("1.7.0");
    git.sync(GOOD);
    git.publish("1.8.0-rc.12");
    git.sync(BAD);

    assertThat(git.release().way()).isEqualTo("pause");
    assertThat(git.release().origin().english()).contains("from 1.7.0 to 1.8.0-rc.12");
    assertThat(git.release().deployer().goodSync()).isZero();
  }

  @Test
  void aMergedPullRequestIsNamedWithItsAuthor() throws IOException {
    deployManifest();
    git.project().commit("tune", "chen", "Tune the api", Map.of(FILE, BAD));
    String merge =
        git.project()
            .merge(
                git.project().open("tune", "main", "chen", "Tune", "").number(),
                "dana",
                HostedProject.Method.MERGE);
    git.commit("dana", "Explain the shop", Map.of("README.md", "A shop."));
    git.sync(BAD);

    assertThat(git.release().fix().revert()).isEqualTo(merge);
    assertThat(git.release().origin().english()).contains("by chen (\"Tune the api\")", "/pull/1");
  }

  @Test
  void whatElseTheCommitChangedIsSaidAndNoSecretIsShown() throws IOException {
    deployManifest();
    String both = BAD.replace("first-word", "second-word").replace("replicas: 2", "replicas: 3");
    git.commit(
        "chen", "Tune the api", Map.of(FILE, both, "apps/shop/notes.txt", "x", "ci/build.sh", "y"));
    git.sync(both);

    TraceFault.Output found = git.release();
    assertThat(found.note().english())
        .contains(
            "Deployment/api spec.replicas",
            "apps/shop/notes.txt",
            "ci/build.sh are outside the declared paths");
    assertThat(Json.write(found)).contains("PAYMENTS").doesNotContain("first-word", "second-word");
  }

  @Test
  void twoCommitsInOneReleaseAreADoubt() throws IOException {
    deployManifest();
    String first = git.commit("chen", "Release v9", Map.of(FILE, BAD));
    String second = release(BAD.replace("96Mi", "90Mi"));

    TraceFault.Output found = git.release();
    assertThat(found.fix()).isEqualTo(TraceFault.GitFix.NONE);
    assertThat(found.note().english())
        .contains("a person has to choose", first, second, FILE + ":15", FILE + ":18");
  }

  @Test
  void aLaterCommitOnTheSameLineIsACorrectionUntilItIsDeployedAndFailsToo() throws IOException {
    deployManifest();
    release(BAD);
    String next = GOOD.replace(":v2", ":v10");
    git.commit("chen", "Try again", Map.of(FILE, next));
    assertThat(git.release().way()).isEqualTo("corrected");

    git.sync(next);
    assertThat(git.release().way()).isEqualTo("pause");
    assertThat(git.release().note().english())
        .contains("conflicts with the fix at " + FILE + ":15");
  }

  @Test
  void aTagOfAKustomizationIsFoundAndThatOfAnotherEnvironmentIsNot() throws IOException {
    String overlay =
        "resources: [../base]\nimages:\n  - name: registry.example/api\n    newTag: v2\n";
    deploy(
        "path: apps/prod",
        Map.of(
            "apps/base/api.yaml",
            GOOD,
            "apps/prod/kustomization.yaml",
            overlay,
            "apps/staging/kustomization.yaml",
            overlay));
    String bad =
        git.commit(
            "chen",
            "Release v9",
            Map.of("apps/prod/kustomization.yaml", overlay.replace("v2", "v9")));
    git.commit(
        "dana", "Stage v9", Map.of("apps/staging/kustomization.yaml", overlay.replace("v2", "v9")));
    git.sync(BAD);

    assertThat(git.release().fix().revert()).startsWith(bad);
    assertThat(git.memory("144Mi").fix())
        .isEqualTo(
            new TraceFault.GitFix(
                "deploy",
                "main",
                "",
                "apps/base/api.yaml",
                "Deployment/api spec.template.spec.containers.api.resources.limits.memory",
                "96Mi",
                "144Mi"));
  }

  @Test
  void aValueOfAChartIsFoundByTheNameOfItsWorkload() throws IOException {
    deployChart();
    String values = VALUES.replaceFirst("v2", "v9");
    String bad =
        git.commit("chen", "Release the api", Map.of("apps/shop/values-prod.yaml", values));
    git.commit(
        "dana",
        "Release the web",
        Map.of(
            "apps/shop/values-prod.yaml",
            values.replace("v2", "v9"),
            "apps/shop/values-staging.yaml",
            values));
    git.sync(BAD);

    assertThat(git.release().fix().revert()).startsWith(bad);
    assertThat(git.replicas(4).fix())
        .extracting(TraceFault.GitFix::file, TraceFault.GitFix::field, TraceFault.GitFix::to)
        .containsExactly("apps/shop/values-prod.yaml", "api.replicaCount", "4");
    assertThat(git.memory("144Mi").note().english())
        .contains("was not found in Git", "in apps/shop/");
  }

  @Test
  void aChangedTemplateIsBlamedByItsTimeAndThatIsSaid() throws IOException {
    deployChart();
    String bad =
        git.commit(
            "chen", "Refactor", Map.of("apps/shop/templates/api.yaml", TEMPLATE + "# other\n"));
    git.commit("dana", "Explain", Map.of("apps/shop/README.md", "A chart."));
    git.sync(BAD);

    assertThat(git.release().fix().revert()).startsWith(bad);
    assertThat(git.release().origin().english()).contains("Only its time links it");
  }

  @Test
  void aLoweredAmountIsRevertedButARaisedOneIsRaisedFurther() throws IOException {
    deployManifest();
    String lowered = release(GOOD.replace("replicas: 2", "replicas: 0"));
    assertThat(git.replicas(1).fix().revert()).startsWith(lowered);

    release(GOOD.replace("96Mi", "128Mi"));
    assertThat(git.memory("192Mi").fix())
        .extracting(TraceFault.GitFix::revert, TraceFault.GitFix::from, TraceFault.GitFix::to)
        .containsExactly("", "128Mi", "192Mi");
  }

  @Test
  void aValueInTwoPlacesIsLeftToAPerson() throws IOException {
    deploy("path: apps/shop", Map.of(FILE, GOOD, "apps/shop/patch.yaml", GOOD));

    assertThat(git.memory("144Mi").way()).isEqualTo("pause");
    assertThat(git.memory("144Mi").note().english())
        .contains(FILE + ":18", "apps/shop/patch.yaml:18");
  }

  @Test
  void aChangeByHandBlamesNoCommit() throws IOException {
    deployManifest();
    release(GOOD.replace("replicas: 2", "replicas: 3"));
    shop.edit(shop.deployed("api"), deployment -> deployment.getSpec().setReplicas(0));

    assertThat(git.replicas(3).way()).isEqualTo("corrected");
    assertThat(git.replicas(3).origin().english()).isEmpty();
    assertThat(git.replicas(3).note().english())
        .contains("Git has another value than the cluster: 3, at " + FILE + ":6");
  }

  @Test
  void theEditOfAFileInAConfigMapIsReverted() throws IOException {
    String settings =
        "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: edge\ndata:\n  mode: fast\n  proxy.cfg: |\n    defaults\n      timeout server 30s\n";
    deploy("path: apps/shop", Map.of(FILE, GOOD, "apps/shop/edge.yaml", settings));
    assertThat(git.editOf(settings).fix()).isEqualTo(TraceFault.GitFix.NONE);

    String typo = settings.replace("30s", "30");
    String bad = git.commit("chen", "Tune the edge", Map.of("apps/shop/edge.yaml", typo));
    TraceFault.Output found = git.editOf(typo);
    assertThat(found.fix().revert()).startsWith(bad);
    assertThat(found.origin().english())
        .contains("changed data.proxy.cfg, at apps/shop/edge.yaml:7");
  }
}

package dev.tasuki.activities.tests.kubernetes;

import static dev.tasuki.activities.tests.kubernetes.Refusals.assertStale;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.catalogue.argocd.ReadPauseStatus;
import dev.tasuki.catalogue.gitops.MergeFix;
import dev.tasuki.catalogue.gitops.TraceFault;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.sandbox.git.HostedProject;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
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
      GOOD.replace(":v2", ":{{ .Values.api.tag }}")
          .replace("replicas: 2", "replicas: {{ .Values.api.replicaCount }}");
  private static final String CHART = "apps/shop/Chart.yaml";
  private static final String CHART_FILE = "apiVersion: v2\nname: shop\nversion: 1.0.0\n";
  private static final String TEMPLATE_FILE = "apps/shop/templates/api.yaml";
  private static final String OVERLAY =
      "resources: [../base]\nimages:\n  - name: registry.example/api\n    newTag: v2\n";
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
            CHART,
            CHART_FILE,
            TEMPLATE_FILE,
            TEMPLATE,
            "apps/shop/values-prod.yaml",
            VALUES,
            "apps/shop/values-staging.yaml",
            VALUES));
  }

  private void deployOverlay() throws IOException {
    deploy(
        "path: apps/prod",
        Map.of(
            "apps/base/api.yaml",
            GOOD,
            "apps/base/kustomization.yaml",
            "resources: [api.yaml]\n",
            "apps/prod/kustomization.yaml",
            OVERLAY,
            "apps/staging/kustomization.yaml",
            OVERLAY));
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
            "synced at");
    assertThat(found.note().english()).contains(FILE + ":15");
    assertThat(git.propose(found.fix())).isEqualTo(Map.of(FILE, GOOD));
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
    assertThat(git.release().note().english()).contains("follows shop main, which is no branch");
    assertThat(git.release().origin().english()).contains("from 1.7.0 to 1.8.0-rc.12");
    assertThat(git.release().deployer().goodSync()).isZero();
  }

  @Test
  void aMergeIsNamedAsThatMergeWithTheCommitThatMadeTheChange() throws IOException {
    deployManifest();
    git.project().commit("tune", "chen", "Tune the api", Map.of(FILE, BAD));
    git.project().commit("tune", "sato", "Explain the tuning", Map.of("NOTES.md", "Tuned."));
    String merge =
        git.project()
            .merge(
                git.project().open("tune", "main", "chen", "Tune", "").number(),
                "dana",
                HostedProject.Method.MERGE);
    git.commit("dana", "Explain the shop", Map.of("README.md", "A shop."));
    git.sync(BAD);

    assertThat(git.release().fix().revert()).isEqualTo(merge);
    assertThat(git.release().origin().english())
        .contains("The merge " + merge.substring(0, 7), "by chen (\"Tune the api\")", "/pull/1")
        .doesNotContain("sato");
  }

  @Test
  void onlyTheReleaseIsUndoneAndNoSecretIsShown() throws IOException {
    deployManifest();
    String both = BAD.replace("first-word", "second-word").replace("replicas: 2", "replicas: 3");
    git.commit(
        "chen", "Tune the api", Map.of(FILE, both, "apps/shop/notes.txt", "x", "ci/build.sh", "y"));
    git.sync(both);

    TraceFault.Output found = git.release();

    assertThat(git.propose(found.fix()))
        .isEqualTo(Map.of(FILE, GOOD.replace("replicas: 2", "replicas: 3")));
    assertThat(Json.write(List.of(found, git.preview(found.fix()))))
        .contains("PAYMENTS")
        .doesNotContain("first-word", "second-word");
  }

  @Test
  void ofTwoCommitsInOneReleaseTheCauseChooses() throws IOException {
    deployManifest();
    String first = git.commit("chen", "Release v9", Map.of(FILE, BAD));
    String second = release(BAD.replace("96Mi", "90Mi"));

    assertThat(git.release().origin().english()).contains(first, second);
    assertThat(git.release().fix().faults()).hasSize(2);
    assertThat(git.release("image-missing").fix().revert()).startsWith(first);
    TraceFault.Output killed = git.release("memory-limit");
    assertThat(killed.fix().revert()).startsWith(second);
    assertThat(killed.note().english()).contains("also changed containers.api.image, which stays");
    assertThat(git.propose(killed.fix())).isEqualTo(Map.of(FILE, BAD));
  }

  @Test
  void aLaterCommitOnTheSameLineIsACorrectionUntilItIsDeployedAndFailsToo() throws IOException {
    deployManifest();
    String bad = release(BAD);
    String next = GOOD.replace(":v2", ":v10");
    git.commit("chen", "Try again", Map.of(FILE, next));

    assertThat(git.release().way()).isEqualTo("corrected");

    git.sync(next);

    assertThat(git.release().fix().revert()).startsWith(bad);
    assertThat(git.propose(git.release().fix())).isEqualTo(Map.of(FILE, GOOD));
  }

  @Test
  void aCommitBeyondTheFirstFetchIsFound() throws IOException {
    deployManifest();
    String bad = release(BAD);
    for (int i = 0; i < 230; i++) {
      git.commit("dana", "Note " + i, Map.of("apps/shop/notes.txt", "Note " + i));
    }
    git.syncOthers();

    assertThat(git.release().fix().revert()).startsWith(bad);
    assertThat(git.propose(git.release().fix())).isEqualTo(Map.of(FILE, GOOD));
  }

  @Test
  void aTagOfAKustomizationIsFoundAndThatOfAnotherEnvironmentIsNot() throws IOException {
    deployOverlay();
    String bad =
        git.commit(
            "chen",
            "Release v9",
            Map.of("apps/prod/kustomization.yaml", OVERLAY.replace("v2", "v9")));
    git.commit(
        "dana", "Stage v9", Map.of("apps/staging/kustomization.yaml", OVERLAY.replace("v2", "v9")));
    git.sync(BAD);

    TraceFault.GitFix fix = git.release().fix();

    assertThat(fix.revert()).startsWith(bad);
    assertThat(git.propose(fix)).isEqualTo(Map.of("apps/prod/kustomization.yaml", OVERLAY));
    assertThat(git.preview(fix).effects())
        .contains(
            "once rendered, changes containers.api.image from registry.example/api:v9 to registry.example/api:v2 in Deployment/api")
        .anyMatch(line -> line.startsWith("changes no other application"));
  }

  @Test
  void theApprovalRestsOnAllThatShareAnEditedBase() throws IOException {
    deployOverlay();
    TraceFault.GitFix fix = git.memory("144Mi").fix();

    assertThat(fix)
        .extracting(TraceFault.GitFix::field, TraceFault.GitFix::from, TraceFault.GitFix::to)
        .containsExactly(
            "Deployment/api spec.template.spec.containers.api.resources.limits.memory",
            "96Mi",
            "144Mi");
    assertThat(git.propose(fix)).containsOnlyKeys("apps/base/api.yaml");
    Look first = git.preview(fix);
    assertThat(first.effects()).contains("ALSO changes apps/staging/");

    git.addApplication("preview", "path: apps/base");
    Look second = git.preview(fix);

    assertThat(second.effects())
        .anyMatch(line -> line.matches("ALSO changes .*/preview, apps/staging/"));
    assertThat(second.facts().get(MergeFix.OTHERS))
        .isNotEqualTo(first.facts().get(MergeFix.OTHERS));
    assertThat(second.facts().get(MergeFix.RENDERED))
        .isEqualTo(first.facts().get(MergeFix.RENDERED));
  }

  @Test
  void aLongerListOfOthersAsksAgainAndAShorterOneDoesNot() throws IOException {
    deployOverlay();
    TraceFault.GitFix fix = git.memory("144Mi").fix();
    git.propose(fix);
    Look first = git.preview(fix);
    git.commit("dana", "Add a preview", Map.of("apps/preview/kustomization.yaml", OVERLAY));

    assertStale(() -> git.merge(fix, first), "others", "apps/preview/");

    Look second = git.preview(fix);
    git.commit(
        "dana", "Empty the staging", Map.of("apps/staging/kustomization.yaml", "resources: []\n"));
    assertThat(git.preview(fix).effects()).contains("ALSO changes apps/preview/");
    git.merge(fix, second);

    assertThat(git.memory("144Mi").way()).isEqualTo("corrected");
  }

  @Test
  void theSameLinesWithAnotherRenderedDifferenceAskAgain() throws IOException {
    deployChart();
    git.commit(
        "chen",
        "Release v9",
        Map.of("apps/shop/values-prod.yaml", VALUES.replaceFirst("v2", "v9")));
    git.sync(BAD);
    TraceFault.GitFix fix = git.release().fix();
    git.propose(fix);
    Look approved = git.preview(fix);
    git.commit(
        "dana",
        "Add a worker",
        Map.of("apps/shop/templates/worker.yaml", TEMPLATE.replace("name: api", "name: worker")));

    assertThat(git.preview(fix).facts())
        .containsEntry("difference", approved.facts().get("difference"));
    assertStale(() -> git.merge(fix, approved), "rendered");
  }

  @Test
  void aFixThatALaterCommitOverridesIsNotMerged() throws IOException {
    deployOverlay();
    TraceFault.GitFix fix = git.memory("144Mi").fix();
    git.propose(fix);
    String patch =
        "patches:\n  - target: { name: api }\n    patch: '- {op: add, path: /spec/template/spec/containers/0/resources/limits/memory, value: 96Mi}'\n";
    git.commit("dana", "Pin the limit", Map.of("apps/prod/kustomization.yaml", OVERLAY + patch));

    assertThatThrownBy(() -> git.preview(fix)).hasMessageContaining("would still render as 96Mi");
  }

  @Test
  void aValueOfAChartIsSetWhereItWins() throws IOException {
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
    assertThat(git.propose(git.release().fix()))
        .isEqualTo(
            Map.of(
                "apps/shop/values-prod.yaml", values.replace("v2", "v9").replaceFirst("v9", "v2")));
  }

  @Test
  void aValueOfTheApplicationItselfIsHandedOverByItsName() throws IOException {
    deploy(
        "path: apps/shop, helm: { valuesObject: { api: { replicaCount: 2 } } }",
        Map.of(
            CHART,
            CHART_FILE,
            TEMPLATE_FILE,
            TEMPLATE,
            "apps/shop/values.yaml",
            VALUES.replaceFirst("Count: 2", "Count: 1")));

    assertThat(git.replicas(4).way()).isEqualTo("manual");
    assertThat(git.replicas(4).note().english())
        .contains("spec.source.helm.valuesObject.api.replicaCount of Application");
  }

  @Test
  void aFaultInATemplateIsUndoneAloneWhateverDiffersAtEachRendering() throws IOException {
    deployChart();
    String secret =
        "apiVersion: v1\nkind: Secret\nmetadata: { name: api }\nstringData: { key: {{ randAlphaNum 24 }} }\n";
    String probe = "          readinessProbe:\n            tcpSocket: { port: 9 }\n";
    String bad =
        git.commit(
            "chen",
            "Refactor",
            Map.of(
                TEMPLATE_FILE,
                TEMPLATE + "          {{- if true }}\n" + probe + "          {{- end }}\n",
                "apps/shop/templates/secret.yaml",
                secret));
    git.sync(GOOD + probe);

    TraceFault.Output found = git.release();

    assertThat(found.note().english()).contains("revert all of commit " + bad, "wholeCommit=true");
    assertThat(git.propose(found.fix())).isEqualTo(Map.of(TEMPLATE_FILE, TEMPLATE));
    Look approval = git.preview(found.fix());
    assertThat(approval.effects()).noneMatch(line -> line.contains("Secret"));
    assertThat(git.preview(found.fix()).facts()).isEqualTo(approval.facts());
  }

  @Test
  void whatCannotBeRenderedGetsNoPullRequest() throws IOException {
    deploy(
        "path: apps/shop", Map.of(CHART, CHART_FILE, TEMPLATE_FILE, "{{ fail \"no cluster\" }}"));
    git.commit("chen", "Refactor", Map.of(TEMPLATE_FILE, "{{ fail \"still no cluster\" }}"));
    git.sync(BAD);

    TraceFault.Output found = git.release();

    assertThat(found.fix()).isEqualTo(TraceFault.GitFix.NONE);
    assertThat(found.note().english()).contains("cannot render Application", "still no cluster");
    assertThat(found.origin().english()).contains("with the sync from").doesNotContain("chen");
  }

  @Test
  void aChartThatCannotBeFetchedIsNotTakenForABrokenCommit() throws IOException {
    deployChart();
    String dependency =
        "dependencies: [{ name: cache, version: 1.0.0, repository: '%s' }]\n"
            .formatted(git.deadCharts);
    git.commit(
        "dana",
        "Add a cache",
        Map.of(
            CHART,
            CHART_FILE + dependency,
            "apps/shop/values-prod.yaml",
            VALUES.replace("v2", "v9")));
    git.commit("chen", "Drop the cache", Map.of(CHART, CHART_FILE));
    git.sync(BAD);

    assertThatThrownBy(git::release).hasMessageContaining("The chart cache could not be fetched");
  }

  @Test
  void aPauseEndsOnlyWhenNoBadValueIsRendered() throws IOException {
    deployChart();
    String file = "apps/shop/values-prod.yaml";
    for (String tag : List.of("v9", "v10")) {
      git.commit("chen", "Release " + tag, Map.of(file, VALUES.replaceFirst("v2", tag)));
      git.sync(GOOD.replace(":v2", ":" + tag));
    }
    TraceFault.GitFix fix = git.release().fix();

    git.commit("dana", "Explain", Map.of("README.md", "A chart."));
    assertThat(git.pauseStatus(fix).summary().english()).contains("still has the fault", "api:v10");
    git.commit("chen", "Go back", Map.of(file, VALUES.replaceFirst("v2", "v9")));
    assertThat(git.pauseStatus(fix).state()).isEqualTo("faulty");
    git.commit(
        "chen",
        "Release v11",
        Map.of(
            file,
            VALUES.replaceFirst("v2", "v11"),
            "apps/shop/templates/banner.yaml",
            "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: banner }\n"));
    ReadPauseStatus.Output status = git.pauseStatus(fix);

    assertThat(status.state()).isEqualTo("corrected");
    assertThat(status.seen()).isTrue();
    assertThat(status.released()).containsExactly("ConfigMap/banner", "Deployment/api");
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
  void anAmountThatWasRaisedOnlyHalfwayGoesBackToTheGoodOne() throws IOException {
    deployManifest();
    String lowered = release(GOOD.replace("96Mi", "16Mi"));
    release(GOOD.replace("96Mi", "32Mi"));

    TraceFault.GitFix fix = git.memory("48Mi").fix();

    assertThat(fix.revert()).startsWith(lowered);
    assertThat(git.propose(fix)).isEqualTo(Map.of(FILE, GOOD));
  }

  @Test
  void aNewOverrideIsRemovedWithoutTheOneBesideIt() throws IOException {
    String values = "apps/shop/values-prod.yaml";
    String block = "web: {}\napi:\n  limits:\n    memory: 16Mi\n    cpu: 2\n";
    String limits =
        "memory: {{ .Values.api.limits.memory }}\n              cpu: {{ .Values.api.limits.cpu }}";
    deploy(
        "path: apps/shop, helm: { valueFiles: [values-prod.yaml] }",
        Map.of(
            CHART,
            CHART_FILE,
            TEMPLATE_FILE,
            GOOD.replace("memory: 96Mi", limits),
            "apps/shop/values.yaml",
            "api: { limits: { memory: 96Mi, cpu: 1 } }\n",
            values,
            "web: {}\n"));
    git.commit("chen", "Set limits", Map.of(values, block));
    git.sync(GOOD.replace("96Mi", "16Mi"));

    assertThat(git.propose(git.memory("24Mi").fix()))
        .isEqualTo(Map.of(values, block.replace("    memory: 16Mi\n", "")));
  }

  @Test
  void aVariableIsRestoredWholeAndAPartialCorrectionIsCalledOne() throws IOException {
    deployManifest();
    String bad =
        GOOD.replace("value: first-word", "valueFrom: { secretKeyRef: { name: a, key: b } }");
    release(bad);
    assertThat(git.propose(git.release("config-missing").fix())).isEqualTo(Map.of(FILE, GOOD));

    git.commit("chen", "Try another key", Map.of(FILE, bad.replace("key: b", "key: c")));
    assertThat(git.release().note().english()).contains("some of the faulty fields, but not");
  }

  @Test
  void aFileThatWasIndentedAnewLosesNothingByTheFix() throws IOException {
    deployManifest();
    String lacking = GOOD.substring(0, GOOD.indexOf("          env:"));
    release(lacking);
    release(lacking.replace("\n        ", "\n      ").replace("replicas: 2", "replicas: 3"));

    TraceFault.GitFix fix = git.release().fix();
    git.propose(fix);

    assertThat(git.preview(fix).effects())
        .filteredOn(line -> line.startsWith("once rendered"))
        .hasSize(2)
        .allMatch(line -> line.contains("env.PAYMENTS"));
  }

  @Test
  void anAddedBlockIsRemovedAfterItsFileWasIndentedAnew() throws IOException {
    deployManifest();
    String probed = GOOD + "          readinessProbe:\n            tcpSocket: { port: 9 }\n";
    release(probed);
    release(probed.replace("  ", "    ").replace("- name", "-   name"));

    assertThat(git.propose(git.release().fix()))
        .isEqualTo(Map.of(FILE, GOOD.replace("  ", "    ").replace("- name", "-   name")));
  }

  @Test
  void aChangeByHandBlamesNoCommit() throws IOException {
    deployManifest();
    release(GOOD.replace("replicas: 2", "replicas: 3"));
    shop.edit(shop.deployed("api"), deployment -> deployment.getSpec().setReplicas(0));

    assertThat(git.replicas(3).way()).isEqualTo("corrected");
    assertThat(git.replicas(3).origin().english()).isEmpty();
    assertThat(git.replicas(3).note().english())
        .contains("Git has another value of spec.replicas than the cluster: 3");
  }

  @Test
  void aChecksumThatWasChangedByHandGoesBackWithItsSetting() throws IOException {
    String settings =
        "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: edge\ndata:\n  port: '7000'\n";
    String api =
        GOOD.replace(
                "metadata: { labels: { app: api } }",
                "metadata:\n      labels: { app: api }\n      annotations:\n        checksum/edge: one\n        team: shop")
            + "          envFrom: [{ configMapRef: { name: edge } }]\n";
    deploy("path: apps/shop", Map.of(FILE, api, "apps/shop/edge.yaml", settings));
    String bad = settings.replace("7000", "7001");
    String renamed = api.replace("team: shop", "team: checkout");
    git.commit(
        "chen",
        "Move the port",
        Map.of(FILE, renamed.replace(": one", ": two"), "apps/shop/edge.yaml", bad));

    assertThat(git.propose(git.editOf(bad).fix()))
        .isEqualTo(Map.of(FILE, renamed, "apps/shop/edge.yaml", settings));
  }

  @Test
  void theEditOfAFileInAConfigMapIsReverted() throws IOException {
    String settings =
        "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: edge\ndata:\n  mode: fast\n  proxy.cfg: |\n    defaults\n      timeout server 30s\n";
    deploy("path: apps/shop", Map.of(FILE, GOOD, "apps/shop/edge.yaml", settings));
    assertThat(git.editOf(settings).way()).isEqualTo("pause");

    String typo = settings.replace("30s", "30");
    String bad = git.commit("chen", "Tune the edge", Map.of("apps/shop/edge.yaml", typo));
    TraceFault.Output found = git.editOf(typo);
    assertThat(found.fix().revert()).startsWith(bad);
    assertThat(found.origin().english()).contains("changed data.proxy.cfg.");
    assertThat(git.propose(found.fix())).isEqualTo(Map.of("apps/shop/edge.yaml", settings));
  }
}

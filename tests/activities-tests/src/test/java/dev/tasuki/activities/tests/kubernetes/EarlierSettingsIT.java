package dev.tasuki.activities.tests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import dev.tasuki.catalogue.gitops.TraceFault;
import dev.tasuki.testing.RenderTools;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Where settings were changed outside Git, each commit is rendered with those that it had. */
class EarlierSettingsIT {
  private static final String GOOD =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: api
      spec:
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec:
            nodeSelector: { pool: none }
            containers:
              - name: api
                image: registry.example/api:v2
      """;
  private static final String BAD = GOOD.replace(":v2", ":v9");
  private static final String OLD = "apps/shop/api.yaml";
  private static final String NEW = "apps/services/shop/api.yaml";
  private static final String FIRST = "apps/shop/first.yaml";
  private static final String SECOND = "apps/shop/second.yaml";

  @RegisterExtension private final Shop shop = Shop.withNodes(0);
  @TempDir private Path folder;
  private DeployedFromGit git;

  @AfterEach
  void close() {
    git.close();
  }

  private void deploy(String source, Map<String, String> files) throws IOException {
    git = new DeployedFromGit(shop, folder, source);
    git.commit("dana", "Deploy the shop", files);
    git.sync(GOOD);
  }

  /** With the first of two value files. The second has a tag that never ran. */
  private void deployChart() throws IOException {
    Map<String, String> files = new HashMap<>(Map.of(FIRST, "tag: v2\n", SECOND, "tag: v1\n"));
    files.put("apps/shop/Chart.yaml", "apiVersion: v2\nname: shop\nversion: 1.0.0\n");
    files.put("apps/shop/templates/api.yaml", GOOD.replace(":v2", ":{{ .Values.tag }}"));
    deploy(chart("valueFiles: [first.yaml]"), files);
  }

  private static String chart(String settings) {
    return "path: apps/shop, helm: { " + settings + " }";
  }

  private String ship(String file, String content) {
    String commit = git.commit("chen", "Ship", Map.of(file, content));
    git.sync(BAD);
    return commit;
  }

  private String move(String content) {
    git.configure("path: apps/services/shop");
    return git.commit("dana", "Move the folder", Map.of(OLD, "", NEW, content));
  }

  private TraceFault.Output assertUndone(String commit, String file, String content) {
    TraceFault.Output found = git.release();
    assertThat(found.origin().english())
        .as(found.note().english())
        .contains("Commit " + commit, "from registry.example/api:v2 to registry.example/api:v9");
    assertThat(found.way()).as(found.note().english()).isEqualTo("git");
    assertThat(git.propose(found.fix())).isEqualTo(Map.of(file, content));
    return found;
  }

  private void assertNoCommitIsBlamed(String... why) {
    TraceFault.Output found = git.release();
    assertThat(found.way()).isNotEqualTo("git");
    assertThat(found.origin().english()).doesNotContain("Commit");
    assertThat(found.note().english()).contains(why);
  }

  @Test
  void aFaultIsRestoredInTheFolderToWhichItHasMoved() throws IOException {
    deploy(
        "path: apps/shop",
        Map.of(OLD, GOOD, "apps/shop/kustomization.yaml", "resources: [api.yaml]"));
    String bad = ship(OLD, BAD);
    git.configure("path: apps/services/shop");
    git.commit(
        "dana",
        "Move the folder",
        Map.of(
            OLD,
            "",
            NEW,
            BAD,
            "apps/shop/kustomization.yaml",
            "",
            "apps/services/shop/kustomization.yaml",
            "resources: [api.yaml]"));
    git.syncOthers();

    TraceFault.Output found = assertUndone(bad, NEW, GOOD);
    assertThat(found.note().english()).isEqualTo("The fix edits " + NEW + ":13.");
    assertThat(found.deployer().goodSync()).isZero();
  }

  @Test
  void aFaultAndAMoveMayComeWithOneSync() throws IOException {
    deploy("path: apps/shop", Map.of(OLD, GOOD));
    String bad = git.commit("chen", "Ship", Map.of(OLD, BAD));
    move(BAD);
    git.sync(BAD);

    assertThat(assertUndone(bad, NEW, GOOD).note().english()).contains("outside Git: path.");
  }

  @Test
  void theMoveItselfMayBringTheFault() throws IOException {
    deploy("path: apps/shop", Map.of(OLD, GOOD));
    String bad = move(BAD);
    git.sync(BAD);

    assertThat(assertUndone(bad, NEW, GOOD).origin().english()).doesNotContain("In Application");
  }

  @Test
  void aCommitThatPreparedAnotherValueFileIsNotBlamed() throws IOException {
    deployChart();
    String bad = ship(FIRST, "tag: v9\n");
    String harmless = git.commit("dana", "Catch up", Map.of(SECOND, "tag: v9\n"));
    git.configure(chart("valueFiles: [second.yaml]"));
    git.syncOthers();
    git.configure(chart("valueFiles: [second.yaml], parameters: [{ name: other, value: x }]"));
    git.syncOthers();

    assertThat(assertUndone(bad, SECOND, "tag: v2\n").origin().english()).doesNotContain(harmless);
  }

  @Test
  void aHarmlessSettingInTheFaultySyncDoesNotHideTheCommit() throws IOException {
    deployChart();
    git.configure(chart("valueFiles: [first.yaml], parameters: [{ name: other, value: x }]"));
    String bad = ship(FIRST, "tag: v9\n");

    assertThat(assertUndone(bad, FIRST, "tag: v2\n").note().english()).doesNotContain("outside");
  }

  @Test
  void aFaultThatCameWithASettingBlamesNoCommit() throws IOException {
    deployChart();
    git.commit("dana", "Try v9", Map.of(SECOND, "tag: v9\n"));
    git.configure(chart("valueFiles: [second.yaml]"));
    git.sync(BAD);
    assertNoCommitIsBlamed("changed outside Git: helm.valueFiles.");
  }

  @Test
  void aParameterThatOverridesGitBlamesNoCommit() throws IOException {
    deployChart();
    git.configure(chart("valueFiles: [first.yaml], parameters: [{ name: tag, value: v9 }]"));
    ship(FIRST, "tag: v3\n");

    assertNoCommitIsBlamed("changed outside Git: helm.parameters.");
  }

  @Test
  void theFaultySyncIsFoundBehindANewSource() throws IOException {
    deployChart();
    String bad = ship(FIRST, "tag: v9\n");
    git.commit("dana", "Split the values", Map.of(FIRST, "", "apps/values/shop.yaml", "tag: v9\n"));
    git.configure("ref: values", chart("valueFiles: [$values/apps/values/shop.yaml]"));
    git.syncOthers();

    assertThat(assertUndone(bad, "apps/values/shop.yaml", "tag: v2\n").deployer().goodSync())
        .isZero();
  }

  @Test
  void theTemplateOfAnApplicationSetMayFollowTheMove() throws IOException {
    deploy("path: apps/shop", Map.of(OLD, GOOD));
    String bad = ship(OLD, BAD);
    move(BAD);
    git.generateFromList();
    git.syncOthers();

    assertThat(assertUndone(bad, NEW, GOOD).note().english()).doesNotContain("could not");
  }

  @Test
  void thePastIsRenderedWithTheVersionOfTheChartThatItHad() throws Exception {
    Path charts = Files.createDirectories(folder.resolve("charts"));
    Path chart = Files.createDirectories(folder.resolve("shop/templates")).getParent();
    Files.writeString(chart.resolve("Chart.yaml"), "apiVersion: v2\nname: shop\nversion: 1.0.0\n");
    for (String tag : List.of("{{ .Values.tag }}", "{{ .Values.tag | replace `v2` `v1` }}")) {
      Files.writeString(chart.resolve("templates/api.yaml"), GOOD.replace(":v2", ":" + tag));
      helm(charts, "package", "../shop", "--version", tag.contains("|") ? "2.0.0" : "1.0.0");
    }
    helm(charts, "repo", "index", ".");
    git = new DeployedFromGit(shop, folder, "path: apps/shop");
    InetSocketAddress address =
        new InetSocketAddress(
            InetAddress.getLoopbackAddress(), URI.create(git.deadCharts).getPort());
    HttpServer server =
        SimpleFileServer.createFileServer(address, charts, SimpleFileServer.OutputLevel.NONE);
    server.start();
    try {
      String source =
          "repoURL: '%s', chart: shop, helm: { valueFiles: [$values/%s] }, targetRevision: "
              .formatted(git.deadCharts, FIRST);
      git.configure(source + "1.0.0", "ref: values");
      git.commit("dana", "Deploy the shop", Map.of(FIRST, "tag: v2\n"));
      git.sync(GOOD);
      String bad = ship(FIRST, "tag: v9\n");
      git.configure(source + "2.0.0", "ref: values");
      git.syncOthers();

      TraceFault.Output found = git.release();
      assertThat(found.origin().english()).contains(bad, "from registry.example/api:v2 to");
      assertThat(found.note().english()).contains("No edit was found");
    } finally {
      server.stop(0);
    }
  }

  private static void helm(Path in, String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of(arguments));
    command.addFirst(RenderTools.path("helm").toString());
    assertThat(new ProcessBuilder(command).directory(in.toFile()).start().waitFor()).isZero();
  }

  @Test
  void aFaultIsFixedOnTheBranchThatIsFollowedNow() throws IOException {
    deploy("path: apps/shop, targetRevision: retired", Map.of(OLD, GOOD));
    String bad = ship(OLD, BAD);
    git.configure("path: apps/shop");
    git.syncOthers();

    assertUndone(bad, OLD, GOOD);
  }

  @Test
  void earlierSettingsThatCannotBeRenderedAreNamed() throws IOException {
    deploy("path: apps/shop", Map.of(OLD, GOOD, "apps/shop/main.jsonnet", "{}"));
    ship(OLD, BAD);
    move(BAD);
    git.syncOthers();

    assertNoCommitIsBlamed("outside Git: path. Tasuki could not render the past", "is Jsonnet");
  }

  @Test
  void underFluxThePastOfAMovedFolderIsSaidToBeUnknown() throws IOException {
    git = new DeployedFromGit(shop, folder, "path: apps/other");
    git.followWithFlux("apps/shop");
    git.commit("dana", "Deploy the shop", Map.of(OLD, GOOD));
    git.sync(GOOD);
    ship(OLD, BAD);
    String moved = git.commit("dana", "Move the folder", Map.of(OLD, "", NEW, BAD));
    git.followWithFlux("apps/services/shop");

    assertNoCommitIsBlamed("could not render the past before commit " + moved, "has no apps/serv");
  }

  @Test
  void underFluxAnEarlierValueThatNeverRanIsNotQuoted() throws IOException {
    git = new DeployedFromGit(shop, folder, "path: apps/other");
    git.followWithFlux("apps/shop");
    git.commit("dana", "Deploy the shop", Map.of(OLD, GOOD, NEW, GOOD.replace(":v2", ":v1")));
    git.sync(GOOD);
    String bad = ship(OLD, BAD);
    assertThat(assertUndone(bad, OLD, GOOD).note().english()).doesNotContain("settings");

    git.commit("dana", "Catch up", Map.of(NEW, BAD));
    git.followWithFlux("apps/services/shop");

    assertNoCommitIsBlamed("The settings of Kustomization", "could not render the past as it was");
  }
}

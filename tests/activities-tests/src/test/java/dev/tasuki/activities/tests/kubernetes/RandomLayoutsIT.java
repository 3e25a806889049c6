package dev.tasuki.activities.tests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.git.CommitFixHandler;
import dev.tasuki.activities.git.GitRepositories;
import dev.tasuki.activities.gitops.TraceFaultHandler;
import dev.tasuki.activities.gitops.compare.Renderings;
import dev.tasuki.activities.gitops.render.program.RenderPrograms;
import dev.tasuki.activities.gitops.updaters.Updaters;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.activities.tests.layouts.OwnRendering;
import dev.tasuki.activities.tests.layouts.RandomHistory;
import dev.tasuki.catalogue.git.CommitFix;
import dev.tasuki.catalogue.gitops.TraceFault;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.sandbox.git.FakeGitServer;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.RenderTools;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * In generated layouts with one bad edit among harmless ones, the bad commit is named, and the fix
 * undoes that edit alone. {@code -Dtasuki.layouts=N -Dtasuki.layouts.seed=N} chooses the layouts.
 */
@Tag(LongSuite.RANDOM)
class RandomLayoutsIT {
  private static final int COUNT =
      Integer.getInteger("tasuki.layouts", LongSuite.isRunning() ? 300 : 6);
  private static final long FIRST = Long.getLong("tasuki.layouts.seed", 1);
  private static final String BRANCH = "tasuki/fix";
  private static final List<String> WITHOUT_A_FIX = new ArrayList<>();

  @RegisterExtension private final Shop shop = Shop.withNodes(0);
  @AutoClose private final FakeGitServer server = new FakeGitServer(FakeGitServer.Product.GITHUB);
  @TempDir private Path folder;

  static LongStream seeds() {
    // In these two, an edit that is right for production would harm staging.
    return LongStream.concat(LongStream.range(FIRST, FIRST + COUNT), LongStream.of(42, 96))
        .distinct();
  }

  @AfterAll
  static void nineteenOfTwentyGetAFix() {
    System.out.printf("%d of %d layouts got no fix%n", WITHOUT_A_FIX.size(), COUNT);
    WITHOUT_A_FIX.forEach(System.out::println);
    assertThat(WITHOUT_A_FIX).hasSizeLessThanOrEqualTo(COUNT / 20);
  }

  /**
   * Later layouts would otherwise have ever more Applications and Deployments beside them, and no
   * address left for a Service.
   */
  @AfterEach
  void removeTheObjects() {
    shop.client().apps().deployments().inNamespace(shop.namespace()).delete();
    shop.client().services().inNamespace(shop.namespace()).delete();
    shop.client()
        .genericKubernetesResources("argoproj.io/v1alpha1", "Application")
        .inNamespace(shop.namespace())
        .delete();
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void theFixUndoesTheBadEditAlone(long seed) throws IOException {
    CustomResources.install(shop, "application-crd.yaml", "argoproj.io/v1alpha1", "Application");
    RandomRelease release = new RandomRelease(seed, shop, server, folder);
    RandomHistory history = release.history();
    release.play();
    Systems systems = systems();
    GitRepositories repositories = new GitRepositories(systems);
    Renderings renderings =
        new Renderings(
            (_, _) -> shop.client(),
            systems,
            repositories,
            RenderPrograms.find(RenderTools.fetch()));

    TraceFault.Output found =
        new TraceFaultHandler(renderings, InstantSource.system())
            .read(diagnosed(history), RealAttempt.ungated());
    String said =
        "seed %d: %s. %s %s"
            .formatted(seed, history, found.origin().english(), found.note().english());
    if (!found.way().equals("git")) {
      WITHOUT_A_FIX.add(said);
      return;
    }
    String repository = found.fix().repository();
    assertThat(release.faulty()).as(said).containsKey(repository);
    assertThat(found.origin().english())
        .as(said)
        .contains(Objects.requireNonNull(release.faulty().get(repository)).substring(0, 7));

    commit(repositories, found.fix());
    OwnRendering fixed = release.render(release.filesWith(repository, BRANCH));
    OwnRendering wanted = release.render(history.filesWithoutTheFault());
    SortedMap<String, JsonNode> production = fixed.objects(OwnRendering.PRODUCTION);
    assertThat(faultyField(production, history)).as(said).endsWith(history.goodValue());
    assertThat(production).as(said).isEqualTo(wanted.objects(OwnRendering.PRODUCTION));
    SortedMap<String, JsonNode> staging = fixed.objects(OwnRendering.STAGING);
    if (!staging.equals(wanted.objects(OwnRendering.STAGING))) {
      assertThat(staging)
          .as(said)
          .isEqualTo(release.render(history.files()).objects(OwnRendering.STAGING));
    }
  }

  /** What a diagnosis proposes. It knows the good value only of a port. */
  private TraceFault.Input diagnosed(RandomHistory history) {
    if (history.blamesTheRelease()) {
      return input("Deployment/api", "roll-back", "", "");
    }
    return switch (history.faultySetting()) {
      case MEMORY -> input("Deployment/api", "raise-memory", "", "192Mi");
      case REPLICAS -> input("Deployment/api", "set-field", history.pointer(), "1");
      case TARGET_PORT -> input("Service/api", "set-field", history.pointer(), history.goodValue());
      default -> input("ConfigMap/api-settings", "set-field", "/data", "");
    };
  }

  private TraceFault.Input input(String object, String action, String field, String value) {
    long revision = action.equals("roll-back") ? 1 : 0;
    return new TraceFault.Input(
        shop.namespace(), object, action, field, "api", revision, value, shop.namespace(), "");
  }

  private static String faultyField(Map<String, JsonNode> objects, RandomHistory history) {
    return objects.entrySet().stream()
        .filter(object -> object.getKey().contains("/api"))
        .map(object -> object.getValue().at(history.pointer()).asText())
        .collect(Collectors.joining());
  }

  private static void commit(GitRepositories repositories, TraceFault.GitFix fix) {
    ObjectNode input = (ObjectNode) Json.read(Json.write(fix), JsonNode.class);
    input.remove("faults");
    input.put("branch", BRANCH).putArray("edits");
    var _ =
        new CommitFixHandler(repositories, InstantSource.system(), Updaters::apply)
            .act(Json.convert(input, CommitFix.Input.class), RealAttempt.ungated());
  }

  private Systems systems() throws IOException {
    String settings =
        """
        outbound: { allow-loopback: true }
        systems:
          git:
            kind: github
            url: "%s"
            token: "env:TOKEN"
            repositories:
              deploy: { project: acme/deploy, paths: [.] }
              values: { project: acme/values, paths: [.] }
        """
            .formatted(server.url());
    Path file = Files.writeString(folder.resolve("tasuki.yml"), settings);
    return new Systems(
        ConfigurationReader.read(file, new TreeMap<>()).configuration().orElseThrow().systems(),
        Secrets.of(Map.of("TOKEN", server.token()))::find);
  }
}

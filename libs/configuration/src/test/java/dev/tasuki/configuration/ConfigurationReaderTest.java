package dev.tasuki.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.tasuki.configuration.TasukiConfiguration.Listen;
import dev.tasuki.configuration.policy.Freeze;
import dev.tasuki.configuration.policy.GateRule;
import dev.tasuki.configuration.policy.Group;
import dev.tasuki.configuration.targets.ClusterAccess.Login;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.configuration.targets.PodWork;
import dev.tasuki.configuration.temporal.TemporalSettings;
import dev.tasuki.runs.breaker.StormLimits;
import dev.tasuki.runs.breaker.Storms;
import dev.tasuki.runs.signed.BreakGlass;
import dev.tasuki.runs.signed.ContainFirst;
import dev.tasuki.testing.JapaneseProblems;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ConfigurationReaderTest {
  @TempDir Path folder;

  static Stream<Path> mistakes() throws IOException, URISyntaxException {
    URL fixtures = ConfigurationReaderTest.class.getResource("invalid");
    if (fixtures == null) {
      throw new IOException("no fixtures");
    }
    try (Stream<Path> folders = Files.list(Path.of(fixtures.toURI()))) {
      return folders.sorted().toList().stream();
    }
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void everyMistakeIsToldWithItsPlaceAndWhatToDo(Path mistake) throws IOException {
    Loaded loaded = ConfigurationReader.read(mistake.resolve("tasuki.yml"), new TreeMap<>());
    assertThat(loaded.configuration()).isEmpty();
    assertThat(rendered(loaded, mistake))
        .isEqualTo(Files.readString(mistake.resolve("expected.txt")));
    JapaneseProblems.assertTranslated(loaded.problems());
  }

  @Test
  void theExampleOfTheDocumentIsRight() throws IOException {
    String page = Files.readString(page());
    int begin = page.indexOf("```yaml\n") + "```yaml\n".length();
    Loaded loaded = read(page.substring(begin, page.indexOf("```", begin)), Map.of());
    assertThat(loaded.problems()).isEmpty();
    TasukiConfiguration read = loaded.configuration().orElseThrow();
    assertThat(read.temporal()).isEqualTo(new TemporalSettings("temporal.internal:7233", "tasuki"));
    assertThat(read.clusters().get("prod-a"))
        .satisfies(cluster -> {
          assertThat(cluster.access().login())
              .isEqualTo(
                  new Login.Kubeconfig(
                      List.of(folder.resolve("secrets/prod-a.yml")), Optional.of("prod-a-reads")));
          assertThat(cluster.change().orElseThrow().login())
              .isEqualTo(
                  new Login.Kubeconfig(
                      List.of(folder.resolve("secrets/prod-a.yml")),
                      Optional.of("prod-a-changes")));
          assertThat(cluster.owner()).isEqualTo("@platform-sre");
        });
    assertThat(read.people().groupsOf("ben", Instant.parse("2026-11-28T00:00:00Z")))
        .containsExactly("@platform-sre");
    assertThat(read.people().groups().values())
        .extracting(Group::escalatesTo)
        .containsExactly("", "@chiefs");
    assertThat(read.policy().breakGlass()).contains(new BreakGlass("@chiefs", "@platform-sre"));
    assertThat(read.policy().gates()).extracting(GateRule::number).containsExactly(2, 1);
    assertThat(read.pods().images().values())
        .extracting(PodWork.Image::name, PodWork.Image::accounts, PodWork.Image::debug)
        .containsExactly(tuple("helm", List.of("helm"), false), tuple("tools", List.of(), true));
    assertThat(read.pods().commands().values())
        .singleElement()
        .satisfies(command -> {
          assertThat(command.safe()).isTrue();
          assertThat(command.fits(List.of("-h", "/data"))).isTrue();
        });
    assertThat(read.freezes()).containsOnlyKeys("friday-night", "year-end");
    assertThat(read.freezes().values())
        .extracting(Freeze::approvers)
        .containsExactly(List.of(), List.of("@chiefs"));
  }

  /** Place → environment, and what is said of the places. */
  private static String environments(Loaded loaded) {
    TasukiConfiguration read = loaded.configuration().orElseThrow();
    SortedMap<String, String> found = new TreeMap<>();
    read.clusters().forEach((name, cluster) -> found.put(name, cluster.environment()));
    read.accounts().forEach((name, account) -> found.put(name, account.environment()));
    return found + "\n" + loaded.text();
  }

  @Test
  void runsKnowWhatEksCallsTheirCluster() throws IOException {
    String clusters =
        """
        clusters:
          by-file: { kubeconfig: k.yml, eks-name: Shop_1 }
          by-eks:
            eks: { cluster: shop, region: eu-west-1 }
            endpoint: https://abcd.gr7.eu-west-1.eks.amazonaws.com
            certificate-authority-data: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0t
          elsewhere: { kubeconfig: k.yml }
        """;
    TargetLookup lookup = new TargetLookup(valid(clusters));
    assertThat(lookup.find("by-file").orElseThrow().eks()).contains("Shop_1");
    assertThat(lookup.find("by-eks").orElseThrow().eks()).contains("shop");
    assertThat(lookup.find("elsewhere").orElseThrow().eks()).isEmpty();
  }

  @Test
  void anEnvironmentThatNothingKnowsCountsAsProduction() throws IOException {
    String clusters =
        """
        clusters:
          a: { environment: prodution }
          b: { environment: Staging }
          c: { environment: qa }
          d: { environment: development }
          e: {}
        """;
    Loaded loaded = read(clusters, Map.of());
    assertThat(environments(loaded))
        .startsWith("{a=production, b=production, c=production, d=development, e=production}")
        .contains(
            "warning[TSK220]: nothing in this file knows an environment \"prodution\", so that it counts as \"production\"",
            "did you mean \"production\"?",
            "did you mean \"staging\"?",
            "\"qa\"",
            "write one of: development, production, staging, test");
    assertThat(
            environments(
                read(
                    clusters
                        + """
                        freezes:
                          one: { from: 2026-12-20 00:00:00+09:00, until: 2027-01-04T00:00:00+0900, environments: [qa] }
                        """,
                    Map.of())))
        .startsWith("{a=production, b=production, c=qa,")
        .doesNotContain("\"qa\"");
    assertThat(
            environments(
                read(
                    """
                    accounts:
                      x: { id: "123456789012", regions: [eu-west-1], environment: lab }
                    people: { members: { aiko: {} }, groups: { "@sre": [aiko] } }
                    policy:
                      may: [ { verbs: [execute], environments: [lab], who: ["@sre"] } ]
                    """,
                    Map.of())))
        .isEqualTo("{x=lab}\n");
  }

  @Test
  void aFreezeIsFromAndUntilAMomentAsYamlWritesIt() throws IOException {
    Loaded loaded =
        read(
            """
            freezes:
              one: { from: 2026-12-20 00:00:00+09:00, until: 2027-01-04T00:00:00+0900 }
              two: { from: 2026-12-20 00:00:00, until: 2027-01-04 }
            """,
            Map.of());
    assertThat(loaded.text())
        .doesNotContain("+0900\" is no point")
        .contains(
            "add its zone: \"2026-12-20 00:00:00+09:00\"", "add the time of day and its zone");
  }

  @Test
  void aSubstituteHasTheGroupsOfWhoIsAwayUntilTheDayThatIsWritten() throws IOException {
    TasukiConfiguration read =
        valid(
            """
            people:
              members:
                aiko: { substitute: { by: ben, until: 2026-12-05 } }
                ben: {}
              groups: { "@dba": [aiko], "@sre": [ben] }
            """);
    assertThat(read.people().groupsOf("ben", Instant.parse("2026-12-04T00:00:00Z")))
        .containsExactly("@dba", "@sre");
    assertThat(read.people().groupsOf("ben", Instant.parse("2026-12-05T00:00:00Z")))
        .containsExactly("@sre");
    assertThat(read.people().groupsOf("aiko", Instant.parse("2026-12-04T00:00:00Z")))
        .containsExactly("@dba");
  }

  @Test
  void whatIsContainedFirstNamesChangesThatThereAreAndKnowsWhatTakesThemBack() throws IOException {
    String people = "people: { members: { aiko: {} }, groups: { \"@csirt\": [aiko] } }\n";
    TasukiConfiguration read =
        valid(
            people
                + "policy: { contain-first: { actions: [kubernetes.quarantine],"
                + " review: \"@csirt\" } }");
    assertThat(read.policy().containFirst())
        .contains(
            new ContainFirst(
                List.of("kubernetes.quarantine"),
                List.of("kubernetes.release-pods"),
                "@csirt",
                Duration.ofHours(1)));
    assertThat(read.policy().gates()).as("the shipped ones").hasSize(2);
    assertThat(
            read(
                    people
                        + "policy: { contain-first: { actions: [kubernetes.get, kubernetes.cordn],"
                        + " review: \"@csirt\" } }",
                    Map.of())
                .text())
        .contains("\"kubernetes.get\" is no action", "did you mean \"kubernetes.cordon\"?");
  }

  @Test
  void anEmptyFileIsAllDefaultsAndOnlyOwnersPassGates() throws IOException {
    TasukiConfiguration read = valid("");
    assertThat(read.temporal()).isEqualTo(new TemporalSettings("localhost:7233", "default"));
    assertThat(read.starter()).isEqualTo(new Listen("127.0.0.1", 8080, 9090));
    assertThat(read.slack()).isEmpty();
    Duration hour = Duration.ofHours(1);
    assertThat(read.policy().gates())
        .containsExactly(
            new GateRule(
                List.of("dangerous", "irreversible"),
                List.of(),
                List.of("@owner"),
                2,
                hour,
                hour,
                false),
            new GateRule(List.of(), List.of(), List.of("@owner"), 1, hour, hour, false));
  }

  @Test
  void timesThatAreWrittenOnceAreInTheZoneThatIsNamed() throws IOException {
    assertThat(valid("").zone()).isEqualTo(ZoneOffset.UTC);
    assertThat(valid("zone: Asia/Tokyo").zone()).isEqualTo(ZoneId.of("Asia/Tokyo"));
    assertThat(read("zone: Tokyo", Map.of()).text())
        .contains("\"Tokyo\" is no time zone", "Asia/Tokyo");
  }

  @Test
  void targetsNameThePoolOfTheirWorkersAndAWorkerThoseThatItServes() throws IOException {
    TasukiConfiguration silent = valid("clusters: { a: {} }");
    assertThat(silent.clusters())
        .hasEntrySatisfying("a", cluster -> assertThat(cluster.pool()).isEmpty());
    assertThat(silent.worker().pools()).containsExactly("default");
    TasukiConfiguration said =
        valid(
            "clusters: { a: { pool: production }, b: { pool: default } }\n"
                + "worker: { pools: [production] }");
    assertThat(said.clusters())
        .hasEntrySatisfying("a", cluster -> assertThat(cluster.pool()).contains("production"))
        .hasEntrySatisfying("b", cluster -> assertThat(cluster.pool()).isEmpty());
    assertThat(said.worker().pools()).containsExactly("production");
    assertThat(read("worker: { pools: [] }", Map.of()).text()).contains("serves no pool");
  }

  @Test
  void stormsAreLimitedWithoutAWordAndARunbookTakesFromTheGeneralOnesWhatItDoesNotSay()
      throws IOException {
    TasukiConfiguration silent = valid("");
    assertThat(silent.storms()).isEqualTo(Storms.DEFAULT);
    Loaded said =
        read(
            "storms: { cooldown: 30m, runbooks: { node-replace: { loop-after: 3 } } }",
            Map.of("TASUKI_STORMS_RUNS_PER_HOUR", "3"));
    assertThat(said.problems()).isEmpty();
    Storms storms = said.configuration().orElseThrow().storms();
    Duration half = Duration.ofMinutes(30);
    Duration settle = Duration.ofMinutes(10);
    assertThat(storms.of("other")).isEqualTo(new StormLimits(3, half, 2, settle));
    assertThat(storms.of("node-replace")).isEqualTo(new StormLimits(3, half, 3, settle));
  }

  @Test
  void aWorkerKeepsAsManyRunsInMemoryAsItsFileSays() throws IOException {
    assertThat(cachedRuns("", Map.of())).isEqualTo(300);
    assertThat(cachedRuns("worker: { cached-runs: 600 }", Map.of())).isEqualTo(600);
    assertThat(cachedRuns("worker: {}", Map.of("TASUKI_WORKER_CACHED_RUNS", "50"))).isEqualTo(50);
    for (String wrong : List.of("9", "100001", "-300", "many")) {
      assertThat(read("worker: { cached-runs: %s }".formatted(wrong), Map.of()).text())
          .contains("\"%s\" is no number of runs to keep in memory".formatted(wrong))
          .contains("from 10 to 100000");
    }
  }

  private int cachedRuns(String yaml, Map<String, String> environment) throws IOException {
    return read(yaml, environment).configuration().orElseThrow().worker().cachedRuns();
  }

  @Test
  void aClusterThatDoesNotSayItsEnvironmentIsProduction() throws IOException {
    TasukiConfiguration read = valid("clusters: { a: {} }");
    assertThat(read.clusters().values())
        .extracting(ClusterSettings::environment)
        .containsExactly("production");
  }

  @Test
  void aSecretWrittenIntoTheFileAppearsInNoProblem() throws IOException {
    Loaded loaded =
        read(
            """
            slack: { channel: C0123, team: T0123, bot-token: xoxb-very-secret, signing-secrets: [s3cr3t] }
            people: { members: { aiko: { tokens: [ { hash: my-token, expires: 2027-01-01 } ] } } }
            """,
            Map.of("TASUKI_SLACK_BOT_TOKEN", "xoxb-other-secret"));
    assertThat(loaded.problems()).hasSize(3);
    assertThat(loaded.problems().toString())
        .doesNotContain("very-secret", "s3cr3t", "my-token", "other-secret");
    assertThat(loaded.problems()).allSatisfy(p -> assertThat(p.place().line()).isZero());
  }

  private Loaded read(String text, Map<String, String> environment) throws IOException {
    Path file = folder.resolve("tasuki.yml");
    Files.writeString(file, text);
    SortedMap<String, String> sorted = new TreeMap<>(environment);
    return ConfigurationReader.read(file, sorted);
  }

  private static Path page() {
    Path here = Path.of("").toAbsolutePath();
    Path inModule = here.resolve("../../docs/reference/configuration.md").normalize();
    return Files.exists(inModule) ? inModule : here.resolve("docs/reference/configuration.md");
  }

  /** With file names as a reader of the fixture would write them. */
  private static String rendered(Loaded loaded, Path folder) {
    return loaded.text().replace(folder + "/", "");
  }

  private TasukiConfiguration valid(String text) throws IOException {
    return read(text, Map.of()).configuration().orElseThrow();
  }

  @Test
  void aPatternToMaskIsKeptIfItCanBeUsed() throws IOException {
    assertThat(
            read("masking: { patterns: ['CUST-[0-9]+'] }", Map.of())
                .configuration()
                .orElseThrow()
                .maskedPatterns())
        .containsExactly("CUST-[0-9]+");
    assertThat(read("masking: { patterns: ['x*'] }", Map.of()).text()).contains("pattern to mask");
  }
}

package dev.tasuki.starter.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.FixOffer;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunText;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.OpenItems;
import dev.tasuki.runs.view.parts.RunProgress;
import dev.tasuki.runs.view.parts.RunProposal;
import dev.tasuki.runs.view.parts.RunResults;
import dev.tasuki.runs.view.parts.StartDetails;
import dev.tasuki.slack.run.FixReference;
import dev.tasuki.slack.run.RunButtons;
import dev.tasuki.starter.StarterStores;
import dev.tasuki.starter.library.LibraryRunbooks;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which fixes get a button, and what their readers are told instead. */
final class StartChecksTest {
  private static final Person AIKO = new Person("aiko", List.of("@team"));
  private static final String LAPTOP = "kubeconfig: k";
  private static final String OWN_IDENTITY = "kubeconfig: k, change: { token-file: own }";
  private static final String FIX = "workload-diagnose";

  @TempDir private static Path folder;
  @AutoClose private static LibraryRunbooks runbooks;

  @BeforeAll
  static void load() throws IOException {
    runbooks = LibraryRunbooks.following(configuration(LAPTOP, ""));
    assertThat(runbooks.find(FIX)).isPresent();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "kubeconfig: k | node-retire | tasuki allow workload-fixes",
        "kubeconfig: k | workload-diagnose | tasuki allow workload-fixes",
        "kubeconfig: k, change: { token-file: secrets/lab.changes.token } | node-retire | tasuki allow workload-fixes",
        "in-cluster: true | node-retire, gitops-fix | --reuse-values --set 'trial.allow={node-retire,workload-fixes}'"
      })
  void anInstallationThatMayNotMakeTheFixNamesWhatAllowsIt(
      String cluster, String allowed, String remedy) throws IOException {
    RunView run = offering(FIX, AIKO, configuration(cluster, rule(allowed)));

    assertThat(offer(run).remedy()).hasValue(remedy);
    assertThat(FixReference.block(run.id(), offer(run)).toString())
        .contains(remedy)
        .doesNotContain(RunButtons.FIX);
    assertThat(new RunText(new RunText.Style(Locale.JAPANESE, false, ZoneOffset.UTC)).brief(run))
        .contains("許可するには", "  " + remedy + "\n")
        .doesNotContain("tasuki fix");
  }

  @ParameterizedTest
  @CsvSource({"aiko, @team", "ben, @guests"})
  void theRuleThatACardNamesGivesItsReaderTheButton(String name, String group) throws IOException {
    Person reader = new Person(name, List.of(group));
    String rule =
        offer(offering(FIX, reader, configuration(OWN_IDENTITY, ""))).remedy().orElseThrow();

    FixOffer allowed = offer(offering(FIX, reader, configuration(OWN_IDENTITY, rule)));

    assertThat(allowed.explanation()).isEmpty();
    assertThat(FixReference.block("run", allowed).toString()).contains(RunButtons.FIX);
  }

  @Test
  void theCommandIsNotAdvisedToSomebodyWhomItWouldNotHelp() throws IOException {
    RunView run = offering(FIX, new Person("ben", List.of("@guests")), configuration(LAPTOP, ""));

    assertThat(offer(run).remedy().orElseThrow()).contains("who: [\"ben\"]");
  }

  @ParameterizedTest
  @CsvSource({
    "db-sessions-end, leaves it out",
    "ours, is loaded",
    "cluster-diagnose, changes nothing"
  })
  void aRunbookThatIsNotLoadedOrOnlyReadsHasNoButton(String id, String why) throws IOException {
    RunView run = offering(id, AIKO, configuration(OWN_IDENTITY, rule(id)));

    assertThat(offer(run).unavailable().orElseThrow()).contains(why);
  }

  @Test
  void aChannelLosesTheButtonOnlyIfNoMemberMayPressIt() throws IOException {
    TasukiConfiguration settings = configuration(LAPTOP, rule(FIX).replace("@team", "ben"));
    var lab = new TargetLookup(settings).find("lab").orElseThrow();

    assertThat(Allowances.of(settings).whyNobodyMay(FIX, lab)).isEmpty();
    assertThat(Allowances.of(settings).whyNobodyMay("node-retire", lab).orElseThrow().english())
        .endsWith(": tasuki allow node-retire");
  }

  @Test
  void aMemberIsOfferedOnlyTheModesThatTheyMayStartAndView() throws IOException {
    TasukiConfiguration settings =
        configuration(LAPTOP, rule(FIX) + ", { verbs: [view], who: ['@team'] }");
    Function<Person, StartChoices> of =
        person ->
            new StartChecks(
                    runbooks, new ConfiguredTargets(settings), Allowances.of(settings), person)
                .choices(runbooks.get(FIX).definition());

    assertThat(of.apply(AIKO)).isEqualTo(new StartChoices(List.of("lab"), List.of(Mode.values())));
    assertThat(of.apply(new Person("ben", List.of("@guests"))).any()).isFalse();
  }

  private static FixOffer offer(RunView run) {
    return FixOffer.shown(run, Locale.ENGLISH).getFirst();
  }

  private static String rule(String ids) {
    return "{ verbs: [execute], runbooks: [%s], targets: [lab], who: ['@team'] }".formatted(ids);
  }

  private static TasukiConfiguration configuration(String cluster, String rule) throws IOException {
    String text =
        """
        temporal: { address: "127.0.0.1:7233", namespace: default, database: temporal.db }
        shipped: [workload-diagnose, cluster-diagnose]
        clusters: { lab: { owner: "@team", %s } }
        people: { members: { aiko: {}, ben: {} }, groups: { "@team": [aiko], "@guests": [ben] } }
        policy:
          gates: [{ approvers: ["@owner"] }]
          may: [{ verbs: [command], who: ["@team"] }, %s]
        """
            .formatted(cluster, rule);
    var read =
        ConfigurationReader.read(
            Files.writeString(folder.resolve("tasuki.yml"), text + StarterStores.settings("none")),
            new TreeMap<>());
    return read.configuration().orElseThrow(() -> new AssertionError(read.text()));
  }

  /** A diagnosis that has handed over to a runbook, as the API sends it to a reader. */
  private static RunView offering(String id, Person reader, TasukiConfiguration settings) {
    RunView run =
        new RunView(
            "look:lab:aaaaaaaaaa",
            "look",
            "Look",
            new TargetLookup(settings).find("lab").orElseThrow(),
            new StartDetails(
                "first",
                "",
                AIKO,
                Mode.DIAGNOSE,
                "",
                new TreeMap<>(),
                Optional.empty(),
                Instant.EPOCH,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.empty()),
            new RunProgress(
                RunState.HANDED_OVER,
                Optional.of(Instant.EPOCH),
                Text.EMPTY,
                Text.EMPTY,
                List.of()),
            OpenItems.NONE,
            List.of(),
            List.of(),
            List.of(),
            new RunResults(
                List.of(),
                List.of(new RunProposal(id, new TreeMap<>(), "")),
                new TreeMap<>(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of()));
    StartChecks checks =
        new StartChecks(runbooks, new ConfiguredTargets(settings), Allowances.of(settings), reader);
    return Json.read(Json.write(checks.withCheckedOffers(run)), RunView.class);
  }
}

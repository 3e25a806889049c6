package dev.tasuki.configuration;

import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.configuration.TasukiConfiguration.Links;
import dev.tasuki.configuration.TasukiConfiguration.Listen;
import dev.tasuki.configuration.alert.IntegrationsReader;
import dev.tasuki.configuration.alert.StormsReader;
import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.configuration.customise.FixSetting;
import dev.tasuki.configuration.customise.FixSettingsReader;
import dev.tasuki.configuration.customise.RunbookSettingsReader;
import dev.tasuki.configuration.incident.IncidentsReader;
import dev.tasuki.configuration.keys.Keys;
import dev.tasuki.configuration.keys.KeysReader;
import dev.tasuki.configuration.outbound.OutboundReader;
import dev.tasuki.configuration.outbound.OutboundSettings;
import dev.tasuki.configuration.plugin.OwnActions;
import dev.tasuki.configuration.policy.AllowRulesWithoutTargets;
import dev.tasuki.configuration.policy.ApiReader;
import dev.tasuki.configuration.policy.ChannelsReader;
import dev.tasuki.configuration.policy.FreezesReader;
import dev.tasuki.configuration.policy.MembersReader;
import dev.tasuki.configuration.policy.OnCallScheduleReader;
import dev.tasuki.configuration.policy.People;
import dev.tasuki.configuration.policy.PolicyReader;
import dev.tasuki.configuration.runner.RunnersReader;
import dev.tasuki.configuration.systems.DeclaredDatabase;
import dev.tasuki.configuration.systems.NamedSystems;
import dev.tasuki.configuration.systems.ProbesReader;
import dev.tasuki.configuration.systems.SystemsReader;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.configuration.targets.Environments;
import dev.tasuki.configuration.targets.PodWorkReader;
import dev.tasuki.configuration.targets.Pools;
import dev.tasuki.configuration.targets.RingsReader;
import dev.tasuki.configuration.targets.TargetsReader;
import dev.tasuki.configuration.temporal.TemporalReader;
import dev.tasuki.configuration.temporal.TemporalSettings;
import dev.tasuki.configuration.workflow.DeclaredWorkflow;
import dev.tasuki.configuration.workflow.WorkflowsReader;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.Misreadings;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.values.yaml.SourceTexts;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import dev.tasuki.values.yaml.YamlReader;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;

/**
 * Reads {@code tasuki.yml}: everything that is wrong with it at once, each with its place. Its form
 * is written down in {@code docs/reference/configuration.md}.
 */
public final class ConfigurationReader {
  private static final String LOOPBACK = "127.0.0.1";
  private static final String PAGER_API = "https://events.pagerduty.com";
  private static final int STARTER_PORT = 8080;
  private static final int STARTER_MANAGEMENT_PORT = 9090;
  private static final int WORKER_MANAGEMENT_PORT = 9091;

  private static final ValueForm<Integer> CACHED_RUNS =
      ValueForms.number(
          6,
          WorkerSettings.FEWEST_CACHED_RUNS,
          WorkerSettings.MOST_CACHED_RUNS,
          Text.of("noun.runs"),
          Text.of(
              "write.range-with-default",
              WorkerSettings.FEWEST_CACHED_RUNS,
              WorkerSettings.MOST_CACHED_RUNS,
              300));

  private ConfigurationReader() {}

  /**
   * The configuration, or all that is wrong with it.
   *
   * @param file whose folder relative paths are relative to
   * @param environment variables, of which {@code TASUKI_…} override keys of the file
   */
  public static Loaded read(Path file, SortedMap<String, String> environment) {
    return read(file, environment, _ -> {});
  }

  /**
   * The same, for whoever has to know what a file with errors leaves out.
   *
   * @param parsed gets the reloaded sections as far as they could be read; they must grant nothing
   */
  public static Loaded read(
      Path file, SortedMap<String, String> environment, Consumer<LiveSettings> parsed) {
    Problems problems = new Problems();
    return read(file, SourceText.read(file, problems), environment, parsed, problems);
  }

  /** Reads a text that the file had earlier. */
  public static Loaded read(
      Path file,
      String text,
      SortedMap<String, String> environment,
      Consumer<LiveSettings> parsed) {
    return read(
        file,
        Optional.of(new SourceText(file.toString(), text)),
        environment,
        parsed,
        new Problems());
  }

  private static Loaded read(
      Path file,
      Optional<SourceText> text,
      SortedMap<String, String> environment,
      Consumer<LiveSettings> parsed,
      Problems problems) {
    Path folder = file.toAbsolutePath().normalize().getParent();
    String content = text.map(SourceText::content).orElse("");
    Optional<TasukiConfiguration> configuration =
        text.flatMap(source -> root(source, problems))
            .map(root -> EnvironmentOverrides.apply(root, environment, problems))
            .flatMap(root ->
                bind(
                    root,
                    folder == null ? file.toAbsolutePath() : folder,
                    FileVersion.of(content, root),
                    environment,
                    problems));
    configuration.map(TasukiConfiguration::live).ifPresent(parsed);
    return new Loaded(
        problems.hasErrors() ? Optional.empty() : configuration,
        Misreadings.named(problems.sorted(), new SourceTexts(text.stream().toList())),
        text);
  }

  /** Reads only {@code fixes}, so that a mistake elsewhere does not prevent a diagnosis. */
  public static List<FixSetting> fixes(Path file, Problems problems) {
    if (!(SourceText.read(file, problems).flatMap(source -> root(source, problems)).orElse(null)
        instanceof Mapping whole)) {
      return List.of();
    }
    Mapping section = new Mapping(whole.place(), whole.entry(FixSetting.KEY).stream().toList());
    return MappingReader.of(section, Text.of("subject.quoted", FixSetting.KEY), problems)
        .map(yaml -> Binder.file(yaml, Path.of(""), FixSettingsReader::fixes))
        .orElse(List.of());
  }

  /**
   * Only {@code outbound}, for a command that needs no more: a mistake elsewhere in the file, or a
   * file that is not there, must not keep anybody from approving.
   *
   * @throws RunbookException {@code CONFIGURATION_INVALID} if that section is wrong
   */
  public static OutboundSettings outbound(
      Optional<Path> file, SortedMap<String, String> environment) {
    Problems elsewhere = new Problems();
    YamlNode root =
        file.flatMap(path -> SourceText.read(path, elsewhere))
            .flatMap(source -> root(source, elsewhere))
            .orElseGet(() -> new Mapping(Place.ofFile("tasuki.yml"), List.of()));
    if (!(EnvironmentOverrides.apply(root, environment, elsewhere) instanceof Mapping whole)
        || whole.entry("outbound").isEmpty()) {
      return OutboundReader.ofVariables(environment);
    }
    Path folder =
        file.map(path -> path.toAbsolutePath().getParent())
            .orElseGet(() -> Path.of("").toAbsolutePath());
    Problems problems = new Problems();
    return MappingReader.of(
            whole.entry("outbound").orElseThrow().value(),
            Text.of("subject.quoted", "outbound"),
            problems)
        .map(yaml ->
            Binder.file(yaml, folder, in -> OutboundReader.outbound(in, environment)).settings())
        .filter(_ -> !problems.hasErrors())
        .orElseThrow(() ->
            new RunbookException(
                RunbookError.CONFIGURATION_INVALID,
                Text.literal(
                    new Loaded(Optional.empty(), problems.sorted(), Optional.empty())
                        .text()
                        .strip())));
  }

  /** An empty file is an empty mapping: all defaults. */
  private static Optional<YamlNode> root(SourceText source, Problems problems) {
    if (source.content().lines().allMatch(line -> line.isBlank() || line.startsWith("#"))) {
      return Optional.of(new Mapping(Place.ofFile(source.file()), List.of()));
    }
    return YamlReader.read(source, problems);
  }

  private static Optional<TasukiConfiguration> bind(
      YamlNode root,
      Path folder,
      FileVersion version,
      Map<String, String> variables,
      Problems problems) {
    return MappingReader.of(root, Text.literal("tasuki.yml"), problems)
        .map(yaml ->
            Binder.file(
                yaml, folder, in -> configuration(in, Environments.of(root), version, variables)));
  }

  private static TasukiConfiguration configuration(
      Binder in, Environments environments, FileVersion version, Map<String, String> variables) {
    Listen starter = in.section("starter", ConfigurationReader::starter);
    TargetsReader targets = new TargetsReader(environments);
    SortedMap<String, Account> accounts = targets.accounts(in);
    SortedMap<String, ClusterSettings> clusters = targets.clusters(in, accounts);
    environments.check(in.yaml().problems());
    Keys keys = in.section("keys", KeysReader::keys);
    ZoneId zone = in.value("zone", ValueForms.ZONE).orElse(ZoneOffset.UTC);
    People people = in.section("people", section -> MembersReader.people(section, zone));
    EvidenceSettings evidence = in.section("evidence", EvidenceSettings::read);
    OutboundReader.Section outbound =
        in.section("outbound", section -> OutboundReader.outbound(section, variables));
    Links links = in.section("links", section -> links(section, starter));
    TemporalSettings temporal =
        in.section("temporal", section -> TemporalReader.temporal(section, variables));
    SortedMap<String, DeclaredWorkflow> workflows =
        new WorkflowsReader(temporal, links.temporalUi()).workflows(in);
    OwnActions own =
        OwnActions.read(in, workflows.values().stream().map(DeclaredWorkflow::action).toList());
    NamedSystems systems = SystemsReader.systems(in, outbound.allowLoopback());
    LocalRunbooks local = LocalRunbooks.read(in, systems.followed(), keys, evidence);
    Optional<JournalSettings> journal =
        in.optional(
            "journal",
            at -> JournalSettingsReader.journal(at, keys, evidence.folder(), outbound.settings()));
    AllowRulesWithoutTargets untargeted = new AllowRulesWithoutTargets(clusters, accounts);
    TasukiConfiguration read =
        new TasukiConfiguration(
            temporal,
            links,
            local.folders(),
            clusters,
            accounts,
            new RingsReader(accounts, clusters, targets.units()).rings(in),
            new LiveSettings(
                new LiveSettings.Sections(
                    people,
                    in.optional("policy", section -> PolicyReader.policy(section, own, untargeted))
                        .orElse(PolicyReader.SHIPPED),
                    in.section("api", ApiReader::api),
                    IncidentsReader.incidents(in, people, targets.forDrills()),
                    starts(in, environments),
                    new RunnersReader(clusters, accounts).runners(in)),
                version),
            in.optional("slack", ChannelsReader::slack),
            in.section("pager", pager -> pager.value("api", ValueForms::baseUrl)).orElse(PAGER_API),
            in.section("worker", ConfigurationReader::worker),
            starter,
            evidence,
            keys,
            journal,
            in.yaml().word("language", ValueForms.LANGUAGES).orElse(Locale.ENGLISH),
            zone,
            local.bundle(),
            in.named(
                "freezes",
                Text.of("noun.freeze"),
                name -> Text.of("subject.freeze", name),
                FreezesReader::freeze),
            in.section("storms", StormsReader::storms),
            in.optional("readiness", ReadinessReader::readiness),
            in.section("pods", PodWorkReader::pods),
            systems,
            in.section("probes", ProbesReader::probes),
            outbound.settings(),
            in.optional("console", section -> ConsoleSettings.read(section, links.starter()))
                .flatMap(console -> console),
            in.section(
                "masking",
                masking -> masking.values("patterns", ConfigurationReader::maskedPattern)),
            in.section("telemetry", TelemetrySettings::read),
            in.named(
                "databases",
                Text.of("noun.database"),
                name -> Text.of("subject.database", name),
                DeclaredDatabase::read),
            own,
            workflows,
            in.optional(
                FailoverSettings.KEY,
                side -> FailoverSettings.read(side, evidence, journal, outbound.settings())));

    OnCallScheduleReader.checkSystems(people, read.systems(), in);
    return read;
  }

  private static LiveSettings.Starts starts(Binder in, Environments environments) {
    return new LiveSettings.Starts(
        Optional.of(in.yaml().texts("shipped").stream().map(Scalar::text).toList())
            .filter(_ -> in.has("shipped") || in.isBlank("shipped", "[]")),
        RunbookSettingsReader.settings(in, environments.used()),
        FixSettingsReader.fixes(in),
        IntegrationsReader.alerts(in));
  }

  private static Optional<String> maskedPattern(YamlNode.Scalar pattern, Binder in) {
    return Masks.isUsablePattern(pattern.text())
        ? Optional.of(pattern.text())
        : in.isNo(pattern, Text.of("noun.masking-pattern"), Text.of("masking.pattern.hint"));
  }

  private static Links links(Binder in, Listen starter) {
    return new Links(
        in.value("temporal-ui", ValueForms::baseUrl).orElse(TemporalSettings.USUAL_WEB_UI),
        in.value("starter", ValueForms::baseUrl).orElse("http://localhost:" + starter.port()));
  }

  private static WorkerSettings worker(Binder in) {
    in.refuseEmpty("pools", Text.of("worker.no-pool"), Text.of("write.at-least-one", "[default]"));
    return new WorkerSettings(
        in.yaml().text("host").orElse(LOOPBACK),
        in.value("management-port", ValueForms.PORT).orElse(WORKER_MANAGEMENT_PORT),
        in.has("pools") ? in.values("pools", Pools.NAME) : List.of(Pools.DEFAULT),
        in.value("restored-at", ValueForms::instant),
        in.value("cached-runs", CACHED_RUNS).orElse(WorkerSettings.CACHED_RUNS));
  }

  private static Listen starter(Binder in) {
    int port = in.value("port", ValueForms.PORT).orElse(STARTER_PORT);
    int management = in.value("management-port", ValueForms.PORT).orElse(STARTER_MANAGEMENT_PORT);
    if (port == management) {
      in.refuse(
          "management-port", Text.of("starter.same-port", port), Text.of("starter.same-port.hint"));
    }
    return new Listen(in.yaml().text("host").orElse(LOOPBACK), port, management);
  }
}

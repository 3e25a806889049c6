package dev.tasuki.workflows.namespace.sharing;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.plugin.OwnActions;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.doctor.Sharing;
import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.runs.signature.HistoryKeys;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.grpc.StatusRuntimeException;
import io.temporal.serviceclient.WorkflowServiceStubs;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Whether the running workers and starters share with this one what they must. */
public final class SharingCheckup implements Checkup {
  private static final String PART = "processes";
  private static final int NAMED = 10;

  private final Optional<String> process;
  private final Map<SharedSetting, Sharing> settings = new EnumMap<>(SharedSetting.class);
  private final ProcessReports reports;
  private final Locale language;
  private final FilesInForce files;
  private final OwnActions actions;
  private final Supplier<Set<String>> failingPlugins;

  /**
   * A running worker or starter.
   *
   * @param failingPlugins gives the plug-ins whose code or secrets it cannot load
   */
  public record Member(
      String role, String host, int managementPort, Supplier<Set<String>> failingPlugins) {
    public static final String WORKER = "worker";
    public static final String STARTER = "starter";
  }

  private SharingCheckup(
      Optional<Member> member,
      TasukiConfiguration configuration,
      Supplier<Optional<HistoryKeys>> history,
      Sharing journal,
      Optional<SharedStore> store,
      ProcessReports reports,
      InstantSource clock,
      Locale language) {
    this.process = member.map(it -> ProcessReport.name(it.role(), it.host(), it.managementPort()));
    this.reports = reports;
    this.actions = configuration.ownActions();
    this.failingPlugins = member.map(Member::failingPlugins).orElse(Set::of);
    this.files = new FilesInForce(configuration.live());
    this.language = language;
    boolean signs = member.filter(it -> it.role().equals(Member.STARTER)).isPresent();
    for (SharedSetting setting : SharedSetting.values()) {
      settings.put(
          setting,
          switch (setting) {
            case JOURNAL -> journal;
            case PAYLOAD_STORE ->
                store
                    .<Sharing>map(SharedFolder::new)
                    .orElseGet(() -> new Sharing.Equal(Sharing.NONE));
            case SIGNING_KEY -> SharedKeys.signing(configuration.keys(), signs);
            case HISTORY_KEY -> SharedKeys.history(history, clock);
            case PROOFS_REQUIRED -> SharedKeys.requiredFrom(configuration.keys().history(), clock);
            case JOURNAL_KEY -> SharedKeys.journal(configuration.journal());
            case PEOPLE ->
                SharedRules.live(() -> SharedRules.people(configuration.live().written().people()));
            case GATES -> SharedRules.live(() -> SharedRules.gates(configuration.policy()));
            case MAY -> SharedRules.live(() -> SharedRules.may(configuration.policy()));
            case FREEZES -> SharedRules.freezes(configuration.freezes().values());
            case TARGETS -> SharedRules.targets(configuration);
            case FILE -> files;
          });
    }
  }

  /** Each look also posts the process's own report. It keeps the keys that it has now. */
  public static SharingCheckup ofProcess(
      Member member,
      TasukiConfiguration configuration,
      Secrets secrets,
      Sharing journal,
      Optional<SharedStore> store,
      ProcessReports reports,
      InstantSource clock) {
    Optional<HistoryKeys> history = historyKeys(configuration, secrets);
    return new SharingCheckup(
        Optional.of(member),
        configuration,
        () -> history,
        journal,
        store,
        reports,
        clock,
        Locale.ENGLISH);
  }

  /** Compares a file with the running processes. It writes and posts nothing. */
  public static SharingCheckup ofDoctor(
      TasukiConfiguration configuration,
      Secrets secrets,
      Sharing journal,
      Optional<SharedStore> store,
      WorkflowServiceStubs temporal,
      Locale language) {
    InstantSource clock = InstantSource.system();
    return new SharingCheckup(
        Optional.empty(),
        configuration,
        () -> historyKeys(configuration, secrets),
        journal,
        store,
        new PolledReports(temporal, configuration.temporal().namespace(), clock),
        clock,
        language);
  }

  /** Compares the keys and rules of a standby with the reports of the active side's processes. */
  public static List<Diagnosis> ofStandby(
      TasukiConfiguration configuration, Secrets secrets, List<String> posted, Locale language) {
    SharingCheckup own =
        new SharingCheckup(
            Optional.empty(),
            configuration,
            () -> historyKeys(configuration, secrets),
            new Sharing.Equal(Sharing.NONE),
            Optional.empty(),
            new ProcessReports.Fixed(posted),
            InstantSource.system(),
            language);
    own.settings
        .keySet()
        .removeIf(it -> it.kind == SharedSetting.Kind.STORE || it == SharedSetting.FILE);
    return own.look();
  }

  /** The reports of the processes that are running at this Temporal cluster. */
  public static List<String> reportsIn(WorkflowServiceStubs temporal, String namespace) {
    return new PolledReports(temporal, namespace, InstantSource.system()).read();
  }

  /** Whether a report comes from a process of this role. */
  public static boolean isOf(String role, String report) {
    return ProcessReport.read(report).filter(it -> it.process().startsWith(role + "@")).isPresent();
  }

  private static Optional<HistoryKeys> historyKeys(
      TasukiConfiguration configuration, Secrets secrets) {
    return configuration.keys().history().map(keys -> keys.resolve(secrets));
  }

  @Override
  public String part() {
    return PART;
  }

  /** A store or a Temporal that hangs is named by its own checkup. */
  @Override
  public Diagnosis.Condition unseen() {
    return Diagnosis.Condition.LEFT_OUT;
  }

  @Override
  public List<Diagnosis> look() {
    Map<String, ProcessReport> others = new TreeMap<>();
    List<String> posted;
    try {
      posted = reports.read();
      // The last report of a name counts: a restart replaces what the process said before.
      posted.stream()
          .flatMap(text -> ProcessReport.read(text).stream())
          .forEach(report -> others.put(report.process(), report));
    } catch (StatusRuntimeException e) {
      return List.of(
          Diagnosis.unknown(
              PART,
              Text.of("checkup.shared.unknown", e.getStatus().getCode()).in(language),
              Text.of("checkup.shared.unknown.fix").in(language)));
    }
    process.ifPresent(others::remove);
    Map<SharedSetting, String> uses = new EnumMap<>(SharedSetting.class);
    Map<SharedSetting, String> lacks = new EnumMap<>(SharedSetting.class);
    List<Diagnosis> found = new ArrayList<>();
    settings.forEach((setting, own) -> {
      try {
        found.addAll(compare(setting, own, others.values(), lacks));
        if (process.isPresent()) {
          own.fingerprint().ifPresent(used -> uses.put(setting, used));
        }
      } catch (IOException | RunbookException e) {
        found.add(
            Diagnosis.unknown(
                PART,
                Text.of("checkup.shared.unread", setting.key).in(language),
                Text.of("checkup.shared.unread.fix").in(language)));
      }
    });
    ActionsReport ofActions =
        ActionsReport.of(process.orElse(""), actions.all(), failingPlugins.get());
    process.ifPresent(_ -> reports.post(ofActions.text()));
    process.ifPresent(name -> reports.post(new ProcessReport(name, uses, lacks).text()));
    if (others.isEmpty()) {
      return List.of(Diagnosis.leftOut(PART, Text.of("checkup.shared.alone").in(language)));
    }
    List<Diagnosis> compared =
        new ActionsComparison(ofActions, this::names, language).with(posted, others.keySet());
    if (found.isEmpty() && compared.stream().noneMatch(Diagnosis::wrong)) {
      found.add(
          Diagnosis.good(
              PART, Text.of("checkup.shared.good", names(others.keySet())).in(language)));
    }
    found.addAll(compared);
    if (process.isEmpty() && settings.containsKey(SharedSetting.FILE)) {
      found.addAll(files.of(others.values(), this::names, language));
    }
    return List.copyOf(found);
  }

  /** Also notes what this process lacks, for its own report. */
  private List<Diagnosis> compare(
      SharedSetting setting,
      Sharing own,
      Collection<ProcessReport> others,
      Map<SharedSetting, String> lacks)
      throws IOException {
    Set<String> using = new TreeSet<>();
    Set<String> lacking = new TreeSet<>();
    for (ProcessReport other : others) {
      String used = other.uses().get(setting);
      if (used != null && !own.has(used)) {
        using.add(other.process());
        if (setting.kind != SharedSetting.Kind.RULE) {
          lacks.putIfAbsent(setting, used);
        }
      }
      String lacked = other.lacks().get(setting);
      if (lacked != null && own.has(lacked)) {
        (setting.kind == SharedSetting.Kind.KEY ? lacking : using).add(other.process());
      }
    }
    String fix =
        Text.of("checkup.shared.fix." + setting.kind.name().toLowerCase(Locale.ROOT)).in(language);
    List<Diagnosis> found = new ArrayList<>();
    if (!using.isEmpty()) {
      found.add(
          Diagnosis.degraded(
              setting.key,
              Text.of("checkup.shared." + setting.key, names(using)).in(language),
              fix));
    }
    if (!lacking.isEmpty()) {
      found.add(
          Diagnosis.degraded(
              setting.key, Text.of("checkup.shared.lacking", names(lacking)).in(language), fix));
    }
    return found;
  }

  private String names(Collection<String> processes) {
    String first = String.join(", ", processes.stream().limit(NAMED).toList());
    return processes.size() > NAMED
        ? Text.of("checkup.shared.more", first, processes.size() - NAMED).in(language)
        : first;
  }
}

package dev.tasuki.cli.admin;

import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Output;
import dev.tasuki.cli.author.LibraryCommand;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.protocol.oneoff.OneOffBounds;
import dev.tasuki.protocol.oneoff.PossibleCalls;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.iam.LeastRights;
import dev.tasuki.runbook.iam.RoleTemplates;
import dev.tasuki.runbook.iam.WrittenCall;
import dev.tasuki.runbook.library.LeftOutRunbooks;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.runner.RunnerLines;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Severity;
import dev.tasuki.values.yaml.YamlWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "permissions", description = "Prints the least privileges that runbooks need.")
public final class PermissionsCommand extends LibraryCommand {
  private static final String USUAL = "tasuki";

  @Parameters(
      arity = "0..*",
      paramLabel = "RUNBOOK",
      description = "Ids of runbooks. Default: all.")
  List<String> runbooks = new ArrayList<>();

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      description =
          "list: plain text (default). rbac: the ClusterRoles NAME-read and NAME-change, for"
              + " kubectl apply. argocd: the same for a management cluster, in which Argo CD runs. iam: policies by account and identity. cloudformation, terraform:"
              + " the roles of one account. runners: the lines that allow their scripts in tasuki.yml.")
  Format format = Format.list;

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "Prefix of the role names. Default: tasuki, or tasuki-for-RUNBOOK with --add.")
  Optional<String> name = Optional.empty();

  @Option(
      names = "--add",
      description = "Prints the rights of the named runbooks as an addition to the existing roles.")
  boolean add;

  @Option(
      names = "--account",
      paramLabel = "NAME",
      description = "Only this account of tasuki.yml.")
  Optional<String> account = Optional.empty();

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      description = "For rbac: the cluster whose runners get Roles.")
  Optional<String> cluster = Optional.empty();

  @Option(
      names = "--one-off",
      paramLabel = "TARGET",
      description =
          "In place of runbooks: what the rules of policy.one-off need on this target, as an"
              + " addition to the existing roles.")
  Optional<String> oneOffTarget = Optional.empty();

  private Optional<PossibleCalls> oneOff = Optional.empty();

  /** In small letters, as it is typed. */
  enum Format {
    list,
    rbac,
    argocd,
    iam,
    cloudformation,
    terraform,
    runners
  }

  @Override
  public ExitCode execute() {
    oneOffTarget.ifPresent(this::chooseOneOff);

    terminal()
        .print(
            switch (format) {
              case list -> list(wanted());
              case rbac -> rbac(wanted());
              case argocd -> argoCd(wanted());
              case iam -> iam();
              case cloudformation -> RoleTemplates.indented(roles().cloudFormation()) + "\n";
              case terraform -> roles().terraform();
              case runners -> runners(runnerLines(wanted()));
            });
    if (!runbooks.isEmpty() && !add && format != Format.list && format != Format.runners) {
      terminal().complain(text("cli.permissions.only-named"));
    }
    oneOff.ifPresent(_ -> terminal().complain(text("cli.permissions.one-off.scope")));
    return ExitCode.DONE;
  }

  private void chooseOneOff(String target) {
    if (!runbooks.isEmpty()
        || account.isPresent()
        || cluster.isPresent()
        || format == Format.runners) {
      throw wrongUsage("cli.permissions.one-off.alone");
    }
    TasukiConfiguration file =
        configuration()
            .filter(it -> !it.policy().oneOff().isEmpty())
            .orElseThrow(() -> wrongUsage("cli.permissions.one-off.off"));
    List<String> named =
        file.policy().oneOff().stream()
            .flatMap(rule -> rule.targets().stream())
            .distinct()
            .toList();
    if (!named.contains(target)) {
      throw wrongUsage("cli.permissions.one-off.none", target, String.join(", ", named));
    }
    // The only target of a rule that is not configured is "none".
    Target place = new TargetLookup(file).find(target).orElseGet(Target::none);
    oneOff = Optional.of(new PossibleCalls(OneOffBounds.of(file), place));
    account = Optional.of(place).filter(Target::isPlace).map(Target::account);
    cluster = Optional.of(target).filter(it -> file.clusters().containsKey(it));
  }

  /** The name of what is printed for some runbooks, which must not replace the rights of others. */
  private Optional<String> addition() {
    if (oneOffTarget.isPresent()) {
      return Optional.of("for-one-off-" + oneOffTarget.get());
    }
    if (runbooks.isEmpty() || !add) {
      return Optional.empty();
    }
    SortedSet<String> ids = new TreeSet<>(runbooks);
    String digest = Json.digest(ids);
    return Optional.of(
        "for-"
            + ids.getFirst()
            + (ids.size() == 1 ? "" : "-" + digest.substring(digest.length() - 8)));
  }

  private String prefix() {
    return name.or(() -> addition().map(part -> USUAL + "-" + part)).orElse(USUAL);
  }

  private RunnerLines runnerLines(Collection<CheckedRunbook> wanted) {
    RunnerLines lines = new RunnerLines(pinned(wanted));
    if (!runbooks.isEmpty()) {
      configuration().ifPresent(file -> lines.keepEntriesOf(file.runners().values()));
    }
    return lines;
  }

  private Collection<CheckedRunbook> wanted() {
    if (oneOff.isPresent()) {
      return List.of();
    }
    Library library = library();
    Map<String, CheckedRunbook> all = new TreeMap<>(library.runbooks());
    all.putAll(withoutApprovers(library));
    return runbooks.isEmpty()
        ? all.values()
        : runbooks.stream()
            .map(id -> all.containsKey(id) ? all.get(id) : known(library, id))
            .toList();
  }

  /** Roles are usually made before the users are configured, and have to serve afterwards. */
  private Map<String, CheckedRunbook> withoutApprovers(Library library) {
    List<String> leftOut = LeftOutRunbooks.of(library, configuration());
    if (leftOut.isEmpty()
        || library.problems().stream()
            .noneMatch(problem ->
                problem.code() == RunbookError.GATE_UNPASSABLE
                    && problem.severity() == Severity.ERROR
                    && Library.isShipped(problem.place().file()))) {
      return Map.of();
    }
    terminal().complain(text("cli.permissions.left-out"));
    Map<String, CheckedRunbook> shipped = new TreeMap<>(Library.shipped().runbooks());
    shipped.keySet().retainAll(leftOut);
    return Collections.unmodifiableMap(shipped);
  }

  private static List<PinnedRunbook> pinned(Collection<CheckedRunbook> wanted) {
    return wanted.stream().map(CheckedRunbook::pin).toList();
  }

  private NeededRights needed(Collection<CheckedRunbook> wanted) {
    return oneOff
        .map(possible -> NeededRights.of(possible, configuration()))
        .orElseGet(() -> NeededRights.of(wanted, configuration()));
  }

  private List<LeastRights> rights(boolean onlyOne) {
    TasukiConfiguration configured =
        configuration()
            .filter(file -> !file.accounts().isEmpty())
            .orElseThrow(() -> wrongUsage("cli.permissions.accounts"));
    List<Account> meant =
        configured.accounts().values().stream()
            .filter(one -> account.map(one.name()::equals).orElse(true))
            .toList();
    if (meant.isEmpty() || (onlyOne && meant.size() > 1)) {
      throw wrongUsage(
          "cli.permissions.account", String.join(", ", configured.accounts().keySet()));
    }
    if (oneOff.isPresent()) {
      List<WrittenCall> calls = oneOff.get().calls();
      List<Runner> runners = oneOff.get().runners();
      return meant.stream()
          .map(one -> LeastRights.ofOneOff(configured, one, calls, runners))
          .toList();
    }
    List<PinnedRunbook> pinned = pinned(wanted());
    return meant.stream().map(one -> new LeastRights(configured, one, pinned)).toList();
  }

  private String iam() {
    Map<String, Object> accounts = new TreeMap<>();
    for (LeastRights rights : rights(false)) {
      accounts.put(
          rights.account().name(),
          Map.of(
              "read",
              rights.read().policies(),
              "change",
              rights.change().policies(),
              "worker",
              rights.worker().policies()));
    }
    if (addition().isPresent() && oneOff.isEmpty()) {
      terminal().complain(text("cli.permissions.addition.iam"));
    }
    return RoleTemplates.indented(accounts) + "\n";
  }

  private RoleTemplates roles() {
    LeastRights rights = rights(true).getFirst();
    if (rights.account().read().isEmpty() && rights.account().change().isEmpty()) {
      throw wrongUsage("cli.permissions.roles", rights.account().name());
    }
    if (addition().isPresent()) {
      boolean empty = rights.read().policies().isEmpty() && rights.change().policies().isEmpty();
      terminal()
          .complain(
              empty ? text("cli.permissions.no-roles") : text("cli.permissions.addition.template"));
    }
    return new RoleTemplates(rights, addition());
  }

  private String runners(RunnerLines lines) {
    return output == Output.json ? Json.write(lines.byRunner()) + "\n" : lines.yaml();
  }

  private String list(Collection<CheckedRunbook> wanted) {
    SortedSet<String> needs = needed(wanted).lines();
    if (output == Output.json) {
      return Json.write(needs) + "\n";
    }
    List<String> said =
        needs.stream().map(need -> Text.ofContract(need).in(terminal().language())).toList();
    RunnerLines lines = runnerLines(wanted);
    if (!lines.byRunner().isEmpty()) {
      return String.join("\n", said)
          + "\n\n"
          + text("cli.permissions.runners")
          + "\n"
          + lines.yaml();
    }
    return needs.isEmpty() ? text("cli.permissions.none") + "\n" : String.join("\n", said) + "\n";
  }

  private List<Map<String, Object>> runnerRoles(RunnerPermissions runners) {
    String clusters = String.join(", ", runners.configuration().clusters().keySet());
    return runners
        .manifests(prefix(), cluster)
        .orElseThrow(() -> wrongUsage("cli.permissions.cluster", clusters));
  }

  private String rbac(Collection<CheckedRunbook> wanted) {
    NeededRights needed = needed(wanted);
    ClusterRoles roles = needed.clusterRoles();
    List<Map<String, Object>> manifests = new ArrayList<>();
    manifests.add(ClusterRoles.manifest(prefix() + "-read", roles.read()));
    manifests.add(ClusterRoles.manifest(prefix() + "-change", roles.change()));
    needed.runners().map(this::runnerRoles).ifPresent(manifests::addAll);
    if (!roles.ofManagement().read().isEmpty()) {
      managementClusters()
          .forEach(
              management -> terminal().complain(text("cli.permissions.management", management)));
    }
    return documents(manifests);
  }

  private List<String> managementClusters() {
    return configuration().stream()
        .flatMap(file -> file.clusters().values().stream())
        .filter(one -> cluster.map(one.name()::equals).orElse(true))
        .flatMap(one -> one.argoCd().management().stream())
        .distinct()
        .toList();
  }

  private String argoCd(Collection<CheckedRunbook> wanted) {
    ClusterRoles roles = needed(wanted).clusterRoles().ofManagement();
    return documents(
        List.of(
            ClusterRoles.manifest(prefix() + "-argocd-read", roles.read()),
            ClusterRoles.manifest(prefix() + "-argocd-change", roles.change())));
  }

  private void explainRoles() {
    if (name.isEmpty() && !prefix().equals(USUAL)) {
      terminal().complain(text("cli.permissions.addition.rbac"));
    } else if (addition().isPresent()) {
      terminal().complain(text("cli.permissions.replaces", prefix()));
    }
  }

  /** A role without rules is left out, because applying it would empty the role of that name. */
  private String documents(List<Map<String, Object>> roles) {
    List<Map<String, Object>> manifests =
        roles.stream().filter(role -> !List.of().equals(role.get("rules"))).toList();
    if (!manifests.isEmpty()) {
      explainRoles();
    }
    if (output == Output.json) {
      return Json.write(Map.of("apiVersion", "v1", "kind", "List", "items", manifests)) + "\n";
    }
    if (manifests.isEmpty()) {
      // For an empty file in thisCluster.roles, the chart would create its default roles.
      return "# " + text("cli.permissions.no-roles") + "\n";
    }
    StringBuilder documents = new StringBuilder();
    manifests.forEach(manifest -> documents.append(YamlWriter.write(manifest)));
    return documents.toString();
  }
}

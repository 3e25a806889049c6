package dev.tasuki.cli.install;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.SecretFile;
import dev.tasuki.cli.admin.NeededRights;
import dev.tasuki.cli.author.LibraryCommand;
import dev.tasuki.cli.settings.EditedYaml;
import dev.tasuki.cli.settings.SettingsFile;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.Allowance;
import dev.tasuki.configuration.policy.Verb;
import dev.tasuki.configuration.targets.ClusterAccess;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.protocol.plan.UnapprovedChanges;
import dev.tasuki.protocol.policy.AllowAdvice;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.protocol.policy.WorkloadFixes;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.runner.RunnerCalls;
import dev.tasuki.runbook.runner.RunnerRefusals;
import dev.tasuki.runbook.runner.RunnerRoles;
import dev.tasuki.runs.signed.ContainFirst;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "allow",
    description = {
      "Lets runbooks change one cluster, and says what they do without an approval.",
      "It shows the rights that they need, applies them with kubectl, and edits tasuki.yml."
    })
public final class AllowCommand extends LibraryCommand {
  @Parameters(
      arity = "1..*",
      paramLabel = "RUNBOOK",
      description = "Ids of runbooks, or workload-fixes for all that fix workloads.")
  List<String> runbooks = new ArrayList<>();

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      description = "A cluster of tasuki.yml. Default: its only one.")
  Optional<String> cluster = Optional.empty();

  @Option(names = "--yes", description = "Applies the rights without asking.")
  boolean yes;

  @Override
  public ExitCode execute() throws IOException, InterruptedException {
    Path file =
        configurationFile()
            .orElseThrow(() -> wrongUsage("cli.server.no-settings"))
            .toAbsolutePath()
            .normalize();
    TasukiConfiguration configuration = terminal().configuration(file);
    ClusterSettings target = target(configuration);
    Path token = file.resolveSibling(AllowAdvice.tokenFile(target));
    if (!(target.access().login() instanceof ClusterAccess.Login.Kubeconfig login)
        || target.owner().isEmpty()
        || target
            .change()
            .filter(change -> !change.tokenFile().equals(Optional.of(token)))
            .isPresent()) {
      throw wrongUsage("cli.allow.own-identity", target.name());
    }
    Library library = library();
    Map<String, List<Permission.Rbac>> rights = new TreeMap<>();
    Map<String, ClusterRoles> roles = new TreeMap<>();
    Set<String> allowed = new LinkedHashSet<>();
    for (String name : runbooks) {
      List<String> members = members(library, name);
      allowed.addAll(members);
      ClusterRoles needed =
          ClusterRoles.of(
              members.stream().flatMap(id -> known(library, id).calls().stream()).toList());
      roles.put(name, needed);
      rights.put(name, needed.change());
    }
    Optional<ManagementRights> management = ManagementRights.of(configuration, target, roles);
    Map<String, List<RunnerRoles>> ofRunners = new TreeMap<>();
    allowed.forEach(
        id -> ofRunners.put(id, runnerRoles(configuration, target, known(library, id).pin())));
    Map<List<String>, List<String>> byTargets = byTargets(library, allowed, target);
    SettingsFile.Edit edit =
        new SettingsFile(file, this)
            .prepare(settings ->
                edited(
                    management.map(one -> one.declaredIn(settings, file)).orElse(settings),
                    configuration,
                    target,
                    byTargets,
                    file.resolveSibling("").relativize(token)));

    terminal()
        .show(
            text(
                    "cli.allow.plan",
                    ChangeIdentity.NAMESPACE + "/" + ChangeIdentity.ACCOUNT,
                    target.name())
                + "\n");
    rights.forEach((runbook, rules) -> showRole(ChangeIdentity.roleOf(runbook), rules));
    ofRunners.forEach((runbook, all) ->
        all.stream()
            .filter(one -> !one.rules().change().isEmpty())
            .forEach(one ->
                showRole(
                    text("cli.allow.in-namespace", ChangeIdentity.roleOf(runbook), one.namespace()),
                    one.rules().change())));
    management.ifPresent(one -> showManagement(one, file));
    terminal().print("\n");
    byTargets.forEach((targets, ids) ->
        terminal()
            .show(
                text(
                        "cli.allow.policy",
                        target.owner(),
                        file,
                        String.join(", ", ids),
                        String.join(", ", targets))
                    + "\n"));
    allowed.forEach(id -> showOtherClusters(configuration, target, id));
    allowed.forEach(id -> showUnapproved(configuration, target, known(library, id)));
    confirm(yes, "cli.allow.confirm");

    String secret = new ChangeIdentity(login, this).apply(rights, ofRunners);
    SecretFile.folder(token.resolveSibling(""));
    SecretFile.replace(token, secret);
    if (management.isPresent()) {
      management.get().apply(file, this);
    }
    edit.write();
    terminal().show(text("cli.allow.done", String.join(", ", rights.keySet())) + "\n");
    return ExitCode.DONE;
  }

  private void showManagement(ManagementRights management, Path file) {
    String name = management.cluster().name();
    terminal()
        .show(
            "\n"
                + (management.administrator(file).isPresent()
                    ? text("cli.allow.management", name)
                    : text("cli.allow.management-by-hand", name))
                + "\n");
    management.byRole().forEach((role, rules) -> showRole(ChangeIdentity.roleOf(role), rules));
  }

  private void showRole(String name, List<Permission.Rbac> rules) {
    terminal().print("\n  " + name + "\n");
    for (Permission.Rbac rule : rules) {
      terminal()
          .print("    " + NeededRights.written(rule).replaceFirst("^kubernetes: ", "") + "\n");
    }
  }

  /**
   * The operator allows scripts by editing their runner, so this command only says what is missing.
   */
  private List<RunnerRoles> runnerRoles(
      TasukiConfiguration configuration, ClusterSettings cluster, PinnedRunbook runbook) {
    TargetLookup targets = new TargetLookup(configuration);
    Optional<Target> target =
        Optional.of(targets.of(cluster))
            .filter(_ -> runbook.definition().target() == TargetKind.CLUSTER);
    List<String> refusals =
        RunnerCalls.of(runbook, target, targets.all()).stream()
            .filter(call -> !call.isOptional())
            .flatMap(call -> RunnerRefusals.of(call, configuration.runners()).stream())
            .map(refusal -> refusal.why().in(terminal().language()))
            .distinct()
            .toList();
    if (!refusals.isEmpty()) {
      throw new CliException(ExitCode.NO, String.join("\n", refusals));
    }
    return RunnerRoles.of(RunnerCalls.runnersOf(runbook, configuration.runners()), cluster.name());
  }

  private ClusterSettings target(TasukiConfiguration configuration) {
    List<ClusterSettings> meant =
        configuration.clusters().values().stream()
            .filter(one -> cluster.map(one.name()::equals).orElse(true))
            .toList();
    if (meant.size() != 1) {
      throw wrongUsage("cli.allow.cluster", String.join(", ", configuration.clusters().keySet()));
    }
    return meant.getFirst();
  }

  /** A team's own runbook keeps its id, also if that is the name of the set. */
  private List<String> members(Library library, String name) {
    if (!name.equals(WorkloadFixes.NAME) || library.find(name).isPresent()) {
      return List.of(name);
    }
    List<String> unlisted =
        WorkloadFixes.RUNBOOKS.stream().filter(library.unlisted()::contains).toList();
    if (unlisted.isEmpty()) {
      return WorkloadFixes.RUNBOOKS;
    }
    String note =
        Text.of("policy.set-unlisted", name, String.join(", ", unlisted)).in(terminal().language());
    if (unlisted.equals(WorkloadFixes.RUNBOOKS)) {
      throw new CliException(ExitCode.NO, note);
    }
    terminal().show(note + "\n\n");
    return WorkloadFixes.RUNBOOKS.stream().filter(id -> !unlisted.contains(id)).toList();
  }

  /** Groups the runbooks by the targets that their rule has to name. */
  private Map<List<String>, List<String>> byTargets(
      Library library, Set<String> allowed, ClusterSettings target) {
    Map<List<String>, List<String>> groups = new LinkedHashMap<>();
    for (String id : allowed) {
      boolean onAccount = known(library, id).definition().target() == TargetKind.ACCOUNT;
      if (onAccount && target.account().isEmpty()) {
        throw wrongUsage("cli.allow.no-account", id, target.name());
      }
      groups
          .computeIfAbsent(
              onAccount ? List.of(target.name(), target.account()) : List.of(target.name()),
              _ -> new ArrayList<>())
          .add(id);
    }
    return groups;
  }

  private void showUnapproved(
      TasukiConfiguration configuration, ClusterSettings target, CheckedRunbook runbook) {
    List<String> changes =
        UnapprovedChanges.of(
                runbook.on(new TargetLookup(configuration).of(target)).pin(),
                configuration.policy().containFirst().map(ContainFirst::actions).orElse(List.of()))
            .stream()
            .map(this::inWords)
            .distinct()
            .toList();
    String id = runbook.definition().id();
    terminal()
        .show(
            (changes.isEmpty()
                    ? text("cli.allow.all-approved", id)
                    : text("cli.allow.unapproved", id))
                + "\n");
    changes.forEach(change -> terminal().show("  " + change + "\n"));
    RunnerCalls.of(runbook.pin()).stream()
        .filter(call -> call.ungatedDigest().isPresent())
        .map(call -> text("cli.allow.ungated-script", id, call.step(), call.runner()))
        .distinct()
        .forEach(line -> terminal().show(line + "\n"));
  }

  private String inWords(Step.Action step) {
    ActionContract<?, ?> contract = catalogue().find(step.action()).orElseThrow();
    return step.awsOperation()
            .orElseGet(
                () -> DeclaredAction.text(contract, contract.summary()).in(terminal().language()))
        + " ("
        + step.action()
        + ")";
  }

  /** The new rule takes nothing away, so the user should know of wider ones. */
  private void showOtherClusters(
      TasukiConfiguration configuration, ClusterSettings target, String runbook) {
    Allowances allowances = Allowances.of(configuration);
    Person owner = new Person(target.owner(), List.of(target.owner()));
    List<String> others =
        configuration.clusters().values().stream()
            .filter(other -> !other.equals(target))
            .filter(other ->
                allowances.may(owner, Verb.EXECUTE, runbook, other.name(), other.environment()))
            .map(ClusterSettings::name)
            .toList();
    if (!others.isEmpty()) {
      terminal().show(text("cli.allow.elsewhere", runbook, String.join(", ", others)) + "\n");
    }
  }

  private static EditedYaml edited(
      EditedYaml before,
      TasukiConfiguration configuration,
      ClusterSettings target,
      Map<List<String>, List<String>> byTargets,
      Path token) {
    EditedYaml settings =
        before.putIfAbsent(
            List.of("clusters", target.name(), "change"), Map.of("token-file", token.toString()));
    for (var group : byTargets.entrySet()) {
      List<String> fresh =
          group.getValue().stream()
              .filter(id ->
                  configuration.policy().may().stream()
                      .noneMatch(rule -> allows(rule, id, target, group.getKey())))
              .toList();
      if (!fresh.isEmpty()) {
        settings =
            settings.add(
                List.of("policy", "may"),
                Map.of(
                    "verbs",
                    List.of("execute"),
                    "runbooks",
                    fresh,
                    "environments",
                    List.of(target.environment()),
                    "targets",
                    group.getKey(),
                    "who",
                    List.of(target.owner())));
      }
    }
    return settings;
  }

  private static boolean allows(
      Allowance rule, String runbook, ClusterSettings target, List<String> targets) {
    return rule.verbs().contains("execute")
        && rule.runbooks().contains(runbook)
        && targets.stream().allMatch(name -> rule.covers(name, target.environment()))
        && rule.who().contains(target.owner());
  }
}

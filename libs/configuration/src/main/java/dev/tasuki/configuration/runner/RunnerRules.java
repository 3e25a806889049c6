package dev.tasuki.configuration.runner;

import dev.tasuki.catalogue.script.ScriptFolder;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.VisibleText;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a runner allows. The worker applies all rules before it sends anything, and the checker
 * applies those whose inputs are written out. A refusal is a {@link RunbookException} that says
 * what to add to tasuki.yml.
 */
public record RunnerRules(Runner runner) {
  /** The inputs of a step that say where its script runs. */
  public static final List<String> PLACE_INPUTS =
      List.of("host", "namespace", "workload", "pod", "container");

  private static final int LONGEST_SHOWN = 300;

  /** Returns the rules of a declared runner. */
  public static RunnerRules of(Map<String, Runner> runners, String name) {
    Runner runner = runners.get(name);
    if (runner == null) {
      throw refused(
          switch (name) {
            case LocalRunner.NAME -> Text.of("runner.local.on-server", listed(runners.keySet()));
            case UserSshRunner.NAME -> Text.of("runner.ssh.on-server", listed(runners.keySet()));
            default -> Text.of("runner.undeclared", shown(name), listed(runners.keySet()));
          });
    }
    return new RunnerRules(runner);
  }

  /** Which runners a one-off run may use is decided by {@code policy.one-off} alone. */
  public void checkRunbook(String id) {
    if (!OneOff.is(id) && !runner.runbooks().contains(id)) {
      throw refused(Text.of("runner.runbook.unlisted", runner.name(), id));
    }
  }

  public void checkTarget(Target target) {
    if (isUsersOwn()) {
      return;
    }
    if (!target.isPlace() && !runner.targets().isEmpty()) {
      throw refused(Text.of("runner.target.needed", runner.name(), listed(runner.targets())));
    }
    if (target.isPlace() && !runner.targets().contains(target.name())) {
      throw refused(Text.of("runner.target.unlisted", runner.name(), shown(target.name())));
    }
  }

  /**
   * Returns the named identity, or else the only one that fits the kind of script. A reading script
   * gets a changing identity only by its name, or if the runner has no reading one.
   */
  public RunnerIdentity identity(Optional<String> name, boolean reads) {
    if (reads && runner.place().hasApplicationIdentity()) {
      throw refused(Text.of("runner.read.in-application", runner.name()));
    }
    List<RunnerIdentity> fitting =
        runner.identities().values().stream().filter(one -> one.reads() == reads).toList();
    if (reads && (name.isPresent() || fitting.isEmpty())) {
      fitting =
          runner.identities().values().stream()
              .filter(one -> one.reads() || one.approvedReads())
              .toList();
    }
    if (fitting.isEmpty()) {
      throw refused(
          reads
              ? Text.of("runner.identity.no-reader", runner.name())
              : Text.of("runner.identity.only-readers", runner.name()));
    }
    List<String> names = fitting.stream().map(RunnerIdentity::name).toList();
    String chosen = name.orElseGet(() -> only("identity", names));
    if (!names.contains(chosen)) {
      throw refused(
          Text.of(
              "runner.identity.unfit",
              runner.name(),
              shown(chosen),
              reads ? "script.read" : "script.run",
              listed(names)));
    }
    return fitting.get(names.indexOf(chosen));
  }

  /** Refuses those of {@link #PLACE_INPUTS} that this kind of runner would ignore. */
  public void checkApplies(String input) {
    boolean applies =
        switch (runner.place()) {
          case SshRunner _, SsmRunner _, UserSshRunner _ -> input.equals("host");
          case LocalRunner _ -> false;
          case PodRunner _ -> !input.equals("host");
          case JobRunner job ->
              input.equals("namespace")
                  || (job.hasApplicationIdentity()
                      && List.of("workload", "container").contains(input));
        };
    if (!applies) {
      throw refused(
          Text.of("runner.input.not-applicable", runner.name(), input, runner.place().key()));
    }
  }

  /** Returns the named host, or else the only one; see {@link RunnerGrant#host()}. */
  public Optional<String> host(Optional<String> name) {
    return switch (runner.place()) {
      case SshRunner ssh ->
          Optional.of(
              hostAmong(
                  name,
                  ssh.hosts().stream().map(SshRunner.Host::name).toList(),
                  !ssh.ec2Tags().isEmpty(),
                  "ssh.hosts"));
      case SsmRunner ssm ->
          Optional.of(hostAmong(name, ssm.instances(), !ssm.ec2Tags().isEmpty(), "ssm.instances"));
      case UserSshRunner _ ->
          Optional.of(name.orElseThrow(() -> refused(Text.of("runner.ssh.host-needed"))));
      case JobRunner _, PodRunner _, LocalRunner _ -> Optional.empty();
    };
  }

  private String hostAmong(Optional<String> name, List<String> hosts, boolean byTags, String key) {
    if (byTags) {
      return name.orElseThrow(() -> refused(Text.of("runner.host.needed", runner.name())));
    }
    String host = name.orElseGet(() -> only("host", hosts));
    if (!hosts.contains(host)) {
      throw unlisted(host, key, hosts);
    }
    return host;
  }

  /**
   * Returns the one declared workload that fits. Its name may be written with or without a kind.
   */
  public Optional<RunnerWorkload> workload(Optional<String> namespace, Optional<String> name) {
    if (runner.place() instanceof JobRunner job
        && !namespace.orElse(job.namespace()).equals(job.namespace())) {
      throw unlisted(namespace.orElseThrow(), "job.namespace", List.of(job.namespace()));
    }
    List<RunnerWorkload> declared = runner.workloads();
    if (declared.isEmpty()) {
      return Optional.empty();
    }
    List<RunnerWorkload> fitting =
        declared.stream()
            .filter(one -> namespace.isEmpty() || namespace.get().equals(one.namespace()))
            .filter(one ->
                name.isEmpty()
                    || name.get().equals(one.name())
                    || name.get().equalsIgnoreCase(one.reference()))
            .toList();
    if (fitting.isEmpty()) {
      throw unlisted(
          namespace.orElse("*") + " " + name.orElse("*"),
          runner.place() instanceof PodRunner ? "pod.workloads" : "job.template",
          names(declared));
    }
    if (fitting.size() > 1) {
      boolean oneNamespace =
          fitting.stream().map(RunnerWorkload::namespace).distinct().count() == 1;
      throw ambiguous(oneNamespace || name.isEmpty() ? "workload" : "namespace", names(fitting));
    }
    return Optional.of(fitting.getFirst());
  }

  /** Returns the named container, or else the first one that the workload's entry lists. */
  public Optional<String> container(RunnerWorkload workload, Optional<String> name) {
    List<String> containers = workload.containers();
    if (name.isPresent() && !containers.isEmpty() && !containers.contains(name.get())) {
      throw unlisted(
          name.get(),
          runner.place() instanceof PodRunner ? "pod.workloads[].containers" : "job.containers",
          containers);
    }
    return name.or(() -> containers.stream().findFirst());
  }

  /** Checks a reference to a secret. An earlier script's output is checked where it is opened. */
  public void checkSecret(RunnerIdentity identity, String variable, String reference) {
    if (reference.startsWith(RunnerSecret.OUTPUT_PREFIX)) {
      return;
    }
    if (!reference.startsWith(RunnerSecret.PREFIX)) {
      throw refused(Text.of("runner.secret.foreign", runner.name(), shown(variable)));
    }
    String name = reference.substring(RunnerSecret.PREFIX.length());
    if (!runner.secrets().containsKey(name)) {
      throw isUsersOwn()
          ? refused(
              Text.of(
                  "runner.local.secret",
                  shown(name),
                  shown(LocalRunner.variableOf(name)),
                  runner.name()))
          : unlisted(name, "secrets", runner.secrets().keySet());
    }
    if (!identity.secrets().contains(name)) {
      throw unlisted(name, "identities." + identity.name() + ".secrets", identity.secrets());
    }
  }

  /** Run Command carries about 17 KB in each command, and keeps what it is sent. */
  public void checkCarriesFiles() {
    if (runner.place() instanceof SsmRunner) {
      throw refused(Text.of("runner.carries-no-files", runner.name()));
    }
  }

  public void checkCarriesFolder() {
    if (runner.place() instanceof SsmRunner) {
      throw refused(Text.of("runner.carries-no-folder", runner.name()));
    }
  }

  /** Checks that a reading script may have this identity although nobody has approved it. */
  public void checkUngatedRead(RunnerIdentity identity) {
    if (!identity.reads()) {
      throw refused(Text.of("runner.read.unapproved", runner.name(), identity.name()));
    }
  }

  /** Checks that the script with this digest may run although nobody has approved it. */
  public void checkUngated(String digest) {
    if (!runner.trustsAuthors() && !runner.ungated().contains(digest)) {
      throw refused(Text.of("runner.script.unapproved", runner.name(), digest));
    }
  }

  /** A commit that the requester chooses never runs without an approval. */
  public void checkNotChosen(ScriptFolder folder) {
    if (!folder.parameter().isEmpty()) {
      throw refused(Text.of("runner.folder.chosen", folder.parameter()));
    }
  }

  /** Trusting the authors does not cover the folder of a branch, which others can change. */
  public void checkListed(ScriptFolder folder, String digest) {
    if (!runner.ungated().contains(digest)) {
      throw refused(
          Text.of("runner.folder.unlisted", runner.name(), shown(folder.commit()), digest));
    }
  }

  /** The same before the branch has been read, when any listed digest may be the right one. */
  public void checkMayBeListed(ScriptFolder folder) {
    checkNotChosen(folder);
    if (runner.ungated().stream().noneMatch(digest -> digest.startsWith("sha256:"))) {
      throw refused(Text.of("runner.folder.moving", runner.name(), shown(folder.commit())));
    }
  }

  private boolean isUsersOwn() {
    return runner.place() instanceof LocalRunner || runner.place() instanceof UserSshRunner;
  }

  private String only(String input, List<String> choices) {
    if (choices.size() != 1) {
      throw ambiguous(input, choices);
    }
    return choices.getFirst();
  }

  private RunbookException ambiguous(String input, List<String> choices) {
    return refused(Text.of("runner.input.ambiguous", runner.name(), input, listed(choices)));
  }

  private RunbookException unlisted(String value, String key, Collection<String> known) {
    return refused(
        Text.of("runner.value.unlisted", runner.name(), shown(value), key, listed(known)));
  }

  private static List<String> names(List<RunnerWorkload> workloads) {
    return workloads.stream().map(one -> one.namespace() + " " + one.reference()).toList();
  }

  private static Text listed(Collection<String> names) {
    return names.isEmpty() ? Text.of("fact.none") : Text.literal(shown(String.join(", ", names)));
  }

  private static String shown(String text) {
    return ShortText.of(VisibleText.of(text), LONGEST_SHOWN);
  }

  private static RunbookException refused(Text why) {
    return new RunbookException(RunbookError.NOT_LISTED, why);
  }
}

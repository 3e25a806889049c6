package dev.tasuki.cli.run;

import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.catalogue.kubernetes.fixes.TeamRow;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.KubeContexts;
import dev.tasuki.cli.Output;
import dev.tasuki.cli.OutputCommand;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.customise.FixSetting;
import dev.tasuki.configuration.installation.CommandName;
import dev.tasuki.configuration.installation.DiagnoseRequest;
import dev.tasuki.configuration.installation.Program;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problems;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "diagnose",
    description = {
      "Names the cause of a failure in a Kubernetes namespace.",
      "It only reads, with your kubeconfig, and needs neither Temporal nor tasuki.yml."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:no cause was found",
      "1:a cause was found, or requests or a whole workload fail",
      "2:wrong usage, or no such namespace, object or snapshot",
      "3:the cluster could not be read, or only in part and no cause was found",
      "70:an internal error of Tasuki"
    })
public final class DiagnoseCommand extends OutputCommand {
  /**
   * The small archive sets this property and puts the diagnosis on the class path, to avoid
   * starting a second JVM.
   */
  private static final String IN_THIS_JVM = "tasuki.diagnose-here";

  private static final Pattern PROMETHEUS =
      Pattern.compile(
          "none|[-a-z0-9]+/[-a-z0-9]+:[0-9]{1,5}|https?://[-\\w.:\\[\\]]+(/[^\\s?#]*)?");
  private static final Pattern LABEL = Pattern.compile("[A-Za-z_]\\w*=\\S+");
  private static final Pattern TARGET =
      Pattern.compile(
          "([a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?)"
              + "(?:/([^/]+)/([a-z0-9](?:[-a-z0-9.]{0,251}[a-z0-9])?))?");

  @Parameters(
      arity = "0..1",
      paramLabel = "NAMESPACE[/KIND/NAME]",
      descriptionKey = "target",
      description = "What fails, such as shop or shop/deployment/api.")
  Optional<String> typed = Optional.empty();

  @Option(
      names = {"-n", "--namespace"},
      paramLabel = "NAME",
      description = "The namespace. The target is then KIND/NAME, or left out.")
  Optional<String> namespace = Optional.empty();

  @Option(
      names = "--context",
      paramLabel = "NAME",
      description = "The context of the kubeconfig. Default: its current one.")
  Optional<String> context = Optional.empty();

  @Option(
      names = "--kubeconfig",
      paramLabel = "FILE",
      description = "The kubeconfig. Default: KUBECONFIG, then ~/.kube/config.")
  Optional<String> kubeconfig = Optional.empty();

  @Option(
      names = "--snapshot",
      paramLabel = "FILE",
      description =
          "With a namespace, also writes what was read to this file. Without one, diagnoses the file.")
  Optional<String> snapshot = Optional.empty();

  @Option(
      names = "--mask",
      paramLabel = "REGEX",
      description = "Also masks what this regular expression matches. May be repeated.")
  List<String> masks = new ArrayList<>();

  @Option(
      names = "--argocd-context",
      paramLabel = "NAME",
      description = "The context of the cluster in which Argo CD runs, if that is another one.")
  Optional<String> argoCdContext = Optional.empty();

  @Option(
      names = "--prometheus",
      paramLabel = "URL",
      description =
          "Where the metrics are: a URL, a Service as NAMESPACE/NAME:PORT, or none. Default: the Prometheus that is found in the cluster.")
  Optional<String> prometheus = Optional.empty();

  @Option(
      names = "--prometheus-label",
      paramLabel = "NAME=VALUE",
      description =
          "A label of this cluster's series, where Prometheus has those of several. May be repeated.")
  List<String> labels = new ArrayList<>();

  @Option(
      names = {"-A", "--all-namespaces"},
      description = "Lists what is broken in the whole cluster, the worst first.")
  boolean all;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description =
          "The tasuki.yml with your own fixes. Default: TASUKI_CONFIG, then ./tasuki.yml, if there is one.")
  Optional<Path> config = Optional.empty();

  @Option(names = "--json", description = "The same as --output json.")
  boolean json;

  @Override
  public ExitCode execute() throws ReflectiveOperationException {
    List<TeamRow> rows = terminal().configurationFile(config).map(this::teamRows).orElse(List.of());
    String request = Json.write(request(rows));
    if (Boolean.getBoolean(IN_THIS_JVM)) {
      // It ends the JVM with its exit code.
      Class.forName(Program.DIAGNOSE.mainClass())
          .getMethod("main", String[].class)
          .invoke(null, (Object) new String[] {request});
    }
    return ExitCode.ofChild(work(Program.DIAGNOSE, all ? "320m" : "1g", List.of(request)));
  }

  DiagnoseRequest request(List<TeamRow> teamRows) {
    Optional<String> target = withNamespace();
    if (all && (target.isPresent() || snapshot.isPresent())) {
      throw wrongUsage("cli.diagnose.all");
    }
    if (!all
        && target.isEmpty()
        && (snapshot.isEmpty()
            || context.isPresent()
            || kubeconfig.isPresent()
            || argoCdContext.isPresent()
            || prometheus.isPresent())) {
      throw wrongUsage("cli.diagnose.no-target");
    }
    for (String mask : masks) {
      if (!Masks.isUsablePattern(mask)) {
        throw wrongUsage("cli.diagnose.mask", TerminalText.line(mask));
      }
    }
    // It is not quoted, since a URL may have a password.
    if (prometheus.isPresent() && !PROMETHEUS.matcher(prometheus.get()).matches()) {
      throw prometheus.get().matches("https?://[^@?]+[?].*")
          ? wrongUsage("cli.diagnose.prometheus-query")
          : wrongUsage("cli.diagnose.prometheus");
    }
    Optional<Matcher> parts = target.map(TARGET::matcher);
    if (parts.isPresent() && !parts.get().matches()) {
      throw wrongUsage("cli.diagnose.target", TerminalText.line(target.orElseThrow()));
    }
    return new DiagnoseRequest(
        parts.map(one -> one.group(1)),
        parts
            .filter(one -> one.group(2) != null)
            .map(one -> kind(one.group(2)) + "/" + one.group(3))
            .orElse(""),
        snapshot,
        kubeconfig,
        context,
        json || output == Output.json,
        masks,
        all,
        prometheus,
        labels(),
        teamRows,
        argoCdContext);
  }

  /** Mistakes end the command only if the file was named, since it works without one. */
  private List<TeamRow> teamRows(Path file) {
    Problems problems = new Problems();
    List<FixSetting> fixes = ConfigurationReader.fixes(file, problems);
    if (!problems.hasErrors()) {
      return fixes.stream().map(FixSetting::row).toList();
    }
    Locale language = terminal().language();
    String mistakes =
        new Loaded(Optional.empty(), problems.sorted(), Optional.empty()).text(language).strip();
    if (config.isPresent()) {
      throw new CliException(ExitCode.WRONG_USAGE, mistakes);
    }
    terminal().complain(mistakes + "\n" + Text.of("fixes.ignored", file.toString()).in(language));
    return List.of();
  }

  /** As a plugin of kubectl, it takes the context's namespace where none is named. */
  private Optional<String> withNamespace() {
    boolean namesOne = typed.filter(it -> !it.matches("[^/]+/[^/]+")).isPresent();
    if (namespace.isPresent() && namesOne) {
      throw wrongUsage("cli.diagnose.two-namespaces", TerminalText.line(typed.orElseThrow()));
    }
    boolean ofContext =
        CommandName.isKubectlPlugin()
            && !all
            && !namesOne
            && (typed.isPresent() || snapshot.isEmpty());
    return namespace
        .or(() -> ofContext ? Optional.of(namespaceOfContext()) : Optional.empty())
        .map(name -> name + typed.map(object -> "/" + object).orElse(""))
        .or(() -> typed);
  }

  private String namespaceOfContext() {
    KubeContexts contexts = KubeContexts.read(kubeconfig, this);
    return context
        .or(contexts::current)
        .flatMap(contexts::find)
        .map(KubeContexts.KubeContext::namespace)
        .orElse("default");
  }

  private SortedMap<String, String> labels() {
    SortedMap<String, String> byName = new TreeMap<>();
    for (String label : labels) {
      if (!LABEL.matcher(label).matches()) {
        throw wrongUsage("cli.diagnose.label", TerminalText.line(label));
      }
      byName.put(label.substring(0, label.indexOf('=')), label.substring(label.indexOf('=') + 1));
    }
    return byName;
  }

  /** By any of the names that kubectl takes. */
  private String kind(String name) {
    return switch (name.toLowerCase(Locale.ROOT)
        .replaceFirst("\\.(apps|batch|policy|networking\\.k8s\\.io)$", "")) {
      case "deployment", "deployments", "deploy" -> "Deployment";
      case "statefulset", "statefulsets", "sts" -> "StatefulSet";
      case "daemonset", "daemonsets", "ds" -> "DaemonSet";
      case "pod", "pods", "po" -> "Pod";
      case "job", "jobs" -> "Job";
      case "cronjob", "cronjobs", "cj" -> "CronJob";
      case "service", "services", "svc" -> "Service";
      case "ingress", "ingresses", "ing" -> "Ingress";
      case "poddisruptionbudget", "poddisruptionbudgets", "pdb" -> "PodDisruptionBudget";
      default -> throw wrongUsage("cli.diagnose.kind", TerminalText.line(name));
    };
  }
}

package dev.tasuki.cli.install;

import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ConfiguredCommand;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.KubeContexts;
import dev.tasuki.cli.SecretFile;
import dev.tasuki.cli.settings.EditedYaml;
import dev.tasuki.cli.settings.SettingNames;
import dev.tasuki.cli.settings.SettingsFile;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "init",
    description = {
      "Writes a tasuki.yml that watches one cluster, with all its keys and tokens.",
      "Nothing can be changed in the cluster until you run tasuki allow."
    })
public final class InitCommand extends ConfiguredCommand {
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
      names = "--cluster",
      paramLabel = "NAME",
      description =
          "The cluster's name, as in the label cluster of its alerts. Default: from the context.")
  Optional<String> cluster = Optional.empty();

  @Option(
      names = "--user",
      paramLabel = "NAME",
      description = "Your name in Tasuki. Default: your login.")
  Optional<String> user = Optional.empty();

  @Option(
      names = "--from",
      paramLabel = "FILE",
      description =
          "Writes tasuki.yml anew from these settings, and adds keys and a token. The Helm chart uses it.")
  Optional<Path> from = Optional.empty();

  @Option(names = "--yes", description = "Asks nothing, and takes the defaults.")
  boolean yes;

  @Override
  public ExitCode execute() {
    Path file = found().orElseGet(() -> Path.of("tasuki.yml").toAbsolutePath());
    if (Files.exists(file) && from.isEmpty()) {
      var _ = terminal().configuration(file);
      terminal().show(text("cli.init.exists", file) + "\n");
      return ExitCode.DONE;
    }
    FirstSecrets secrets = FirstSecrets.beside(file, terminal());
    try {
      if (from.isPresent()) {
        String member = member();
        write(
            file,
            secrets,
            new GeneratedSettings(from.get(), new SettingsFile(file, this), member).text(),
            member);
      } else {
        askAndWrite(file, secrets);
      }
    } catch (IOException e) {
      throw new CliException(
          ExitCode.NO,
          text(
              "cli.init.failed",
              String.valueOf(e.getMessage()),
              CauseText.ofFile(e).in(terminal().language())),
          e);
    }
    return ExitCode.DONE;
  }

  private void askAndWrite(Path file, FirstSecrets secrets) throws IOException {
    KubeContexts.KubeContext chosen = context();
    for (String entry : chosen.undefined()) {
      terminal()
          .complain(
              text(
                  "cli.init.undefined",
                  TerminalText.line(chosen.name()),
                  TerminalText.line(entry)));
    }
    String name = checked("--cluster", cluster.orElseGet(chosen::clusterName));
    String member = member();
    terminal()
        .show(
            text(
                    "cli.init.plan",
                    TerminalText.line(chosen.name()),
                    name,
                    member,
                    file,
                    secrets.folder(),
                    file.resolveSibling("data"))
                + "\n");
    confirm(yes, "cli.init.confirm");
    Files.createDirectories(file.resolveSibling(""));
    String settings =
        new SettingsFile(file, this)
            .edited(settings(chosen, name, member, secrets), secrets.entries(member));
    boolean isDefault = write(file, secrets, settings, member);
    terminal()
        .print(
            "\n"
                + text(
                    "cli.init.done",
                    config == null ? "" : " --config " + file,
                    isDefault ? "" : " --credentials " + secrets.token(member))
                + "\n");
  }

  private String settings(
      KubeContexts.KubeContext chosen, String name, String member, FirstSecrets secrets)
      throws IOException {
    List<String> files = chosen.files().stream().map(Path::toString).toList();
    return """
      # %s
      language: %s
      zone: %s

      # %s
      temporal: { address: "127.0.0.1:7233", namespace: default, database: data/temporal.db }
      console: { enabled: true }

      clusters:
        %s:
          # %s
          kubeconfig: %s
          context: %s
          environment: production
          owner: "@team"

      alerts:
        main:
          source: alertmanager
          # %s
          poll: { cluster: %5$s }
          targets: [%5$s]
          tokens: [%s]

      people:
        members:
          %s: {}
        groups:
          "@team": [%11$s]

      policy:
        # %s
        alert-is-requester: true
        gates: [{ approvers: ["@owner"] }]
        may:
          - { verbs: [command, reload], who: ["@team"] }

      evidence: { folder: data/evidence }
      journal:
        folder: data/journal
      """
        .formatted(
            text("cli.init.comment.head"),
            terminal().language().getLanguage(),
            EditedYaml.flow(terminal().zone().getId()),
            text("cli.init.comment.temporal"),
            EditedYaml.flow(name),
            text("cli.init.comment.cluster"),
            EditedYaml.flow(files.size() == 1 ? files.getFirst() : files),
            EditedYaml.flow(chosen.name()),
            text("cli.init.comment.poll"),
            EditedYaml.flow(
                SecretReference.writtenIn(secrets.settingsFile(), secrets.token("alerts.main"))),
            EditedYaml.flow(member),
            text("cli.init.comment.requester"));
  }

  /** Whether commands find the member's token by themselves. The settings are written last. */
  private boolean write(Path file, FirstSecrets secrets, String settings, String member)
      throws IOException {
    SecretFile.folder(file.resolveSibling("data/evidence"));
    SecretFile.folder(file.resolveSibling("data/journal"));
    String token = Files.readString(secrets.token(member));
    Path credentials = terminal().credentialsFile();
    if (!Files.exists(credentials)) {
      SecretFile.folder(credentials.resolveSibling(""));
      SecretFile.replace(credentials, token);
    }
    new SettingsFile(file, this).write(settings);
    return Files.readString(credentials).equals(token);
  }

  private KubeContexts.KubeContext context() {
    KubeContexts contexts = KubeContexts.read(kubeconfig, this);
    if (contexts.all().isEmpty()) {
      throw wrongUsage(
          "cli.init.no-kubeconfig",
          contexts.files().stream().map(Path::toString).collect(Collectors.joining(", ")));
    }
    List<String> all = contexts.all().stream().map(KubeContexts.KubeContext::name).toList();
    String names = TerminalText.line(String.join(", ", ShortList.of(all, 10)), 2_000);
    String usual = contexts.current().orElse(all.size() == 1 ? all.getFirst() : "");
    String name =
        context.orElseGet(
            () -> all.size() == 1 ? usual : answer(text("cli.init.ask.context", names), usual));
    return contexts
        .find(name)
        .orElseThrow(() -> wrongUsage("cli.init.no-context", TerminalText.line(name), names));
  }

  private String member() {
    String login = terminal().loginName();
    return checked("--user", user.orElseGet(() -> answer(text("cli.init.ask.user"), login)));
  }

  private String answer(String question, String usual) {
    if (yes || !terminal().interactive()) {
      return usual;
    }
    return terminal()
        .ask()
        .apply("%s [%s] ".formatted(question, TerminalText.line(usual)))
        .map(String::strip)
        .filter(typed -> !typed.isEmpty())
        .orElse(usual);
  }

  private String checked(String option, String name) {
    if (!SettingNames.isValid(name)) {
      throw wrongUsage("cli.init.name", option, TerminalText.line(name));
    }
    return name;
  }
}

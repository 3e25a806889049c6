package dev.tasuki.cli.install;

import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ConfiguredCommand;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.KubeContexts;
import dev.tasuki.cli.SecretFile;
import dev.tasuki.cli.ShellWord;
import dev.tasuki.cli.UserToken;
import dev.tasuki.cli.settings.SettingNames;
import dev.tasuki.cli.settings.SettingsFile;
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
      "Writes a tasuki.yml with all its keys and tokens. It watches one cluster, if you have a kubeconfig.",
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
      names = "--no-cluster",
      description = "Ignores the kubeconfig, for an installation that runs scripts on hosts.")
  boolean noCluster;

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
    if (noCluster && (namesCluster() || from.isPresent())) {
      throw wrongUsage("cli.init.no-cluster.conflict");
    }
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

  private boolean namesCluster() {
    return context.isPresent() || kubeconfig.isPresent() || cluster.isPresent();
  }

  private void askAndWrite(Path file, FirstSecrets secrets) throws IOException {
    Optional<KubeContexts> contexts =
        noCluster ? Optional.empty() : Optional.of(KubeContexts.read(kubeconfig, this));
    if (contexts.isPresent() && (namesCluster() || !contexts.get().all().isEmpty())) {
      watchCluster(context(contexts.get()), file, secrets);
      return;
    }
    contexts.ifPresent(none -> terminal().show(text("cli.init.none-found", files(none)) + "\n"));
    String member = member();
    Path runbooks = file.resolveSibling(FirstSettings.RUNBOOKS);
    terminal()
        .show(
            text(
                    "cli.init.plan.hosts",
                    member,
                    file,
                    secrets.folder(),
                    file.resolveSibling("data"),
                    runbooks)
                + "\n");
    confirm(yes, "cli.init.confirm");
    Files.createDirectories(runbooks);
    create(file, secrets, new FirstSettings(terminal(), member).withoutCluster(), member);
    terminal().show("\n" + text("cli.init.done.hosts") + "\n");
  }

  private void watchCluster(KubeContexts.KubeContext chosen, Path file, FirstSecrets secrets)
      throws IOException {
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
    create(
        file,
        secrets,
        new FirstSettings(terminal(), member).watching(chosen, name, secrets),
        member);
  }

  private void create(Path file, FirstSecrets secrets, String keyless, String member)
      throws IOException {
    String settings =
        new SettingsFile(file, this).edited(keyless, secrets.entries(keyless, member));
    boolean isDefault = write(file, secrets, settings, member);
    if (!isDefault) {
      Path own = UserToken.beside(file);
      SecretFile.replace(own, Files.readString(secrets.token(member)));
      terminal()
          .show(
              "\n"
                  + text("cli.init.other-token", terminal().credentialsFile(), member, own)
                  + "\n");
    }
    terminal()
        .print(
            "\n"
                + text(
                    "cli.init.done",
                    config == null ? "" : " --config " + ShellWord.of(file.toString()),
                    isDefault || config == null
                        ? ""
                        : " --credentials " + ShellWord.of(secrets.token(member).toString()))
                + "\n");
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

  private static String files(KubeContexts contexts) {
    return contexts.files().stream().map(Path::toString).collect(Collectors.joining(", "));
  }

  private KubeContexts.KubeContext context(KubeContexts contexts) {
    if (contexts.all().isEmpty()) {
      throw wrongUsage("cli.init.no-kubeconfig", files(contexts));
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

package dev.tasuki.cli.install;

import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ConfiguredCommand;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.SecretFile;
import dev.tasuki.cli.settings.EditedYaml;
import dev.tasuki.cli.settings.SettingsFile;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.Member;
import dev.tasuki.configuration.policy.SlackConfiguration;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.slack.app.SlackApp;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "connect",
    description = {
      "Connects Slack, from the app's manifest to a test message.",
      "It asks for what no option gives, checks it with Slack, and edits tasuki.yml."
    })
public final class SlackConnectCommand extends ConfiguredCommand {
  static final String BOT_TOKEN = "slack-bot.token";
  private static final String APP_TOKEN = "slack-app.token";
  private static final String NEW_APP = "https://api.slack.com/apps?new_app=1&manifest_json=";

  @Option(
      names = "--bot-token-file",
      paramLabel = "FILE",
      description = "A file with the bot token, which begins with xoxb-.")
  Optional<Path> botFile = Optional.empty();

  @Option(
      names = "--app-token-file",
      paramLabel = "FILE",
      description = "A file with the app-level token, which begins with xapp-.")
  Optional<Path> appFile = Optional.empty();

  @Option(names = "--channel", paramLabel = "ID", description = "The channel's id or link.")
  Optional<String> channel = Optional.empty();

  @Option(
      names = "--user",
      paramLabel = "NAME",
      description = "Your name in tasuki.yml. Default: its only member.")
  Optional<String> user = Optional.empty();

  @Option(names = "--slack-user", paramLabel = "ID", description = "Your member id in Slack.")
  Optional<String> slackUser = Optional.empty();

  @Option(
      names = "--api",
      paramLabel = "URL",
      description = "Slack's Web API, if it is not the usual one.")
  Optional<String> api = Optional.empty();

  @Override
  public ExitCode execute() throws IOException, InterruptedException {
    TasukiConfiguration configuration = terminal().configuration(file());
    Secrets secrets = Secrets.of(terminal().environment());
    Optional<SlackConfiguration> present = configuration.slack();
    if (present.isPresent()
        && Stream.of(botFile, appFile, channel, api).anyMatch(Optional::isPresent)) {
      throw wrongUsage("cli.slack.connected", file());
    }
    if (api.filter(
            url ->
                !url.matches(
                    "(https://[-\\w.]+|http://(localhost|127\\.0\\.0\\.1))(:\\d+)?(/[-\\w/]*)?"))
        .isPresent()) {
      throw wrongUsage("cli.slack.api");
    }
    String address =
        present.map(SlackConfiguration::api).or(() -> api).orElse("https://slack.com/api");
    Member member = member(configuration);
    try (SlackChecks slack = new SlackChecks(address, configuration, this)) {
      if (present.isEmpty()) {
        connect(slack, configuration, member);
      } else {
        String bot = secrets.find(present.get().botToken());
        var _ = slack.workspaceOf(bot);
        String id = idOf(member);
        slack.requireUser(bot, id);
        SettingsFile.Edit edit =
            new SettingsFile(file(), this).prepare(text -> withUser(text, member, id));
        slack.greet(bot, present.get().channel(), id);
        edit.write();
      }
    }
    terminal().show(text("cli.slack.done", file()) + "\n");
    if (present.isEmpty()) {
      terminal().show(text("cli.slack.restart") + "\n");
    }
    return ExitCode.DONE;
  }

  /** Writes nothing until Slack has accepted all the settings. */
  private void connect(SlackChecks slack, TasukiConfiguration configuration, Member member)
      throws IOException, InterruptedException {
    if (botFile.isEmpty()) {
      String manifest =
          Json.write(
              SlackApp.manifest(
                  Optional.empty(),
                  SlackApp.usesGroups(configuration.people()),
                  configuration.language()));
      terminal().show(text("cli.slack.create") + "\n\n");
      terminal()
          .print(
              NEW_APP
                  + URLEncoder.encode(manifest, StandardCharsets.UTF_8).replace("+", "%20")
                  + "\n\n");
    }
    String bot = token(botFile, "--bot-token-file", "cli.slack.ask.bot", "xoxb-");
    String team = slack.workspaceOf(bot);
    String app = token(appFile, "--app-token-file", "cli.slack.ask.app", "xapp-");
    slack.requireSocketMode(app);
    String id = idOf(member);
    slack.requireUser(bot, id);
    String where =
        idIn(
            channel.orElseGet(() -> answer("--channel", "cli.slack.ask.channel")),
            "CG",
            "cli.slack.channel");

    Path folder = file().resolveSibling("secrets");
    Map<String, String> section =
        new TreeMap<>(
            Map.of(
                "channel",
                where,
                "team",
                team,
                "bot-token",
                SecretReference.writtenIn(file(), folder.resolve(BOT_TOKEN)),
                "app-token",
                SecretReference.writtenIn(file(), folder.resolve(APP_TOKEN))));
    api.ifPresent(url -> section.put("api", url));
    SettingsFile.Edit edit =
        new SettingsFile(file(), this)
            .prepare(text -> withUser(text.putIfAbsent(List.of("slack"), section), member, id));
    slack.greet(bot, where, id);
    SecretFile.folder(folder);
    SecretFile.replace(folder.resolve(BOT_TOKEN), bot + "\n");
    SecretFile.replace(folder.resolve(APP_TOKEN), app + "\n");
    edit.write();
  }

  private static EditedYaml withUser(EditedYaml text, Member member, String id) {
    return text.putIfAbsent(List.of("people", "members", member.name(), "slack-user"), id);
  }

  private Member member(TasukiConfiguration configuration) {
    SortedMap<String, Member> members = configuration.people().members();
    String name =
        user.orElseGet(
            () -> members.size() == 1 ? members.firstKey() : answer("--user", "cli.init.ask.user"));
    return Optional.ofNullable(members.get(name))
        .orElseThrow(() ->
            wrongUsage(
                "cli.slack.member",
                TerminalText.line(name),
                ShortList.inWords(List.copyOf(members.keySet()), 10)));
  }

  private String idOf(Member member) {
    String id =
        idIn(
            slackUser
                .or(member::slackUser)
                .orElseGet(() -> answer("--slack-user", "cli.slack.ask.user")),
            "UW",
            "cli.slack.user");
    if (!member.slackUser().orElse(id).equals(id)) {
      throw wrongUsage("cli.slack.other-user", member.name());
    }
    return id;
  }

  /**
   * What was typed is not quoted, since it may be a token that was pasted at the wrong question.
   */
  private String idIn(String typed, String firstLetters, String complaint) {
    Matcher id =
        Pattern.compile("(?:^|/)([" + firstLetters + "][A-Z0-9]{2,20})(?:$|[/?])")
            .matcher(typed.strip());
    if (!id.find()) {
      throw wrongUsage(complaint);
    }
    return id.group(1);
  }

  private String token(Optional<Path> file, String option, String question, String prefix) {
    String token =
        file.map(this::content).orElseGet(() -> answer(terminal().askSecret(), option, question));
    if (!token.matches(prefix + "[!-~]+")) {
      throw wrongUsage("cli.slack.token", prefix);
    }
    return token;
  }

  private String content(Path file) {
    try {
      return Files.readString(file).replace("\uFEFF", "").strip();
    } catch (IOException e) {
      throw new CliException(
          ExitCode.WRONG_USAGE,
          text("cli.slack.token-file", CauseText.ofFile(e).in(terminal().language())),
          e);
    }
  }

  private String answer(String option, String question) {
    return answer(terminal().ask(), option, question);
  }

  private String answer(Function<String, Optional<String>> ask, String option, String question) {
    if (!terminal().interactive()) {
      throw wrongUsage("cli.slack.unasked", option);
    }
    return ask.apply(text(question) + " ").orElse("").strip();
  }
}

package dev.tasuki.cli.admin;

import dev.tasuki.cli.CliException;
import dev.tasuki.cli.CommandGroup;
import dev.tasuki.cli.ConfiguredCommand;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.SecretFile;
import dev.tasuki.cli.settings.SettingsFile;
import dev.tasuki.cli.settings.TokenEntries;
import dev.tasuki.cli.settings.WriteOption;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.ApiSettings;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "token",
    description = "Creates API tokens for users and systems.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = TokenCommand.New.class)
public final class TokenCommand extends CommandGroup {

  @Command(
      name = "new",
      description = "Creates a token and adds it to tasuki.yml. Tasuki keeps no copy.")
  static final class New extends ConfiguredCommand {
    private static final String ALERT = "alert:";
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9._-]{0,62}");
    private static final int BYTES = 32;
    private static final int VALID_DAYS = 90;

    @Parameters(
        index = "0",
        paramLabel = "NAME",
        description =
            "A user under \"people\" in tasuki.yml, api:NAME for a system under api.clients, or"
                + " alert:NAME for an integration under alerts.")
    String name = "";

    @Option(
        names = "--expires",
        paramLabel = "DATE",
        description =
            "The day (UTC) on which the token expires, such as 2027-03-31. Default: in 90 days."
                + " Not for alert:NAME.")
    Optional<String> expires = Optional.empty();

    @Option(
        names = "--out",
        paramLabel = "FILE",
        description = "Writes the token to a file that only you can read, instead of printing it.")
    @Nullable Path out;

    @Mixin WriteOption write = new WriteOption();

    @Override
    public ExitCode execute() throws IOException {
      boolean alerts = name.startsWith(ALERT);
      boolean client = name.startsWith(ApiSettings.CLIENT);
      String plain = alerts || client ? name.substring(name.indexOf(':') + 1) : name;
      if (!NAME.matcher(plain).matches()) {
        throw wrongUsage("cli.token.name", name);
      }
      if (alerts && expires.isPresent()) {
        throw wrongUsage("cli.token.alert.expires");
      }
      LocalDate until = until();
      byte[] random = new byte[BYTES];
      new SecureRandom().nextBytes(random);
      String token = "tsk_" + Base64.getUrlEncoder().withoutPadding().encodeToString(random);
      Optional<SettingsFile> settings = write.fileOf(this);
      if (settings.isPresent()) {
        if (alerts) {
          addToIntegration(settings.get(), plain, token);
        } else {
          add(settings.get(), client, plain, token);
        }
        return ExitCode.DONE;
      }
      // Report errors in tasuki.yml before handing out a token that could not be used.
      String lines =
          alerts
              ? integration(plain)
              : client ? client(plain, token, until) : member(plain, token, until);
      hand(token);
      terminal().print(lines);
      return ExitCode.DONE;
    }

    private void add(SettingsFile settings, boolean client, String owner, String token)
        throws IOException {
      TokenEntries entries = new TokenEntries(owner);
      boolean known =
          client
              ? terminal().configuration(settings.file()).api().clients().containsKey(owner)
              : known(owner);
      SettingsFile.Edit edit =
          settings.prepare(text ->
              client
                  ? entries.addToClient(text, token, until())
                  : entries.addToMember(text, token, until()));
      hand(token);
      edit.write();
      terminal().show(text("cli.token.added", settings.file()) + "\n");
      if (!known) {
        terminal()
            .show(text(client ? "cli.token.added.client" : "cli.token.added.member", owner) + "\n");
      }
      if (!client) {
        terminal().show(text("cli.token.member.hand", owner) + "\n");
      }
    }

    /** The starter needs the token itself, so it always gets a file. */
    private void addToIntegration(SettingsFile settings, String owner, String token)
        throws IOException {
      TasukiConfiguration before = terminal().configuration(settings.file());
      Path usual =
          settings
              .file()
              .resolveSibling(
                  "secrets/alerts.%s.%d.token"
                      .formatted(owner, terminal().clock().instant().getEpochSecond()));
      Path file = out == null ? usual : out.toAbsolutePath().normalize();
      SettingsFile.Edit edit =
          settings.prepare(
              text -> new TokenEntries(owner).addToIntegration(text, settings.file(), file));
      SecretFile.folder(file.resolveSibling(""));
      out = file;
      hand(token);
      edit.write();
      terminal().show(text("cli.token.added", settings.file()) + "\n");
      if (!before.alerts().containsKey(owner)) {
        terminal().show(text("cli.token.added.integration", owner) + "\n");
      }
      terminal()
          .show(
              text("cli.token.added.sender", before.links().starter() + "/alerts/" + owner) + "\n");
    }

    private LocalDate until() {
      LocalDate today = LocalDate.ofInstant(terminal().clock().instant(), ZoneOffset.UTC);
      if (expires.isEmpty()) {
        return today.plusDays(VALID_DAYS);
      }
      LocalDate until;
      try {
        until = LocalDate.parse(expires.get());
      } catch (DateTimeParseException e) {
        throw new CliException(ExitCode.WRONG_USAGE, text("cli.token.date", expires.get()), e);
      }
      if (!until.isAfter(today)) {
        throw wrongUsage("cli.token.past", until);
      }
      return until;
    }

    private void hand(String token) throws IOException {
      if (out == null) {
        terminal().print(text("cli.token.shown") + "\n\n" + token + "\n\n");
        return;
      }
      Path file = out.toAbsolutePath().normalize();
      if (Files.exists(file)) {
        throw new CliException(ExitCode.NO, text("cli.new.exists", file));
      }
      SecretFile.write(file, token + "\n");
      terminal().print(text("cli.token.written", file) + "\n\n");
    }

    private String client(String client, String token, LocalDate until) {
      return """
      %s

      api:
        clients:
          %s:
            tokens:
              - { hash: "%s", expires: %s }
            runbooks: [YOUR-RUNBOOK]
            targets: [YOUR-CLUSTER]
            modes: [diagnose, dry-run]
            # agent: { per-hour: 30 }  # %s
      """
          .formatted(
              text("cli.token.client"),
              client,
              Json.digestOfText(token),
              until,
              text("cli.token.client.agent"));
    }

    private String member(String member, String token, LocalDate until) {
      String entry =
          """
          people:
            members:
              %s:
                tokens:
                  - { hash: "%s", expires: %s }
          """
              .formatted(member, Json.digestOfText(token), until);
      return text(known(member) ? "cli.token.member" : "cli.token.member.new", member)
          + "\n\n"
          + entry
          + "\n"
          + text("cli.token.member.hand", member)
          + "\n";
    }

    /** Whether the member is configured; false if there is no local tasuki.yml. */
    private boolean known(String member) {
      return found()
          .map(terminal()::configuration)
          .map(TasukiConfiguration::people)
          .filter(people -> people.members().containsKey(member))
          .isPresent();
    }

    private String integration(String integration) {
      String reference =
          out == null
              ? "env:"
                  + integration.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_")
                  + "_TOKEN"
              : "file:" + out.toAbsolutePath().normalize();
      Optional<TasukiConfiguration> here = found().map(terminal()::configuration);
      boolean known = here.filter(file -> file.alerts().containsKey(integration)).isPresent();
      String entry =
          """
          alerts:
            %s:
              tokens: ["%s"]
          """
              .formatted(integration, reference);
      String receiver =
          """
          receivers:
            - name: tasuki
              webhook_configs:
                - url: %s/alerts/%s
                  http_config: { authorization: { credentials_file: /PATH/TO/THE/TOKEN } }
          """
              .formatted(
                  here.map(file -> file.links().starter()).orElse("https://YOUR-STARTER"),
                  integration);
      return text(known ? "cli.token.alert" : "cli.token.alert.new", integration)
          + "\n\n"
          + entry
          + (known ? "" : "    source: alertmanager\n    targets: [YOUR-CLUSTER]\n")
          + "\n"
          + text("cli.token.alert.hand")
          + "\n\n"
          + receiver;
    }
  }
}

package dev.tasuki.cli.admin;

import dev.tasuki.cli.CliException;
import dev.tasuki.cli.CommandGroup;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Output;
import dev.tasuki.cli.TerminalCommand;
import dev.tasuki.cli.install.SlackConnectCommand;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.SlackConfiguration;
import dev.tasuki.slack.app.SlackApp;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.yaml.YamlWriter;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "slack",
    description = "Sets up the Slack app.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {SlackConnectCommand.class, SlackCommand.Manifest.class})
public final class SlackCommand extends CommandGroup {

  @Command(
      name = "manifest",
      description = "Prints the Slack app manifest, with only the scopes that Tasuki uses.")
  static final class Manifest extends TerminalCommand {
    private static final String DOCUMENT = "---\n";

    @Option(
        names = "--config",
        paramLabel = "FILE",
        description =
            "The tasuki.yml with links.starter and language. Default: TASUKI_CONFIG, then ./tasuki.yml.")
    Optional<Path> config = Optional.empty();

    @Option(
        names = "--url",
        paramLabel = "URL",
        description = "The starter's public https address. Default: links.starter in tasuki.yml.")
    Optional<String> url = Optional.empty();

    @Option(
        names = "--socket-mode",
        description =
            "Uses Socket Mode, which needs no address. The default if tasuki.yml has slack.app-token.")
    boolean socketMode;

    @Option(
        names = "--output",
        paramLabel = "text|json",
        description = "YAML (default) or JSON. Slack accepts both.")
    Output output = Output.text;

    @Override
    public ExitCode execute() {
      Optional<TasukiConfiguration> configuration =
          terminal().configurationFile(config).map(terminal()::configuration);
      boolean socket =
          socketMode
              || (url.isEmpty()
                  && configuration
                      .flatMap(TasukiConfiguration::slack)
                      .flatMap(SlackConfiguration::appToken)
                      .isPresent());
      Optional<String> starter =
          socket
              ? Optional.empty()
              : Optional.of(
                  url.or(() -> configuration.map(found -> found.links().starter()))
                      .map(this::reachable)
                      .orElseThrow(() -> wrongUsage("cli.slack.url.missing")));
      Locale language =
          configuration.map(TasukiConfiguration::language).orElse(terminal().language());
      Map<String, Object> manifest =
          SlackApp.manifest(
              starter,
              configuration.filter(found -> SlackApp.usesGroups(found.people())).isPresent(),
              language);
      terminal()
          .print(
              output == Output.json
                  ? Json.write(manifest) + "\n"
                  : YamlWriter.write(manifest).substring(DOCUMENT.length()));
      terminal().complain(text("cli.slack.next"));
      return ExitCode.DONE;
    }

    /**
     * Slack posts to https only; it would take another address and then say nothing but "failed".
     */
    private String reachable(String address) {
      try {
        URI uri = new URI(address);
        if ("https".equals(uri.getScheme())
            && uri.getHost() != null
            && uri.getRawUserInfo() == null
            && uri.getRawQuery() == null
            && uri.getRawFragment() == null) {
          return address.replaceFirst("/+$", "");
        }
      } catch (URISyntaxException e) {
        throw new CliException(ExitCode.WRONG_USAGE, text("cli.slack.url", address), e);
      }
      throw wrongUsage("cli.slack.url", address);
    }
  }
}

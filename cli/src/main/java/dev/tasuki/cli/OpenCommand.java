package dev.tasuki.cli;

import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.incidents.model.IncidentIds;
import dev.tasuki.protocol.api.login.SignInLink;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.json.Json;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "open", description = "Prints a one-time link that signs you in to the console.")
final class OpenCommand extends ServerCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "RUN|INCIDENT",
      descriptionKey = "open-subject",
      description = "The run or incident to show. Default: the inbox.")
  Optional<String> subject = Optional.empty();

  @Override
  public ExitCode execute() {
    Api.Reply<SignInLink> reply = api().post("sign-in-links", Map.of(), SignInLink.class);
    SignInLink made = reply.value();
    String url = made.url() + subject.map(id -> "&next=" + Api.encoded(path(id))).orElse("");
    if (output == Output.json) {
      terminal().print(Json.write(new SignInLink(url, made.person(), made.expires())) + "\n");
    } else {
      terminal().print(TerminalText.line(url, url.length()) + "\n");
      terminal()
          .complain(text("cli.open.made", TerminalText.line(made.person()), time(made.expires())));
    }
    return ExitCode.DONE;
  }

  private static String path(String id) {
    return IncidentIds.whole(id)
        .map(ConsoleLinks::incidentPath)
        .orElseGet(() -> ConsoleLinks.runPath(id));
  }
}

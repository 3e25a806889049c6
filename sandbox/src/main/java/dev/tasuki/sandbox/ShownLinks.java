package dev.tasuki.sandbox;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.WebUi;
import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.configuration.console.RunPageLinks;
import dev.tasuki.protocol.api.login.SignInLink;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.values.json.Json;
import java.net.URI;
import java.util.Optional;
import java.util.TreeMap;

/** The links that the demo prints. Console links sign in as Hanako, an approver. */
public record ShownLinks(Sandbox sandbox) {
  /** Empty while the console is off. */
  public Optional<String> console() {
    return configuration().flatMap(it -> ConsoleLinks.of(it).inbox()).map(this::signingIn);
  }

  /** The page of a run, as in the sandbox's Slack. */
  public String of(RunView run) {
    return configuration()
        .map(RunPageLinks::of)
        .map(links ->
            links.console().run(run.id()).map(this::signingIn).orElseGet(() -> links.page(run)))
        .orElseGet(() -> sandbox.temporalPage(run.id()));
  }

  /** If the starter gives no such link, the page itself says how to sign in. */
  private String signingIn(String page) {
    StarterApi.Answer made =
        sandbox.api().post("/api/v1/sign-in-links", sandbox.person(DemoPerson.HANAKO), "");
    if (made.status() != 200) {
      return page;
    }
    String link = Json.read(made.body(), SignInLink.class).url();
    String path = URI.create(page).getRawPath();
    return path.equals(ConsoleLinks.ROOT) ? link : link + "&next=" + WebUi.encoded(path);
  }

  /** Empty while the user's edits leave it with an error. */
  private Optional<TasukiConfiguration> configuration() {
    return ConfigurationReader.read(sandbox.configuration(), new TreeMap<>()).configuration();
  }
}

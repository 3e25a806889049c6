package dev.tasuki.starter.run;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.WebUi;
import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.protocol.api.Links;
import java.util.Optional;

/** Builds the web and API links of a run. */
public final class RunLinks {
  private final WebUi webUi;
  private final Optional<ConsoleLinks> instead;
  private final String starter;

  public RunLinks(TasukiConfiguration configuration) {
    this.webUi = new WebUi(configuration);
    // The embedded Temporal has no Web UI.
    this.instead = configuration.temporal().database().map(_ -> ConsoleLinks.of(configuration));
    String base = configuration.links().starter();
    this.starter = base.endsWith("/") ? base.substring(0, base.length() - 1) : base;
  }

  /** The execution is Temporal's run id; empty where it is not known. */
  Links of(String id, String execution) {
    return new Links(
        instead.flatMap(console -> console.run(id)).orElseGet(() -> webUi.details(id, execution)),
        starter + "/api/v1/runs/" + WebUi.encoded(id));
  }
}

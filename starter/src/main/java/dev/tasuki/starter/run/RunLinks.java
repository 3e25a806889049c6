package dev.tasuki.starter.run;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.WebUi;
import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.protocol.api.Links;

/** Builds the web and API links of a run. */
public final class RunLinks {
  private final TasukiConfiguration configuration;
  private final String starter;

  public RunLinks(TasukiConfiguration configuration) {
    this.configuration = configuration;
    String base = configuration.links().starter();
    this.starter = base.endsWith("/") ? base.substring(0, base.length() - 1) : base;
  }

  ConsoleLinks console() {
    return ConsoleLinks.of(configuration);
  }

  /** The execution is Temporal's run id; empty where it is not known. */
  Links of(String id, String execution) {
    return new Links(
        temporal(id, execution), starter + "/api/v1/runs/" + WebUi.encoded(id), console().run(id));
  }

  private String temporal(String id, String execution) {
    WebUi webUi = new WebUi(configuration);
    if (WebUi.files(configuration).isPresent()) {
      // The starter leads from there to the details of the latest execution.
      return webUi.of(id);
    }
    return configuration.temporal().mayHaveWebUiAt(configuration.links().temporalUi())
        ? webUi.details(id, execution)
        : "";
  }
}

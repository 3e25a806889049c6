package dev.tasuki.configuration.console;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.WebUi;
import dev.tasuki.runs.view.RunView;

/** Where a message about a run leads: to the console, or while that is off to Temporal's Web UI. */
public record RunPageLinks(ConsoleLinks console, WebUi webUi) {
  public static RunPageLinks of(TasukiConfiguration configuration) {
    return new RunPageLinks(ConsoleLinks.of(configuration), new WebUi(configuration));
  }

  /** For a run of which only the first execution is known. */
  public String page(RunView view) {
    return page(view, view.start().firstRunId());
  }

  /** The execution is Temporal's run id. */
  public String page(RunView view, String execution) {
    return console.run(view.id()).orElseGet(() -> webUi.details(view.id(), execution));
  }
}

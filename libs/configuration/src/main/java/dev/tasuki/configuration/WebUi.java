package dev.tasuki.configuration;

import dev.tasuki.configuration.console.ConsoleLinks;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/** Where users look at a run in the Temporal Web UI. */
public final class WebUi {
  /** Where the starter serves the Web UI of the embedded Temporal. */
  public static final String PATH = ConsoleLinks.ROOT + "/temporal";

  private final String runs;

  public WebUi(TasukiConfiguration configuration) {
    this(
        files(configuration)
            .flatMap(_ -> configuration.console())
            .map(console -> console.origin() + PATH)
            .orElse(configuration.links().temporalUi()),
        configuration.temporal().namespace());
  }

  public WebUi(String base, String namespace) {
    this.runs =
        (base.endsWith("/") ? base.substring(0, base.length() - 1) : base)
            + "/namespaces/"
            + encoded(namespace)
            + "/workflows/";
  }

  /**
   * The archive of the Web UI's pages, which {@code tasuki server} writes and the starter serves.
   * Empty unless Temporal is embedded and the console is on.
   */
  public static Optional<Path> files(TasukiConfiguration configuration) {
    return configuration
        .console()
        .flatMap(_ -> configuration.temporal().database())
        .map(database -> database.resolveSibling("temporal-ui.zip"));
  }

  /** The tab that has Tasuki's summary and details. The Web UI has tabs only of an execution. */
  public String details(String workflowId, String runId) {
    return runId.isEmpty()
        ? of(workflowId)
        : of(workflowId) + "/" + encoded(runId) + "/user-metadata";
  }

  /** The page of a run's latest execution, which opens with its timeline. */
  public String of(String workflowId) {
    return runs + encoded(workflowId);
  }

  /** As one part of a path. */
  public static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }
}

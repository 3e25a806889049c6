package dev.tasuki.configuration;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** Where users look at a run in the Temporal Web UI. */
public final class WebUi {
  private final String runs;

  public WebUi(TasukiConfiguration configuration) {
    this(configuration.links().temporalUi(), configuration.temporal().namespace());
  }

  public WebUi(String base, String namespace) {
    this.runs =
        (base.endsWith("/") ? base.substring(0, base.length() - 1) : base)
            + "/namespaces/"
            + encoded(namespace)
            + "/workflows/";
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

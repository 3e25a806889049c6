package dev.tasuki.protocol.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.runs.view.RunView;
import java.util.List;

/**
 * {@code GET /api/v1/runs/ID}.
 *
 * @param yours paths of the gates that the caller may decide now
 * @param scriptOutput whether {@code GET /api/v1/runs/ID/output} may list logs
 * @param files whether {@code GET /api/v1/runs/ID/files} may list files
 */
public record RunPage(
    RunView view,
    Links links,
    List<String> yours,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean scriptOutput,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean files) {
  public RunPage(RunView view, Links links, List<String> yours) {
    this(view, links, yours, false, false);
  }
}

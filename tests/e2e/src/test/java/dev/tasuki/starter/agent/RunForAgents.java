package dev.tasuki.starter.agent;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.values.json.Json;

/** The result of the MCP tool {@code get_run}, without a server. */
public final class RunForAgents {
  private RunForAgents() {}

  public static JsonNode of(RunView run) {
    return Json.mapper().valueToTree(ObservedAnswers.Run.of(run, false));
  }
}

package dev.tasuki.starter.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.io.Resources;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AgentCommandsTest {
  private final List<AgentTool> described;

  AgentCommandsTest() throws IOException {
    String file = Resources.toString(Resources.getResource(McpEndpoint.class, "tools.json"), UTF_8);
    described =
        Json.read(file, JsonNode.class)
            .path("tools")
            .valueStream()
            .map(tool -> AgentTool.named(tool.path("name").asText()))
            .toList();
  }

  @Test
  void everyToolIsDescribedToAgents() {
    assertThat(described).containsExactlyInAnyOrder(AgentTool.values());
  }
}

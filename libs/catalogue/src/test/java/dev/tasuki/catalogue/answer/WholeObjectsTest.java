package dev.tasuki.catalogue.answer;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.values.json.Json;
import org.junit.jupiter.api.Test;

final class WholeObjectsTest {
  @Test
  void theLastEditIsTheNewestWriteThatIsNotOnlyOfTheStatus() {
    String object =
        """
        {"metadata": {"creationTimestamp": "2026-01-01T00:00:00Z", "managedFields": [
          {"manager": "kubectl-patch", "time": "2026-01-03T00:00:00Z", "fieldsV1": {"f:spec": {}}},
          {"manager": "helm", "time": "2026-01-02T00:00:00Z", "fieldsV1": {"f:spec": {}}},
          {"manager": "istiod", "time": "2026-01-04T00:00:00Z", "subresource": "status"},
          {"manager": "operator", "time": "2026-01-05T00:00:00Z", "fieldsV1": {"f:status": {}}}]}}
        """;

    JsonNode metadata =
        WholeObjects.shown("example.com/v1", "Policy", Json.read(object, ObjectNode.class))
            .path("metadata");

    assertThat(metadata.has("managedFields")).isFalse();
    assertThat(metadata.at("/lastEdit/manager").asText()).isEqualTo("kubectl-patch");
    assertThat(metadata.at("/lastEdit/time").asText()).isEqualTo("2026-01-03T00:00:00Z");
  }
}

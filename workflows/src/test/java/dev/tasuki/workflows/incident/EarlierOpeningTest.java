package dev.tasuki.workflows.incident;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.incidents.model.IncidentIds;
import dev.tasuki.runs.signature.HistoryKey;
import dev.tasuki.runs.signature.HistoryKeys;
import dev.tasuki.workflows.history.HistoryProtection;
import io.temporal.common.converter.DataConverter;
import io.temporal.payload.context.WorkflowSerializationContext;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class EarlierOpeningTest {
  @Test
  void theJournalsNumberMayBeMissingAlsoWhereProofsAreRequired() {
    HistoryKey key = new HistoryKey("history-1", HistoryKey.newText(), Optional.empty());
    HistoryKeys keys = new HistoryKeys(key, List.of(key), Optional.of(Instant.EPOCH));
    DataConverter data =
        new HistoryProtection(
                Optional.of(keys), Optional.empty(), InstantSource.system(), (_, _) -> {})
            .clientOptions()
            .build()
            .getDataConverter()
            .withContext(new WorkflowSerializationContext("default", IncidentRegister.ID));
    Class<?>[] types = {String.class, IncidentIds.Numbered.class};

    assertThat(data.fromPayloads(data.toPayloads("opening"), types, types))
        .containsExactly("opening", null);
  }
}

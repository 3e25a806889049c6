package dev.tasuki.activities.evidence;

import static dev.tasuki.activities.dispatch.RefusedCalls.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.protocol.activity.EvidenceReference;
import dev.tasuki.protocol.activity.EvidenceRequest;
import dev.tasuki.runs.payload.PayloadFolder;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.values.error.RunbookError;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SealingTest {
  @TempDir Path folder;

  @Test
  void whereNothingCanBeWrittenTheStepFails() throws Exception {
    Path file = Files.writeString(folder.resolve("file"), "x");
    StepEvidence full = new StepEvidence(Optional.of(new PayloadFolder(file.resolve("below"))));
    assertRefused(RunbookError.TARGET_TRANSIENT, () -> full.seal(request()));
    assertThatThrownBy(() -> new StepEvidence(Optional.empty()).seal(request()))
        .hasMessageContaining("evidence: { folder:");
  }

  @Test
  void evidenceIsReadableJson() throws Exception {
    PayloadFolder store = new PayloadFolder(folder);
    EvidenceReference stored = new StepEvidence(Optional.of(store)).seal(request());
    assertThat(new String(store.get(stored.digest()).orElseThrow(), StandardCharsets.UTF_8))
        .contains("\"title\":\"Nodes before\"", "\"step\":\"fleet\"");
  }

  private static EvidenceRequest request() {
    return new EvidenceRequest(
        new RunReference("r", "f", "b"),
        "fleet",
        "Nodes before",
        "kubernetes.list",
        new TreeMap<>(),
        new TreeMap<>());
  }
}

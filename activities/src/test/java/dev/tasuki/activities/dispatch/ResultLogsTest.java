package dev.tasuki.activities.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.runs.output.OutputLine;
import dev.tasuki.runs.output.ScriptLogs;
import dev.tasuki.runs.payload.PayloadFolder;
import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ResultLogsTest {
  @TempDir private Path folder;

  @Test
  void aResultIsMaskedAndHasALineForEachObjectOfAList() throws IOException {
    Map<String, Object> pod =
        new TreeMap<>(Map.of("kind", "Pod", "name", "api-1", "ready", false, "reason", ""));

    assertThat(logged(OneOff.ID, Map.of("items", List.of(pod), "token", "Vq7xk2Lm9Tz4Rb8W")))
        .containsExactly("items:", "- name=\"api-1\" ready=false kind=\"Pod\"", "token: ***");
  }

  @Test
  void aLongResultShowsItsGap() throws IOException {
    assertThat(logged(OneOff.ID, Map.of("names", Collections.nCopies(3_000, "n-".repeat(50)))))
        .hasSizeLessThan(3_000)
        .containsOnlyOnce(OutputLine.OMITTED);
  }

  @Test
  void anOrdinaryRunKeepsNoResultAsALog() throws IOException {
    assertThat(logged("node-replace", Map.of("changed", true))).isEmpty();
  }

  private List<String> logged(String runbook, Map<String, Object> result) throws IOException {
    SharedStore store = new PayloadFolder(folder);
    ActionCall call =
        new ActionCall(
            new TreeMap<>(),
            Target.none(),
            new RunReference("run", "first", runbook),
            Mode.EXECUTE,
            "look",
            1,
            1,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            new Lineage(Optional.empty(), Instant.EPOCH),
            List.of());
    new ResultLogs(Optional.of(store), InstantSource.system())
        .keep(call, "kubernetes.list", Json.tree(result));
    return new ScriptLogs(store, "run", "first")
        .read(ScriptLogs.idOf(call.token())).stream()
            .flatMap(log -> log.markedAfter(0).stream())
            .map(OutputLine::text)
            .toList();
  }
}

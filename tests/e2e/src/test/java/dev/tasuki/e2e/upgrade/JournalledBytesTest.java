package dev.tasuki.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The journal and the digest of a signed report hold records with texts. Each is written with the
 * same bytes as release 0.6.0 wrote it, also after it has passed through a history.
 */
final class JournalledBytesTest {
  private static final List<String> LINES = new ArrayList<>();

  @BeforeAll
  static void readTheJournalOfTheRelease(@TempDir Path folder) throws IOException {
    Path release = folder.resolve("release");
    var _ = ReleaseRecording.unpack(6, release);
    try (Stream<Path> files = Files.walk(release.resolve("journal/segments"))) {
      for (Path segment : files.filter(Files::isRegularFile).toList()) {
        LINES.addAll(Files.readAllLines(segment));
      }
    }
  }

  @Test
  void anApprovalRequestKeepsItsBytes() throws IOException {
    assertLinesAreWrittenAgain("question", OpenApproval.class);
  }

  @Test
  void aHeldStepKeepsItsBytes() throws IOException {
    assertLinesAreWrittenAgain("hold", HeldStep.class);
  }

  @Test
  void anEntryOfAnIncidentKeepsItsBytes() throws IOException {
    assertLinesAreWrittenAgain("entry", IncidentEntry.class);
  }

  @Test
  void aFormKeepsItsBytes() {
    String form =
        """
        {"path":"ask","revision":1,"text":"Which?","who":["@sre"],"fields":[{"name":"n",\
        "type":"string","description":"A node","required":true,"preset":[],"choices":[],\
        "descriptionText":"A node"}],"checklist":[],"asked":"2026-01-05T08:00:00Z",\
        "expires":"2026-01-05T09:00:00Z","promptText":"Which?"}\
        """;

    assertThat(writtenAgain(form, OpenForm.class)).isEqualTo(form);
  }

  @Test
  void aRunInASignedReportKeepsItsBytes() {
    String run =
        """
        {"id":"r:t:1","runbook":"r","title":"R","target":"t","mode":"execute","requester":"ken",\
        "started":"2026-01-05T08:00:00Z","state":"done","now":"done: as it was worded then",\
        "waits":[{"kind":"gate","path":"act","revision":1,"digest":"d","text":"Go?","who":[],\
        "since":"2026-01-05T08:00:00Z","prompt":"Go?"}],"changes":[],"answers":[],"evidence":[],\
        "verified":true,"nowText":["now.ended","done","fixed"],"caveat":"incomplete"}\
        """;

    assertThat(writtenAgain(run, IncidentRun.class)).isEqualTo(run);
  }

  private static void assertLinesAreWrittenAgain(String detail, Class<?> type) throws IOException {
    int found = 0;
    for (String line : LINES) {
      JsonNode value = Json.mapper().readTree(line).at("/entry/details/" + detail);
      if (value.isObject()) {
        assertThat(line).contains(writtenAgain(value.toString(), type));
        found++;
      }
    }
    assertThat(found).as("lines with the detail %s", detail).isPositive();
  }

  private static String writtenAgain(String json, Class<?> type) {
    return Json.write(Json.read(Json.stored(Json.read(json, type)), type));
  }
}

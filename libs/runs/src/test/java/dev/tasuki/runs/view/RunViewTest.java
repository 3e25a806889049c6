package dev.tasuki.runs.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.values.json.Json;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunViewTest {
  @Test
  void itsPartsAreWrittenSideBySideAndReadBack() {
    for (RunView view : List.of(SampleRuns.asking(), SampleRuns.held())) {
      assertThat(Json.tree(view))
          .containsKeys("id", "started", "state", "questions", "outputs")
          .doesNotContainKeys("start", "progress", "open", "results");
      assertThat(Json.read(Json.write(view), RunView.class)).isEqualTo(view);
    }
  }

  @Test
  void aRiskOfANewerReleaseCountsAsTheHighest() {
    String newer = Json.write(SampleRuns.asking()).replace("disruptive", "catastrophic");

    OpenApproval request = Json.read(newer, RunView.class).open().approvals().getFirst();

    assertThat(request.risk()).isEqualTo(Risk.IRREVERSIBLE);
    assertThat(request.steps().getFirst().risk()).isEqualTo(Risk.IRREVERSIBLE);
  }

  @Test
  void anOrderOfANewerReleaseIsNotOffered() {
    RunView held = SampleRuns.held();
    String newer = Json.write(held).replace("\"ways\":[", "\"ways\":[\"postpone\",");

    assertThat(newer).contains("postpone");
    assertThat(Json.read(newer, RunView.class).open()).isEqualTo(held.open());
  }
}

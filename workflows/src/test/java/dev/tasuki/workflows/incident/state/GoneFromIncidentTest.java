package dev.tasuki.workflows.incident.state;

import static dev.tasuki.workflows.incident.state.SimulatedIncident.CHIE;
import static dev.tasuki.workflows.incident.state.SimulatedIncident.HANAKO;
import static dev.tasuki.workflows.incident.state.SimulatedIncident.TARO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentCommand.Close;
import dev.tasuki.incidents.model.IncidentCommand.Take;
import dev.tasuki.incidents.model.IncidentOrigin;
import dev.tasuki.incidents.model.IncidentRecord;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.values.json.Json;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An incident goes on when tasuki.yml no longer has somebody whom it names. */
class GoneFromIncidentTest {
  private final SimulatedIncident night = SimulatedIncident.openedBy(HANAKO, IncidentSeverity.SEV4);

  @Test
  void anybodyTakesTheCommandFromACommanderWhoIsGoneAndFromNoOther() {
    assertThatThrownBy(() -> night.say(TARO, new Take("")))
        .hasMessageContaining("not asked to take over");
    night.gone.add("hanako");
    assertThatThrownBy(() -> night.say(TARO, new Close("false alarm")))
        .hasMessageContaining("to take over");
    night.say(TARO, new Take(""));
    assertThatThrownBy(() -> night.say(CHIE, new Take("")))
        .hasMessageContaining("not asked to take over");
    night.say(TARO, new Close("false alarm"));
    assertThat(night.machine().view().closed()).isPresent();
  }

  @Test
  void theCommanderWaivesADutyWhoseOwnerIsGone() {
    IncidentOrigin plain =
        SimulatedIncident.origin(
            HANAKO, SimulatedIncident.opening(IncidentSeverity.SEV4, ""), "open");
    String json = Json.write(plain).replace("\"owner\":\"\"", "\"owner\":\"@legal\"");
    SimulatedIncident leak = new SimulatedIncident(Json.read(json, IncidentOrigin.class));
    leak.say(HANAKO, new IncidentCommand.Aware("eu-personal-data", Optional.empty(), ""));
    IncidentCommand waive = new IncidentCommand.Waive("gdpr", "the data was encrypted");
    assertThatThrownBy(() -> leak.say(HANAKO, waive)).hasMessageContaining("@legal");
    leak.gone.add("@legal");
    assertThatThrownBy(() -> leak.say(TARO, waive)).hasMessageContaining("only the commander");
    assertThat(leak.say(HANAKO, waive).counted()).isTrue();
  }

  @Test
  void aCommandToAnIncidentOfWhichNobodyIsGoneIsSignedAsBefore() {
    IncidentRecord order =
        new IncidentRecord(
            SimulatedIncident.ID, new IncidentCommand.Acknowledge(), TARO, "c", Instant.EPOCH);
    assertThat(Json.tree(order)).containsOnlyKeys("incident", "command", "person", "clickId", "at");
  }
}

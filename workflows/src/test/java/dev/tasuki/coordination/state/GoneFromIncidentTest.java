package dev.tasuki.coordination.state;

import static dev.tasuki.coordination.state.PlayedIncident.CHIE;
import static dev.tasuki.coordination.state.PlayedIncident.HANAKO;
import static dev.tasuki.coordination.state.PlayedIncident.TARO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.incident.IncidentCommand;
import dev.tasuki.incident.IncidentCommand.Close;
import dev.tasuki.incident.IncidentCommand.Take;
import dev.tasuki.incident.IncidentOrigin;
import dev.tasuki.incident.IncidentRecord;
import dev.tasuki.incident.rule.IncidentSeverity;
import dev.tasuki.json.Json;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An incident goes on when tasuki.yml no longer has somebody whom it names. */
class GoneFromIncidentTest {
  private final PlayedIncident night = PlayedIncident.openedBy(HANAKO, IncidentSeverity.SEV4);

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
        PlayedIncident.origin(HANAKO, PlayedIncident.opening(IncidentSeverity.SEV4, ""), "open");
    String json = Json.write(plain).replace("\"owner\":\"\"", "\"owner\":\"@legal\"");
    PlayedIncident leak = new PlayedIncident(Json.read(json, IncidentOrigin.class));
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
            PlayedIncident.ID, new IncidentCommand.Acknowledge(), TARO, "c", Instant.EPOCH);
    assertThat(Json.tree(order)).containsOnlyKeys("incident", "command", "person", "clickId", "at");
  }
}

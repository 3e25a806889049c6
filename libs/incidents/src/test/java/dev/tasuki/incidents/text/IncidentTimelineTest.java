package dev.tasuki.incidents.text;

import static dev.tasuki.incidents.model.SimulatedNight.minute;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.incidents.model.IncidentEntry.Kind;
import dev.tasuki.incidents.model.IncidentFinding;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentWords;
import dev.tasuki.incidents.model.SimulatedNight;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The first minute of an incident, whose triage and diagnosis both quote one finding. */
final class IncidentTimelineTest {
  private static final String TRIAGE = "incident-initial-response:prod-a:aaaaaaaaaa";
  private static final String DIAGNOSIS = "workload-diagnose:prod-a:bbbbbbbbbb";
  private static final String CAUSE = "Deployment/web crashes since revision 8.";
  private static final String FINDING =
      CAUSE + " Its log says: pool exhausted. Roll it back to revision 7.";

  private final SimulatedNight night = new SimulatedNight();

  private void ends(String id, String title, String mode, String state, String result) {
    Text now = Text.of("now.ended", state, Text.literal(result));
    IncidentFinding finding =
        new IncidentFinding(
            "shop/Deployment/web",
            Optional.of(Text.translated(CAUSE, "Deployment/web がクラッシュしています。")),
            Optional.empty(),
            Optional.empty());
    night.runs.add(
        new IncidentRun(
            id,
            id.split(":", -1)[0],
            title,
            "prod-a",
            mode,
            "alert:am",
            minute(0),
            Optional.of(minute(1)),
            state,
            now,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Optional.of(true).filter(_ -> mode.equals("diagnose")),
            Optional.empty(),
            Optional.of(finding),
            new TreeMap<>(),
            Optional.empty()));
    night.at(1, Kind.RUN_ENDED, "", id, now.english());
  }

  private void firstMinute(String state) {
    night
        .at(0, Kind.RUN_JOINED, "run:" + TRIAGE, TRIAGE, "")
        .at(0, Kind.CALLED, "", "@sre", "")
        .at(0, Kind.REACHED, "", "slack", "ben")
        .at(0, Kind.FACT, "run:" + TRIAGE, "", FINDING)
        .at(0, Kind.RUN_JOINED, "alert:am", DIAGNOSIS, "Diagnose")
        .at(0, Kind.REACHED, "", "mail", "ben")
        .at(0, Kind.REACHED, "", "phone", "aiko")
        .at(1, Kind.ACKNOWLEDGED, "ben", "", "")
        .at(1, Kind.COMMAND_TAKEN, "ben", "", "");
    ends(TRIAGE, "Triage", "execute", "done", "It goes on in the incident. " + FINDING);
    ends(
        DIAGNOSIS,
        "Diagnose",
        "diagnose",
        state,
        CAUSE + " Its log says: pool exhausted. Roll it b…");
  }

  private List<String> timeline() {
    return IncidentTimeline.of(night.view(), Locale.ENGLISH).stream()
        .map(IncidentTimeline.Line::text)
        .toList();
  }

  @Test
  void eachThingIsSaidOnce() {
    firstMinute("handed-over");
    assertThat(timeline())
        .containsExactly(
            "alert:am opened the incident as SEV2",
            "Tasuki paged @sre",
            "The page was sent by slack, mail: ben",
            "\"Triage\" noted: " + FINDING,
            "The page was sent by phone: aiko",
            "ben acknowledged the page and became incident commander",
            "\"Diagnose\" on prod-a · handed over, not fixed: The same finding as already shown.");
  }

  @Test
  void whatIsNewAndWhatUsersRepeatIsKept() {
    firstMinute("done");
    ends("other:prod-a:cccccccccc", "Other", "diagnose", "done", CAUSE + " The disk is full.");
    night
        .at(2, Kind.FACT, "ben", "", CAUSE)
        .at(3, Kind.CALLED_AGAIN, "", "@dba", "")
        .at(3, Kind.REACHED, "", "pager", "ben");
    assertThat(timeline())
        .endsWith(
            "\"Other\" on prod-a · diagnosed, nothing changed: The disk is full. (The rest was said before.)",
            "ben noted: " + CAUSE,
            "Nobody acknowledged, so Tasuki paged @dba",
            "The page was sent by pager: ben");
  }

  @Test
  void theStatusNamesTheCauseOnceWithItsLastRunUntilRespondersStateIt() {
    firstMinute("done");
    assertThat(status(Locale.ENGLISH))
        .containsOnlyOnce(CAUSE)
        .contains(
            "Suspected cause\n  " + CAUSE + " Found by \"Diagnose\" on prod-a [" + DIAGNOSIS + "]");
    assertThat(status(Locale.JAPANESE)).contains("推定原因\n  Deployment/web がクラッシュしています。");
    night.fields.put("cause", "A full disk");
    assertThat(status(Locale.ENGLISH))
        .doesNotContain("Suspected cause")
        .contains("Cause\n  A full disk");
  }

  private String status(Locale language) {
    return IncidentText.of(night.view().brief(0), minute(2), language, SimulatedNight.TOKYO)
        .plain();
  }

  @Test
  void aStepWithoutATitleIsCalledByWhatItDoesAlsoAfterItsHoldIsOver() {
    String id = "restart:prod-a:dddddddddd";
    String path = "eachPlan.0/restart";
    SortedMap<String, Object> json = Json.tree(IncidentRun.starting(id, "ben", minute(0)));
    json.put("stepTitles", Map.of(path, Text.translated("Restart the pods", "Pod を再起動")));
    IncidentRun run = Json.convert(json, IncidentRun.class);
    Text held = Text.of("run.unknown", path, Text.of("run.lost"));
    Text ordered = Text.join(" · ", Text.of("incident.order.done"), path, "seen");

    assertThat(
            Map.of(
                Kind.RUN_HELD,
                held,
                Kind.RUN_ANSWERED,
                ordered,
                Kind.RUN_CHANGED,
                Text.unkeyed(path)))
        .allSatisfy((kind, text) -> {
          IncidentEntry entry = new IncidentEntry(1, minute(1), kind, "ben", id, text);
          assertThat(IncidentWords.entry(entry, List.of(run), Locale.JAPANESE))
              .contains("Pod を再起動")
              .doesNotContain(path);
        });
    assertThat(Json.tree(IncidentRun.starting(id, "ben", minute(0))))
        .doesNotContainKey("stepTitles");
  }
}

package dev.tasuki.workflows.incident.state;

import static dev.tasuki.workflows.incident.state.SimulatedIncident.HANAKO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentOrigin;
import dev.tasuki.incidents.model.IncidentRecord;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.report.IncidentReport;
import dev.tasuki.incidents.report.ReportText;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.protocol.notice.PageAnswers;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.values.json.Json;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What runs and notices report, as it is stored and as a Japanese reader sees it. */
final class TimelineTextsTest {
  private static final int RELEASED = 1;
  private static final String RUN =
      """
      {"id": "node-replace:prod-a:7f3ak29q5d", "runbook": "node-replace", "title": "ノードの交換",
       "target": "prod-a", "mode": "execute", "requester": "taro",
       "started": "2026-11-22T18:00:00Z", MORE}
      """;
  private static final String HELD =
      """
      "state": "held", "now": "",
      "waits": [{"kind": "held", "path": "replace", "revision": 1, "digest": "", "text": "Denied.",
                 "since": "2026-11-22T18:00:01Z" MORE}]
      """;
  private static final String ENDED =
      """
      "state": "done", "ended": "2026-11-22T18:00:04Z", "now": "done: The budget goes on.",
      "answers": [{"path": "replace", "revision": 1, "what": "retry", "person": "hanako",
                   "at": "2026-11-22T18:00:02Z", "reason": "Denied.", "settled": true}],
      "changes": [{"path": "replace", "action": "kubernetes.cordon", "what": "Denied.",
                   "certain": true, "undo": "none", "at": "2026-11-22T18:00:03Z"}] MORE
      """;
  private static final String UNDELIVERED =
      """
      {"notCounted": ["jiro did not pick up the phone"] MORE}
      """;

  private static String with(String json, String more) {
    return json.replace("MORE", more);
  }

  /** The arguments are the JSON fields that a release before texts did not write. */
  private static IncidentView signed(int version, String held, String ended, String undelivered) {
    Map<String, Object> origin =
        new TreeMap<>(
            Json.tree(
                SimulatedIncident.origin(
                    HANAKO, SimulatedIncident.opening(IncidentSeverity.SEV3, ""), "open")));
    origin.put("version", version);
    SimulatedIncident night = new SimulatedIncident(Json.convert(origin, IncidentOrigin.class));
    night.hear(Json.read(with(RUN, with(HELD, held)), IncidentRun.class));
    night.hear(Json.read(with(RUN, with(ENDED, ended)), IncidentRun.class));
    night
        .machine()
        .answeredInPager(Json.read(with(UNDELIVERED, undelivered), PageAnswers.class), night.now);
    night.say(HANAKO, new IncidentCommand.Close("False alarm"));
    night.say(HANAKO, new IncidentCommand.Field("occurred", "2026-11-22T17:00:00Z"));
    night.say(HANAKO, new IncidentCommand.Field("cause", "A full disk"));
    night.say(HANAKO, new IncidentCommand.Field("scope", "Nobody"));
    night.say(HANAKO, new IncidentCommand.Sign(night.view().revision()));
    return night.view();
  }

  private static String inJapanese(IncidentView view) {
    IncidentView stored = Json.read(Json.write(view), IncidentView.class);
    return ReportText.of(IncidentReport.of(stored), Locale.JAPANESE, ZoneOffset.UTC).plain();
  }

  @Test
  void keyedTextsAreTranslatedAndWhatAuthorsAndUsersWroteIsNot() {
    IncidentView view =
        signed(
            IncidentOrigin.VERSION,
            ", \"prompt\": \"Denied.\"",
            ", \"nowText\": [\"now.ended\", \"done\", \"The budget goes on.\"]",
            ", \"notCountedTexts\": [[\"notice.unanswered\", \"jiro\"]]");
    assertThat(inJapanese(view))
        .contains(
            "「ノードの交換」（prod-a）は保留中です: Denied.",
            "hanako が「ノードの交換」（prod-a）に対応しました: 再試行 · replace · Denied.",
            "が変更を行いました: Denied.",
            "【実施済み】Denied.",
            "が終了しました: 完了: The budget goes on.",
            "· 完了: The budget goes on.",
            "jiro は電話に出ませんでした");
  }

  @Test
  void theEnglishOfAnEarlierReleaseIsShownAsItIsInAJapaneseSentence() {
    assertThat(inJapanese(signed(RELEASED, "", "", "")))
        .contains("jiro did not pick up the phone", "が変更を行いました: Denied.", "保留中です: Denied.");
  }

  /** An earlier release made no notice of a fact, and a replay has to do the same. */
  @Test
  void theFactsOfUsersAndOfADrillArePostedExceptInAnIncidentOfARelease() {
    for (int version : List.of(RELEASED, IncidentOrigin.VERSION)) {
      Map<String, Object> origin =
          new TreeMap<>(
              Json.tree(
                  SimulatedIncident.origin(
                      HANAKO, SimulatedIncident.opening(IncidentSeverity.SEV3, ""), "open")));
      origin.put("version", version);
      SimulatedIncident night = new SimulatedIncident(Json.convert(origin, IncidentOrigin.class));
      int before = night.sent("logged").size();

      for (Person by :
          List.of(
              HANAKO, new Person(IncidentRecord.DRILL_CONTROL, List.of()), SimulatedIncident.RUN)) {
        night.say(by, new IncidentCommand.Fact("A release went out", Optional.empty()));
      }

      assertThat(night.sent("logged")).hasSize(before + (version == RELEASED ? 0 : 2));
    }
  }

  /** A replay signs again, so it has to arrive at the digest that the release computed. */
  @Test
  void aReportSignedBeforeTextsKeepsItsDigest() {
    IncidentView view = signed(RELEASED, "", "", "");
    assertThat(view.signature().orElseThrow().digest())
        .isEqualTo("sha256:ebcebc69c299d3bb5421ea1e4d3e049c2463b2394a8e32ab93c7a84cef516b3a");
  }
}

package dev.tasuki.incidents.text;

import static dev.tasuki.incidents.model.SimulatedNight.TOKYO;
import static dev.tasuki.incidents.model.SimulatedNight.minute;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.incidents.model.IncidentEntry.Kind;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.model.SimulatedNight;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class IncidentTextTest {
  private static String text(SimulatedNight night, int minute, Locale language) {
    return IncidentText.of(night.view(), minute(minute), language, TOKYO).plain();
  }

  @Test
  void itSaysWhoCommandsWhatIsDueAndWhatTheReportLacks() {
    SimulatedNight night =
        new SimulatedNight()
            .at(7, Kind.COMMAND_TAKEN, "ben", "", "")
            .at(14, Kind.NEWS, "ben", "", "We roll back");
    night.offer =
        Optional.of(
            new IncidentView.Offer(
                List.of("aiko"),
                "offered",
                minute(20),
                "Rollback waits",
                "",
                "Fail over?",
                Optional.empty()));
    assertThat(text(night, 25, Locale.ENGLISH))
        .isEqualTo(
            """
            INC-2026-0142 · SEV2 · investigating · Checkout answers 5xx

            Now
              Commander: ben, since 2026-11-22 02:17 JST
              Detected at 2026-11-22 02:10 JST; opened by alert:am
              Service: checkout
              Targets: prod-a

            Hand-over
              Offered to aiko at 2026-11-22 02:30 JST, and not yet accepted
              Situation: Rollback waits
              Next decision: Fail over?

            Status updates
              We roll back (ben, 2026-11-22 02:24 JST)
              Next status update by 2026-11-22 02:40 JST

            Closing and report
              Missing from the report: occurred, cause, scope
            """);
    assertThat(text(night, 31, Locale.JAPANESE))
        .contains("インシデントコマンダー: ben", "【期限超過】状況報告の期限は 2026-11-22 02:40 JST");
  }

  @Test
  void aDrillSaysSoBeforeEverythingElse() {
    SimulatedNight night = new SimulatedNight();
    night.drill = true;
    assertThat(text(night, 0, Locale.ENGLISH))
        .startsWith("TRAINING INC-")
        .contains("nobody has acknowledged yet");
  }

  @Test
  void whatPeopleWroteMovesNoCursorAndMakesNoMarkup() {
    SimulatedNight night =
        new SimulatedNight()
            .at(1, Kind.NEWS, "ben", "", "# all\n\u001b[2J <img src=x> [a](https://b.example) *c*");
    IncidentText text = IncidentText.of(night.view(), minute(2), Locale.ENGLISH, TOKYO);
    assertThat(text.plain()).doesNotContain("\u001b").contains("  # all \uFFFD[2J");
    assertThat(text.markdown())
        .contains("- \\# all \uFFFD[2J \\<img src=x> [a\\](`https://b.example`) \\*c\\*");
  }

  @Test
  void whatCannotBecomeMarkupHasNoBackslash() {
    String plain = "Left as is: [quiet, deploy]; tasuki_impact, R&D, 5xx > 3 %, a | b, ~5 min, $3";
    assertThat(EscapedLine.of(plain)).isEqualTo(plain);
    assertThat(EscapedLine.of("ticket: http://127.0.0.1:8/a_b?c=1&d=2. See www.example.com"))
        .isEqualTo("ticket: `http://127.0.0.1:8/a_b?c=1&d=2`. See `www.example.com`");
    assertThat(EscapedLine.of("[x]: _a_ &amp; ~~b~~ `c` $d$"))
        .isEqualTo("\\[x]: \\_a\\_ \\&amp; \\~\\~b\\~~ \\`c\\` \\$d$");
  }

  @Test
  void theSummaryRefersToTheLogAndIsBounded() {
    SimulatedNight night = SimulatedNight.whole();
    assertThat(IncidentSummary.of(night.view(), minute(700), Locale.ENGLISH, TOKYO).plain())
        .contains(
            "11-22 02:22:00 JST ben set the severity to SEV1: every payment fails (#7)",
            "revision 41 (#13)",
            "Scope: All payments");
    IntStream.range(0, 100).forEach(i -> night.at(601, Kind.FACT, "ben", "", "sign " + i));
    assertThat(IncidentSummary.of(night.view(), minute(700), Locale.ENGLISH, TOKYO).plain())
        .contains("Earlier entries in the log: 95", "sign 99")
        .doesNotContain("sign 91");
  }
}

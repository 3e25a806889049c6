package dev.tasuki.diagnosis;

import static dev.tasuki.diagnosis.TwoPrograms.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.kubernetes.diagnosis.Cause;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import java.time.Instant;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each test of a cause, with the twin that passes it. No row of the error table knows these lines.
 */
class VerdictTest {
  private static final String ROLLBACK = "release Deployment/web roll-back";
  private static final String UNKNOWN = "ERROR the layout engine lost its grid";
  private static final String WORK = "INFO copied 17 cards";
  private static final String ANSWERS =
      "10.244.1.4 - - [26/Dec/2026:18:33:00 +0000] \"GET /cart HTTP/1.1\" %d 312 \"-\" \"Mozilla/5.0\"";

  private final TwoPrograms story = new TwoPrograms();

  private Cause cause() {
    return Diagnoser.of(story.snapshot()).causes().getFirst();
  }

  @Test
  void aCrashThatBeganWithAReleaseIsConfirmedInOneLineOfTheFinding() {
    story.crashes("web", UNKNOWN).unreadySince("web", 2);

    assertThat(story.causes()).containsExactly(ROLLBACK);
    assertThat(cause().confirmed()).isTrue();
    assertThat(cause().basis().english())
        .startsWith("Confirmed, because the change at 2026-12-26T18:32:48Z came before the failure")
        .doesNotContain("\n");
    assertThat(cause().basis().in(Locale.JAPANESE))
        .startsWith("確認できています")
        .doesNotContain("failure");
    assertThat(story.finding()).contains(cause().basis().english(), "(at 2026-12-26T18:37:28Z)");
  }

  @Test
  void aPodThatIsReadyBetweenItsCrashesHasNotWorkedSinceItsRelease() {
    story.releasedAt(NOW - 1_080).crashes("web", UNKNOWN).unreadySince("web", NOW - 20);
    story.set("Pod/web", "/status/containerStatuses/0/restartCount", "8");

    assertThat(story.causes()).containsExactly(ROLLBACK);
    assertThat(cause().confirmed()).isTrue();
  }

  @Test
  void aReleaseThatHadWorkedForMinutesIsBlamedOnlyWithThatDoubt() {
    story.crashes("web", UNKNOWN).unreadySince("web", NOW - 60);

    assertThat(story.causes()).containsExactly(ROLLBACK);
    assertThat(cause().confirmed()).isFalse();
    assertThat(cause().basis().english()).contains("Deployment/web had worked like this for 2m");
  }

  @ParameterizedTest
  @CsvSource({
    "fatal: the mail vendor has closed our contract,crash Deployment/web manual",
    "panic: assignment to entry in nil map," + ROLLBACK
  })
  void aReleaseThatHadWorkedForLongIsBlamedOnlyForAFaultOfItsCode(String lastWords, String cause) {
    story.releasedAt(-2_400).crashes("web", lastWords).unreadySince("web", NOW - 60);

    assertThat(story.causes()).containsExactly(cause);
    assertThat(cause().confirmed()).isFalse();
    assertThat(story.finding()).contains("had worked like this for 42m", lastWords);
  }

  @ParameterizedTest
  @CsvSource({"100,config-changed ConfigMap/settings manual", "250,crash Deployment/db manual"})
  void anEditIsNotBlamedForACrashThatWasThereBefore(int edited, String cause) {
    story.withoutTheRelease().reconfiguresDb(edited).crashes("db", UNKNOWN).unreadySince("db", 102);

    assertThat(story.causes()).containsExactly(cause);
  }

  @ParameterizedTest
  @CsvSource({"15,true", "200,false"})
  void aReleaseIsNotBlamedForRequestsThatFailLongAfterIt(int from, boolean blamed) {
    story
        .repeats("web", 3, from, ANSWERS.formatted(200))
        .repeats("web", from, NOW, UNKNOWN + "\n" + ANSWERS.formatted(500));

    assertThat(story.causes()).hasSize(1);
    assertThat(story.causes().contains(ROLLBACK)).isEqualTo(blamed);
  }

  @ParameterizedTest
  @CsvSource({"false," + ROLLBACK, "true,errors Deployment/db manual"})
  void aReleaseThatHadServedIsInDoubtAndGivesWayToAServerThatComplains(
      boolean complains, String cause) {
    story
        .repeats("web", 3, 60, ANSWERS.formatted(200))
        .repeats("web", 60, NOW, UNKNOWN + "\n" + ANSWERS.formatted(500))
        .repeats("db", 60, complains ? NOW : 60, "ERROR the drawer is shut");

    assertThat(story.causes()).containsExactly(cause);
    assertThat(cause().confirmed()).isEqualTo(complains);
  }

  @Test
  void aReleaseWithoutAnyLogOfTheTimeBeforeSaysSo() {
    story.repeats("web", 6, NOW, UNKNOWN + "\n" + ANSWERS.formatted(500));

    assertThat(story.causes()).containsExactly(ROLLBACK);
    assertThat(cause().confirmed()).isFalse();
    assertThat(cause().basis().english())
        .startsWith("Not confirmed, because no log shows a healthy time");
  }

  @Test
  void aReleaseIsNamedAlthoughItsErrorsSpeakOfAServer() {
    story.repeats("web", 6, NOW, "ERROR db:5432 knows no such grid\n" + ANSWERS.formatted(500));

    assertThat(story.causes()).containsExactly(ROLLBACK);
  }

  @Test
  void anErrorThatHasStoppedWhileTheWorkGoesOnIsNoCause() {
    String outage = "ERROR Post https://pay.example.com/v1: i/o timeout";
    story.withoutTheRelease().repeats("web", 6, 200, WORK).repeats("web", 200, NOW - 30, outage);
    assertThat(story.causes()).containsExactly("dependency Deployment/web manual");

    assertThat(story.repeats("web", NOW - 30, NOW, WORK).causes()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"62,true", "200,false"})
  void aKnownErrorThatBeganLongAfterTheFailuresIsNotTheirCause(int from, boolean blamed) {
    story
        .withoutTheRelease()
        .repeats("web", 6, 60, ANSWERS.formatted(200))
        .repeats("web", 60, NOW, ANSWERS.formatted(500))
        .repeats("web", from, NOW, "ERROR:  cannot execute INSERT in a read-only transaction");

    assertThat(story.causes().contains("server Deployment/db manual")).isEqualTo(blamed);
  }

  @ParameterizedTest
  @CsvSource({"false,dependency Deployment/web manual", "true,crash Deployment/web manual"})
  void anErrorThatAHealthySiblingLogsTooIsNotWhyAPodCrashes(boolean sibling, String cause) {
    story.withoutTheRelease();
    if (sibling) {
      story.withASibling();
    }
    story.logs("web", NOW - 21, "ERROR Get https://flags.example.com/v1: i/o timeout");

    assertThat(story.crashes("web", UNKNOWN).causes()).containsExactly(cause);
  }

  @Test
  void aFixHasNotWorkedWhileItsPodsAreStarting() {
    Instant fixed = story.snapshot().at().minusSeconds(10);
    assertThat(RecoveryCheck.of(story.snapshot(), fixed).gone()).isTrue();

    story.releasedAt(NOW - 10).starts("web", NOW - 10, "{}");
    assertThat(RecoveryCheck.of(story.snapshot(), fixed).gone()).isFalse();
  }

  @Test
  void theNewErrorsOfAServerHarmNobodyWhileItsClientWorks() {
    story.withoutTheRelease().reconfiguresDb(200).repeats("db", 204, NOW, UNKNOWN);
    story.repeats("web", 6, 204, WORK);
    assertThat(story.causes()).containsExactly("config-changed ConfigMap/settings manual");

    assertThat(story.repeats("web", 204, NOW, WORK).causes()).isEmpty();
  }

  @Test
  void aServerThatTellsOnlyItsClientWhyItRefusesIsQuoted() {
    story
        .withoutTheRelease()
        .repeats("web", 6, 200, ANSWERS.formatted(200))
        .repeats("web", 200, NOW, "ERROR db:5432: the drawer is shut\n" + ANSWERS.formatted(500));

    assertThat(story.causes()).containsExactly("errors Deployment/db manual");
    assertThat(cause().summary().english()).contains("the drawer is shut");
  }

  @ParameterizedTest
  @CsvSource({"200,release Deployment/db roll-back", "20,crash Deployment/web manual"})
  void theOnlyChangeOnTheWayOfACrashIsNamedIfItCameAtThatMoment(int released, String cause) {
    story.withoutTheRelease().releasesDb(released).crashes("web", UNKNOWN).unreadySince("web", 210);

    assertThat(story.causes()).containsExactly(cause);
  }

  @ParameterizedTest
  @CsvSource({"orders,false", "ordrs,true"})
  void aCrashWithoutAChangeIsComparedWithHealthyClientsOfTheSameService(
      String name, boolean differs) {
    String variables = "[{'name':'DB_HOST','value':'db'},{'name':'DB_NAME','value':'%s'}]";
    story.web("env", variables.formatted("orders")).withAnotherClient(-600, false);
    story.withoutTheRelease().web("env", variables.formatted(name)).crashes("web", UNKNOWN);

    assertThat(story.causes()).containsExactly("crash Deployment/web manual");
    assertThat(cause().basis().english()).contains("this is a symptom");
    assertThat(story.finding().contains("env.DB_NAME: orders → ordrs")).isEqualTo(differs);
  }

  @ParameterizedTest
  @CsvSource({"10,''", "50,''", "120,readiness-probe Deployment/web roll-back"})
  void aPodIsHealthyDuringItsStartUpTime(int age, String cause) {
    story.releasedAt(NOW - age).starts("web", NOW - age, "{'httpGet':{'port':9000}}");
    Diagnose.Output found = Diagnoser.of(story.snapshot());

    assertThat(story.causes()).isEqualTo(cause.lines().toList());
    assertThat(found.harmed()).isEqualTo(!cause.isEmpty());
    assertThat(found.clear()).isFalse();
    assertThat(story.finding().contains("within their start-up time")).isEqualTo(cause.isEmpty());
  }

  @Test
  void aProbeThatAllowsMoreTimeLengthensTheStart() {
    story.releasedAt(NOW - 120);

    assertThat(story.starts("web", NOW - 120, "{'initialDelaySeconds':90}").causes()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"-7200,true", "-60,false"})
  void aRevisionThatIsDeployedAgainDatesFromThenAndSparesWhatWasTakenBackAtOnce(
      int between, boolean blamed) {
    story
        .set("ReplicaSet/web-5bf", "/metadata/creationTimestamp", "'2026-12-01T00:00:00Z'")
        .set("ReplicaSet/web-6db", "/metadata/creationTimestamp", TwoPrograms.time(between))
        .crashes("web", UNKNOWN)
        .unreadySince("web", 2);

    assertThat(story.causes()).containsExactly(blamed ? ROLLBACK : "crash Deployment/web manual");
    assertThat(cause().confirmed()).isFalse();
    assertThat(story.finding().contains("(5m old)")).isEqualTo(blamed);
  }
}

package dev.tasuki.diagnosis;

import static dev.tasuki.diagnosis.TwoPrograms.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No row of the error table knows what these programs log, unless a test says so. */
class ChangeAndItsErrorsTest {
  private static final String ROLLBACK = "release Deployment/web roll-back";
  private static final String UNKNOWN = "ERROR the layout engine lost its grid";
  private static final String PASSWORD = "'f:data':{'f:password':{}}";
  private static final String ANSWERS =
      "10.244.1.4 - - [26/Dec/2026:18:33:00 +0000] \"GET /cart HTTP/1.1\" %d 312 \"-\" \"Mozilla/5.0\"";
  private static final String NEW_QUEUE =
      "[{'name':'DB_HOST','value':'db'},{'name':'QUEUE','value':'receipts'}]";

  private final TwoPrograms story = new TwoPrograms();

  private TwoPrograms failingFromItsStart() {
    return story.repeats("web", 6, NOW, UNKNOWN + "\n" + ANSWERS.formatted(500));
  }

  @Test
  void errorsThatBeginWithARevisionGetItsRollback() {
    assertThat(failingFromItsStart().causes()).containsExactly(ROLLBACK);
    assertThat(story.finding()).contains("app:v1 → 127.0.0.1:5000/app:v2", "lost its grid");
  }

  @Test
  void theSameErrorsBesideRequestsThatSucceedAreNoCause() {
    assertThat(story.repeats("web", 6, NOW, UNKNOWN + "\n" + ANSWERS.formatted(200)).causes())
        .isEmpty();
  }

  @Test
  void aWorkerThatOnlyFailsSinceItsReleaseGetsTheRollbackAndABusyOneDoesNot() {
    assertThat(story.without("Service/web").repeats("web", 6, NOW, UNKNOWN).causes())
        .containsExactly(ROLLBACK);
    assertThat(story.repeats("web", 6, NOW, "INFO sent mail 17\n".repeat(30)).causes()).isEmpty();
  }

  @Test
  void aSecretThatChangedBeforeTheReleaseWithdrawsTheRollback() {
    assertThat(failingFromItsStart().editsTheSecret(-600, PASSWORD).causes())
        .containsExactly("config-changed Secret/login manual");
    assertThat(story.finding()).contains("app:v2", "Check the change of Secret/login first");
  }

  @Test
  void aChartThatRelabelsItsSecretsKeepsTheRollback() {
    failingFromItsStart()
        .editsTheSecret(-1, PASSWORD + ",'f:metadata':{'f:labels':{'f:helm.sh/chart':{}}}");

    assertThat(story.causes()).containsExactly(ROLLBACK);
  }

  @Test
  void aDependencyThatChangedTooWithdrawsTheRollback() {
    assertThat(failingFromItsStart().releasesDb(1).causes())
        .containsExactly("release Deployment/web manual");
    assertThat(story.finding()).contains("db:old", "Several things changed");
  }

  @Test
  void aHarmlessReleaseAfterARotatedPasswordIsInnocent() {
    assertThat(story.crashes("web", "fatal: authentication failed").causes())
        .containsExactly("credentials Secret/login manual");
    assertThat(story.editsTheSecret(-36_000, PASSWORD).causes())
        .containsExactly("config-changed Secret/login manual");
    assertThat(story.finding()).contains("a rollback would not help");
  }

  @ParameterizedTest
  @CsvSource({
    TwoPrograms.WEB_ADDRESS + ",credentials Secret/login manual",
    "10.244.2.6," + ROLLBACK
  })
  void aServerThatRejectsTheAddressOfASilentClientClearsItsRelease(String client, String cause) {
    story
        .repeats("web", 6, NOW, ANSWERS.formatted(500))
        .repeats("db", 6, NOW, "WARN " + client + ":40112 - authentication failed");

    assertThat(story.causes()).containsExactly(cause);
  }

  @Test
  void aServerThatRefusesANewValueIsInnocentAlthoughTheTableKnowsItsError() {
    String refusal = "FATAL:  database \"receipts\" does not exist";
    story.web("env", NEW_QUEUE).crashes("web", refusal).repeats("db", 6, NOW, refusal);

    assertThat(story.causes()).containsExactly(ROLLBACK);
    assertThat(story.finding()).contains("fails on a value", "env.QUEUE");
  }

  @Test
  void theLogOfTheServerAloneTracesAValueToItsClient() {
    assertThat(
            story
                .web("env", NEW_QUEUE)
                .repeats("db", 6, NOW, "ERROR two receipts were late")
                .causes())
        .isEmpty();
    assertThat(story.repeats("db", 6, NOW, "ERROR no stream 'receipts'").causes())
        .containsExactly(ROLLBACK);
  }

  @Test
  void aRevisionThatCrashedOnlyAtItsStartIsOneToReturnTo() {
    story
        .without("Event/")
        .crashes("web", UNKNOWN)
        .earlierPodHad(-900, "BackOff", "Back-off restarting failed container web");

    assertThat(story.causes()).containsExactly("crash Deployment/web manual");
    assertThat(story.earlierPodHad(3, "Killing", "Stopping container web").causes())
        .containsExactly(ROLLBACK);
  }

  @Test
  void newErrorsOfACallerPointAtTheReleaseOfASilentServer() {
    assertThat(story.withoutTheRelease().releasesDb(200).repeats("web", 204, NOW, UNKNOWN).causes())
        .containsExactly("release Deployment/db roll-back");
  }

  @ParameterizedTest
  @CsvSource({"204,230", "100,300"})
  void errorsThatHaveEndedOrBeganEarlierBlameNoRelease(int from, int until) {
    assertThat(
            story.withoutTheRelease().releasesDb(200).repeats("web", from, until, UNKNOWN).causes())
        .noneMatch(cause -> cause.startsWith("release"));
  }

  @Test
  void aRejectionThatBeginsWithAnEditOfTheServerIsNotBlamedOnTheClientsSecret() {
    story
        .withoutTheRelease()
        .without("Service/web")
        .repeats("web", 204, NOW, "send failed: not authorized");

    assertThat(story.causes()).containsExactly("credentials Secret/login manual");
    assertThat(story.reconfiguresDb(200).causes())
        .containsExactly("config-changed ConfigMap/settings manual");
  }

  @Test
  void slownessThatBeginsWithAnEditOnItsWayIsBlamedOnIt() {
    story
        .withoutTheRelease()
        .reconfiguresDb(200)
        .repeats("web", 6, 204, ANSWERS.formatted(200) + " 0.020");

    assertThat(story.causes()).isEmpty();
    assertThat(story.repeats("web", 204, NOW, ANSWERS.formatted(200) + " 6.500").causes())
        .containsExactly("config-changed ConfigMap/settings manual");
  }

  @ParameterizedTest
  @CsvSource({"200,release Deployment/writer roll-back", "60,''"})
  void aReaderThatFailsSinceTheReleaseOfAWriterPointsAtIt(int released, String cause) {
    story
        .withAnotherClient(released, true)
        .withoutTheRelease()
        .repeats("web", 204, NOW, "cannot add a text to a number");

    assertThat(story.causes()).isEqualTo(cause.lines().toList());
    assertThat(Diagnoser.of(story.snapshot()).leads()).hasSize(cause.isEmpty() ? 1 : 0);
  }

  @Test
  void aClientThatStartedWhenAServerBeganToRefuseIsNamed() {
    story
        .withAnotherClient(200, false)
        .withoutTheRelease()
        .repeats("web", 204, NOW, UNKNOWN)
        .repeats("db", 204, NOW, "one more visitor was denied");

    assertThat(story.finding()).contains("visitor was denied", "another client, Deployment/writer");
  }

  @Test
  void theEverydayErrorsOfAServerDoNotBlameItsHarmlessRelease() {
    assertThat(
            story
                .withoutTheRelease()
                .releasesDb(200)
                .repeats("db", 215, NOW, "ERROR a probe left early")
                .causes())
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "10.9.0.1:41022 authentication failed",
    "auth failed for guest (10.9.0.1)",
    "read: connection reset by peer"
  })
  void whatAServerLogsAboutStrangersDoesNotBlameItsHarmlessEdit(String line) {
    story
        .withoutTheRelease()
        .reconfiguresDb(0)
        .logs("db", 10, line)
        .logs("db", 150, line)
        .logs("db", 290, line);

    assertThat(story.causes()).isEmpty();
  }

  @Test
  void aNewWorkloadBehindTheSameServiceIsBlamedOnlyForFailuresThatBeganWithIt() {
    story
        .withoutTheRelease()
        .copy("db", "trial", 200)
        .set("Pod/trial", "/metadata/labels/app", "'db'");

    assertThat(story.causes()).isEmpty();
    assertThat(story.repeats("web", 204, NOW, UNKNOWN).causes())
        .containsExactly("service-selector Service/db manual");
    assertThat(story.finding()).contains("the new Deployment/trial");
  }

  @Test
  void anErrorThatAProxyPassesOnBelongsToTheServerBehindIt() {
    String error = "ERROR:  cannot execute INSERT in a read-only transaction";
    story
        .withoutTheRelease()
        .withAProxy()
        .repeats("web", 204, NOW, error)
        .repeats("db", 204, NOW, error);

    assertThat(story.causes()).containsExactly("server Deployment/db manual");
  }

  @Test
  void errorsThatTakeThePlaceOfRegularWorkAreQuotedWithTheirReason() {
    story
        .withoutTheRelease()
        .repeats("web", 6, 204, "INFO copied 17 cards")
        .repeats("web", 204, NOW, "More than 500 cards\nERROR the copy is incomplete");

    assertThat(story.causes()).containsExactly("errors Deployment/web manual");
    assertThat(story.finding()).contains("More than 500 cards", "copied 17 cards");
    assertThat(story.repeats("web", 204, NOW, "INFO copied 17 cards").causes()).isEmpty();
  }

  @Test
  void aReleaseThatTakesARouteAwayFromItsBackendIsRolledBack() {
    story
        .repeats("db", -90, 3, ANSWERS.formatted(200))
        .repeats("web", 6, NOW, ANSWERS.formatted(404));

    assertThat(story.causes()).singleElement().asString().endsWith("Deployment/web roll-back");
    assertThat(story.finding()).contains("no longer routed to Deployment/db");
  }

  @Test
  void aClientWithoutAVisibleAddressIsTiedOnlyToAServerThatFailsWithIt() {
    story
        .withoutTheRelease()
        .without("Service/web")
        .web("env", "[]")
        .releasesDb(200)
        .repeats("web", 204, NOW, UNKNOWN);

    assertThat(story.causes()).isEmpty();
    assertThat(story.repeats("db", 204, NOW, "ERROR no grid").causes())
        .containsExactly("release Deployment/db roll-back");
  }

  @Test
  void withoutAChangeTheServerWhoseNewErrorBeganWithTheFailuresIsTheCause() {
    story
        .withoutTheRelease()
        .repeats("db", 6, NOW, "ERROR a visitor left early")
        .repeats("db", 200, NOW, UNKNOWN);
    story
        .repeats("web", 6, 200, ANSWERS.formatted(200))
        .repeats("web", 200, NOW, ANSWERS.formatted(500));

    assertThat(story.causes()).containsExactly("errors Deployment/db manual");
    assertThat(story.finding()).contains("lost its grid").doesNotContain("left early");
  }
}

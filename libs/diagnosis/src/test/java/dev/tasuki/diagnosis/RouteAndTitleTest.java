package dev.tasuki.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.values.message.Text;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a card shows of a finding besides its sentences. */
final class RouteAndTitleTest {
  private static Diagnose.Output about(String recording, String of) {
    return Diagnoser.of(Recordings.about(Recordings.software(recording), of));
  }

  @Test
  void theRouteLeadsFromWhatWasAskedAboutToTheFault() {
    assertThat(about("shop-redis-maxmemory", "Service/web").route())
        .containsExactly("Service/web", "Deployment/web", "Deployment/api", "Deployment/redis");
    assertThat(about("shop-go-release-panics", "Deployment/api").route())
        .containsExactly("Deployment/api", "Deployment/payments");
  }

  @Test
  void anObjectAtFaultThatIsNoWorkloadComesLast() {
    assertThat(Diagnoser.of(Recordings.software("metered-filling")).route())
        .endsWith("Deployment/stock", "PersistentVolumeClaim/data");
  }

  @Test
  void withoutACauseThereIsNoRoute() {
    assertThat(about("shop-healthy", "Service/web").route()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          metered-leak|Roll Deployment/api back to revision 1|Deployment/api をリビジョン 1 にロールバック
          metered-surge|Scale Deployment/api to 3|Deployment/api を 3 にスケール
          metered-throttled|Raise the CPU limit of Deployment/api to 200m|Deployment/api の CPU 上限を 200m に引き上げ
          metered-filling|Grow PersistentVolumeClaim/data|PersistentVolumeClaim/data を拡張
          metered-slow-stock|''|''
          """)
  void aFixHasATitleUnlessItIsAdvice(String recording, String english, String japanese) {
    assertThat(Diagnoser.of(Recordings.software(recording)).causes().getFirst().fix().title())
        .extracting(Text::english, text -> text.in(Locale.JAPANESE))
        .containsExactly(english, japanese);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          target-port|Restore targetPort of Service/db
          service-selector|Restore selector of Service/db
          cordoned|Uncordon n2
          tainted|Remove the taint team:NoSchedule
          memory-limit|Raise the memory limit of Deployment/db to 36Mi
          quota|Raise ResourceQuota/few to 3
          secret-stale|Restart Deployment/web
          configmap-edited|Restore POOL of ConfigMap/settings
          """)
  void aTitleNamesWhatIsChanged(String recording, String title) {
    assertThat(
            Diagnoser.of(Recordings.of(recording + ".broken"))
                .causes()
                .getFirst()
                .fix()
                .title()
                .english())
        .isEqualTo(title);
  }
}

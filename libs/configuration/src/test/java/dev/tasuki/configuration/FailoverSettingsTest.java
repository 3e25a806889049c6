package dev.tasuki.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.testing.JapaneseProblems;
import java.nio.file.Path;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FailoverSettingsTest {
  private static Loaded read(String failover) {
    String text =
        """
        evidence: { s3: { bucket: payloads, region: ap-northeast-3 } }
        journal: { s3: { bucket: audit, prefix: osaka, region: ap-northeast-3, retain-days: 1 } }
        failover: %s
        """
            .formatted(failover);
    return ConfigurationReader.read(Path.of("tasuki.yml"), text, new TreeMap<>(), _ -> {});
  }

  @Test
  void theOtherJournalMayBeAnotherPrefixOfTheSameBucketAndNeedsNoRetention() {
    Loaded loaded =
        read(
            "{ cluster: osaka, witness: { s3: { bucket: third, region: ap-southeast-1 } },"
                + " other-journal: { s3: { bucket: audit, prefix: tokyo, region: ap-northeast-3 } } }");

    assertThat(loaded.text()).isEmpty();
    FailoverSettings side = loaded.configuration().orElseThrow().failover().orElseThrow();
    assertThat(side.witness().orElseThrow().s3().orElseThrow().prefix()).isEqualTo("witness");
    assertThat(side.otherJournal()).containsInstanceOf(JournalSettings.InS3.class);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{ witness: { folder: a } } | cluster",
        "{ cluster: a b } | name of a Temporal cluster",
        "{ cluster: a, witness: {} } | exactly one store",
        "{ cluster: a, witness: { s3: { bucket: payloads, region: ap-northeast-3 } } } | would fail with its region",
        "{ cluster: a, other-journal: { s3: { bucket: audit, prefix: osaka, region: ap-northeast-3 } } } | in another place"
      })
  void aMistakeIsNamed(String failover, String named) {
    Loaded loaded = read(failover);

    assertThat(loaded.configuration()).isEmpty();
    assertThat(loaded.text()).contains(named);
    JapaneseProblems.assertTranslated(loaded.problems());
  }
}

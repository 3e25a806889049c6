package dev.tasuki.configuration.targets;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.values.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RingsReaderTest {
  private static final String TARGETS =
      """
      accounts:
        dev: { id: "111111111111", regions: [us-east-1], unit: Workloads/Test, environment: staging }
        old: { id: "222222222222", regions: [us-east-1], unit: Workloads2 }
        pay: { id: "333333333333", regions: [us-east-1], unit: Workloads/Prod }
        prod: { id: "444444444444", regions: [us-east-1], unit: Workloads/Prod }
      clusters:
        canary: { account: prod, kubeconfig: k }
        cards: { account: pay, kubeconfig: k }
        shop: { account: prod, kubeconfig: k }
      """;

  @TempDir Path folder;

  private Loaded read(String rings) throws IOException {
    Path file = Files.writeString(folder.resolve("tasuki.yml"), TARGETS + "rings:\n  " + rings);
    return ConfigurationReader.read(file, new TreeMap<>());
  }

  @Test
  void aTargetIsInTheFirstWaveThatChoosesIt() throws IOException {
    Loaded loaded =
        read(
            "all: { except: [pay], waves: [{ units: [Workloads], environments: [staging] },"
                + " { targets: [canary] }, { units: [Workloads] }, { environments: [production] }] }");
    assertThat(loaded.configuration().orElseThrow().rings().values())
        .flatExtracting(Ring::waves)
        .extracting(Ring.Wave::targets)
        .containsExactly(
            List.of("dev"), List.of("canary"), List.of("prod", "shop"), List.of("old"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          all: {}                                                 | the ring all has no wave
          all: { waves: [{}] }                                    | this wave has no account or cluster
          all: { waves: [{ targets: [pay] }, { targets: [cards] }] } | this wave has no account or cluster
          all: { waves: [{ targets: [dev, prd] }] }               | "prd" is no cluster or account
          all: { except: [py], waves: [{ targets: [dev] }] }      | "py" is no cluster or account
          all: { waves: [{ units: [Work] }] }                     | no account is in the organizational unit "Work"
          all: { waves: [{ targets: [dev], at-most: 0 }] }        | "0" is no number of targets
          all: { waves: [{ targets: [dev], soak: 401d }] }        | "soak" is longer than 400 days
          all: { ignore: [""], waves: [{ targets: [dev] }] }      | "" is no beginning of a name
          all: { ignore: [Kube*], waves: [{ targets: [dev] }] }   | "Kube*" is no beginning of a name
          shop: { waves: [{ targets: [dev] }] }                   | "shop" is the name of a target as well
          """)
  void aMistakeIsRefused(String rings, String message) throws IOException {
    Loaded loaded = read(rings);
    assertThat(loaded.configuration()).isEmpty();
    assertThat(loaded.problems()).extracting(Problem::message).anyMatch(it -> it.contains(message));
  }
}

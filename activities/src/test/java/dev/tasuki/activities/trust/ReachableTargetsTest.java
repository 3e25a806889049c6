package dev.tasuki.activities.trust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReachableTargetsTest {
  private static final String CONFIGURATION =
      """
      accounts:
        test: { id: "111111111111", regions: [eu-west-1], environment: staging }
        shop: { id: "222222222222", regions: [eu-west-1], environment: production }
        bank: { id: "333333333333", regions: [eu-west-1], environment: production }
      clusters:
        live: { account: test, region: eu-west-1, environment: production, kubeconfig: none }
        trial: { account: test, region: eu-west-1, environment: staging, kubeconfig: none }
      people:
        members: { taro: {}, jiro: {}, hanako: {} }
      alerts:
        main: { source: alertmanager, tokens: ["env:TOKEN"], targets: [test, shop, trial] }
      policy:
        may:
          - { verbs: [execute], who: [hanako, "alert:main"] }
          - { verbs: [execute], who: [taro, jiro], environments: [staging] }
          - { verbs: [diagnose], who: [taro] }
      """;

  @ParameterizedTest
  @CsvSource({
    "jiro,test,true,",
    "jiro,trial,true,",
    "jiro,live,false,NOT_ALLOWED",
    "taro,live,false,",
    "taro,live,true,NOT_ALLOWED",
    "hanako,live,true,",
    "alert:main,trial,true,",
    "alert:main,live,false,TARGET_NOT_ALLOWED",
    "jiro,shop,false,NOT_ALLOWED",
    "taro,shop,false,",
    "taro,shop,true,NOT_ALLOWED",
    "hanako,shop,true,",
    "hanako,nobody,false,TARGET_UNCONFIGURED",
    "alert:main,shop,true,",
    "alert:main,bank,false,TARGET_NOT_ALLOWED"
  })
  void aRunGoesOnlyWhereItsRequesterCouldHaveStartedIt(
      String who,
      String name,
      boolean changes,
      @Nullable RunbookError expected,
      @TempDir Path folder)
      throws IOException {
    var loaded =
        ConfigurationReader.read(
            Files.writeString(folder.resolve("tasuki.yml"), CONFIGURATION), new TreeMap<>());
    TasukiConfiguration configuration =
        loaded.configuration().orElseThrow(() -> new AssertionError(loaded));
    Target test = new TargetLookup(configuration).find("test").orElseThrow();
    StartRecord signed =
        new StartRecord(
            "run",
            "",
            new TreeMap<>(),
            test,
            new Person(who, List.of()),
            Mode.EXECUTE,
            "",
            Optional.empty(),
            Instant.EPOCH);
    TargetKind kind =
        configuration.clusters().containsKey(name) ? TargetKind.CLUSTER : TargetKind.ACCOUNT;
    Target claimed = new Target(name, "", name, "", "staging", "");
    Throwable thrown =
        catchThrowable(() ->
            new ReachableTargets(configuration).check(signed, "audit", kind, claimed, changes));
    assertThat(thrown == null ? null : ((RunbookException) thrown).error()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "taro,",
    "alert:main,",
    "schedule:audit,",
    "ichiro,NOT_ALLOWED",
    "api:ci,NOT_ALLOWED"
  })
  void aRunOfARemovedMemberOrClientMakesNoUnapprovedChange(
      String who, @Nullable RunbookError expected, @TempDir Path folder) throws IOException {
    TasukiConfiguration configuration =
        ConfigurationReader.read(
                Files.writeString(folder.resolve("tasuki.yml"), CONFIGURATION), new TreeMap<>())
            .configuration()
            .orElseThrow();
    StartRecord signed =
        new StartRecord(
            "run",
            "",
            new TreeMap<>(),
            Target.none(),
            new Person(who, List.of()),
            Mode.EXECUTE,
            "",
            Optional.empty(),
            Instant.EPOCH);

    Throwable thrown =
        catchThrowable(() -> new ReachableTargets(configuration).checkRequester(signed));

    assertThat(thrown == null ? null : ((RunbookException) thrown).error()).isEqualTo(expected);
  }
}

package dev.tasuki.trust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.record.Mode;
import dev.tasuki.record.Person;
import dev.tasuki.record.StartRecord;
import dev.tasuki.record.Target;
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

class ReachableAccountsTest {
  private static final String CONFIGURATION =
      """
      accounts:
        test: { id: "111111111111", regions: [eu-west-1], environment: staging }
        shop: { id: "222222222222", regions: [eu-west-1], environment: production }
        bank: { id: "333333333333", regions: [eu-west-1], environment: production }
      people:
        members: { taro: {}, jiro: {}, hanako: {} }
      alerts:
        main: { source: alertmanager, tokens: ["env:TOKEN"], targets: [test, shop] }
      policy:
        may:
          - { verbs: [execute], who: [hanako, "alert:main"] }
          - { verbs: [execute], who: [taro, jiro], environments: [staging] }
          - { verbs: [diagnose], who: [taro] }
      """;

  @ParameterizedTest
  @CsvSource({
    "jiro,test,true,",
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
      String account,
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
    Throwable thrown =
        catchThrowable(
            () -> new ReachableAccounts(configuration).check(signed, "audit", account, changes));
    assertThat(thrown == null ? null : ((RunbookException) thrown).error()).isEqualTo(expected);
  }
}

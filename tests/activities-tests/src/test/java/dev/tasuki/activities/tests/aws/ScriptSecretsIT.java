package dev.tasuki.activities.tests.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.kubernetes.access.ConfiguredClusters;
import dev.tasuki.activities.script.secret.HandedSecrets;
import dev.tasuki.activities.script.secret.ScriptSecrets;
import dev.tasuki.activities.script.secret.StepSecrets;
import dev.tasuki.configuration.runner.PodRunner;
import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.configuration.runner.RunnerSecret;
import dev.tasuki.configuration.runner.RunnerSecret.InParameterStore;
import dev.tasuki.configuration.runner.RunnerSecret.InSecretsManager;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.sandbox.aws.FakeAwsSetup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A runner's secrets in moto, through the real SDK. */
final class ScriptSecretsIT {
  @AutoClose private static AccountUnderTest account;

  @BeforeAll
  static void store(@TempDir Path folder) throws IOException {
    account = new AccountUnderTest(FakeAwsSetup.beforeMoto(), folder, AccountUnderTest.ROLES);
    for (String call :
        List.of(
            "secretsmanager CreateSecret name: script-db, secretString: '{\"password\": \"Zq7鍵\", \"port\": 5432}'",
            "secretsmanager CreateSecret name: script-plain, secretString: Zq7plain",
            "ssm PutParameter name: /script/token, type: SecureString, value: Zq7token")) {
      account.calls.change(account.step(), AccountUnderTest.call(call));
    }
  }

  @Test
  void wholeValuesFieldsAndEncryptedParametersAreRead() {
    assertThat(resolve(new InSecretsManager("script-plain", Optional.empty())).values())
        .containsValue("Zq7plain");
    assertThat(resolve(new InSecretsManager("script-db", Optional.of("password"))).values())
        .containsValue("Zq7鍵");
    assertThat(resolve(new InSecretsManager("script-db", Optional.of("port"))).values())
        .containsValue("5432");
    assertThat(resolve(new InParameterStore("/script/token")).values()).containsValue("Zq7token");
  }

  @ParameterizedTest
  @CsvSource({"script-plain, is not JSON", "script-db, has no field \"user\""})
  void aWrongFieldIsReportedWithoutTheValue(String id, String message) {
    StepSecrets secrets = resolve(new InSecretsManager(id, Optional.of("user")));

    assertThatThrownBy(secrets::values)
        .hasMessageContaining(message)
        .hasMessageNotContaining("Zq7")
        .hasNoCause();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "secret:env/OWN",
        "secret:aws-secretsmanager/script-plain",
        "secret:runner/other",
        "listed"
      })
  void onlyWhatTheRunnerListsIsRead(String reference) {
    assertThatThrownBy(resolve(reference, new InParameterStore("/script/token"))::values)
        .hasMessageContaining("runners.hosts.secrets");
  }

  private static StepSecrets resolve(RunnerSecret listed) {
    return resolve("secret:runner/listed", listed);
  }

  private static StepSecrets resolve(String reference, RunnerSecret listed) {
    Runner runner =
        new Runner(
            "hosts",
            new PodRunner(List.of(), Optional.empty()),
            new TreeMap<>(),
            new TreeMap<>(Map.of("listed", listed)),
            List.of(),
            List.of(),
            List.of(),
            false);
    return new ScriptSecrets(
            Secrets.of(Map.of("OWN", "Zq7own")),
            account.calls,
            new ConfiguredClusters(new TreeMap<>()),
            HandedSecrets.NONE)
        .resolve(Map.of("KEY", reference), runner, account.step());
  }
}

package dev.tasuki.activities.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.base.Throwables;
import dev.tasuki.activities.aws.sdk.SdkCalls;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.outbound.AddressGuard;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.activities.shipped.InstallationHandlers;
import dev.tasuki.activities.shipped.SystemCheckup;
import dev.tasuki.activities.slack.IncidentRouting;
import dev.tasuki.activities.slack.SlackApi;
import dev.tasuki.activities.slack.SlackFailures;
import dev.tasuki.activities.systems.monitoring.MonitoringApis;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.runbook.input.Inputs;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import io.temporal.failure.ApplicationFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The handlers of an installation with a given tasuki.yml, called with inputs as a runbook has
 * them.
 */
public record HandlersOfYaml(HandlerList handlers, Systems systems) {
  /** What {@code env:SECRET} is. */
  public static final String SECRET = "s3cr3t/of+the-tests";

  public static final String ACCOUNT =
      "accounts: { tools: { environment: production, id: '123456789012', regions: [eu-west-1] } }\n";

  public static final String LOOPBACK = "outbound: { allow-loopback: true }\n";

  public static HandlersOfYaml of(String yaml) {
    return of(yaml, Duration.ofSeconds(30), Optional.empty());
  }

  /** Names under {@code .test} lead to this machine, and no resolver is asked for any other. */
  public static HandlersOfYaml of(String yaml, Duration limit, Optional<SlackApi> slack) {
    TasukiConfiguration configuration = configuration(yaml);
    Secrets secrets =
        Secrets.of(Map.of("SECRET", SECRET, "OTHER", "another-secret", "LOGIN", "probe:" + SECRET));
    AddressGuard guard =
        new AddressGuard(
            configuration.systems().allowLoopback(),
            host -> {
              if (host.endsWith(".test") || host.equals("127.0.0.1")) {
                return List.of(InetAddress.getLoopbackAddress());
              }
              throw new UnknownHostException(host);
            });
    Systems systems = new Systems(configuration.systems(), secrets::find, guard, limit);
    return new HandlersOfYaml(
        InstallationHandlers.of(
                configuration,
                secrets,
                () -> List.copyOf(configuration.freezes().values()),
                name -> new TargetLookup(configuration).find(name).orElseThrow(),
                slack,
                IncidentRouting.NONE)
            .on(systems, SdkCalls.NONE),
        systems);
  }

  public static TasukiConfiguration configuration(String yaml) {
    try {
      Path file = Files.writeString(Files.createTempFile("tasuki", ".yml"), yaml);
      Loaded loaded = ConfigurationReader.read(file, new TreeMap<>());
      Files.delete(file);
      return loaded
          .configuration()
          .orElseThrow(() -> new IllegalArgumentException(loaded.problems().toString()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static RecordingAttempt attempt(Map<String, ?> input) {
    return new RecordingAttempt(Calls.of(Json.tree(input)));
  }

  public <I extends Record, O> O act(ActionContract<I, O> contract, Map<String, ?> input) {
    return act(contract, attempt(input));
  }

  public <I extends Record, O> O act(ActionContract<I, O> contract, Attempt attempt) {
    O output =
        handlers
            .of(contract)
            .act(Inputs.decode(contract, attempt.call().input()), attempt)
            .output();
    assertThat(String.valueOf(output)).doesNotContain(SECRET.substring(0, 6));
    return output;
  }

  public <I extends Record> ProbeAnswer probe(ActionContract<I, ?> contract, Attempt lost) {
    return handlers.of(contract).probe(Inputs.decode(contract, lost.call().input()), lost);
  }

  public String fails(RunbookError error, ActionContract<?, ?> contract, Map<String, ?> input) {
    return fails(error, contract, attempt(input));
  }

  /** The message of the failure, as the history would have it. */
  public String fails(RunbookError error, ActionContract<?, ?> contract, RecordingAttempt attempt) {
    Throwable thrown = catchThrowable(() -> act(contract, attempt));
    assertThat(thrown).isInstanceOf(RuntimeException.class);
    assertThat(Throwables.getStackTraceAsString(thrown)).doesNotContain(SECRET);
    ApplicationFailure failure =
        new FailureMapper(List.of(SystemFailure.READER, new SlackFailures()))
            .map(
                (Exception) thrown,
                new FailureMapper.Progress(
                    contract.name(), contract.risk().changes(), attempt.fences() > 0));
    assertThat(failure.getType()).as(failure.getOriginalMessage()).isEqualTo(error.id());
    return failure.getOriginalMessage();
  }

  /** Whether {@code tasuki doctor} finds all systems good. */
  public boolean healthy() {
    MonitoringApis apis = new MonitoringApis(systems, MonitoringApis.NONE.signing());
    return systems.configured().byName().values().stream()
        .flatMap(system -> new SystemCheckup(system, apis, Locale.ENGLISH).look().stream())
        .allMatch(found -> found.condition() == Diagnosis.Condition.GOOD);
  }
}

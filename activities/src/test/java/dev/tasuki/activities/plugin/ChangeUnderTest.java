package dev.tasuki.activities.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.dispatch.Calls;
import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.catalogue.declared.ActionOrigin;
import dev.tasuki.catalogue.declared.ContractFile;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.catalogue.declared.DeclaredInput;
import dev.tasuki.configuration.plugin.PluginSettings;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.sdk.Change;
import dev.tasuki.sdk.Context;
import dev.tasuki.sdk.Preview;
import dev.tasuki.sdk.Probe;
import dev.tasuki.testing.PluginJars;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.jspecify.annotations.Nullable;

/** A plug-in's change whose three methods a test writes. */
final class ChangeUnderTest implements Change<ChangeUnderTest.Input, ChangeUnderTest.Output> {
  static final ActionCall CALL = Calls.of("flag", "checkout");
  static final DeclaredInput INPUT = new DeclaredInput(CALL.input());

  record Input(String flag) {}

  record Output(@Nullable String previous) {}

  interface Method<T> {
    @Nullable T call(Context context) throws Exception;
  }

  final AtomicInteger applied = new AtomicInteger();
  volatile String state = "off";
  PluginSettings settings = PluginSettings.NONE;
  Method<Preview> preview = _ -> Preview.of("Sets it.").fact("state", state);
  Method<Probe<Output>> probe = _ -> Probe.cannotTell("No probe.");
  Method<Output> apply =
      context -> {
        state = "on";
        return previous(context);
      };

  static Output previous(Context context) {
    return new Output(context.before().get("state").asString());
  }

  /** Takes members of the contract file. */
  ActionHandler<DeclaredInput, Object> handler(String... members) {
    String output =
        """
        "output": {"type": "record", "fields": [{"name": "previous", "type": "string"}]}\
        """;
    String contract =
        PluginJars.contract(
            "flags.set",
            Stream.concat(Stream.of(output), Stream.of(members)).toArray(String[]::new));
    DeclaredAction action =
        ContractFile.read(
            contract.getBytes(StandardCharsets.UTF_8),
            name -> new ActionOrigin.PluginJar(Path.of("flags.jar"), "sha256:0", name));
    return SdkHandlers.of(
        new SdkAction(
            new ActionCode(action, this, Input.class),
            settings,
            new PluginSecrets("flags", settings.secrets(), Secrets.of(Map.of())),
            CompiledPlugin.UNCONNECTED));
  }

  ActionHandler.Outcome<Object> act(Attempt attempt, String... members) {
    return handler(members).act(INPUT, attempt);
  }

  /** Asserts that an attempt fails with this error, and returns the message. */
  String fails(RunbookError error, Attempt attempt, String... members) {
    RunbookException failure =
        Assertions.catchThrowableOfType(RunbookException.class, () -> act(attempt, members));
    assertThat(failure).isNotNull();
    assertThat(failure.error()).as(failure.getMessage()).isEqualTo(error);
    return failure.text().english();
  }

  @Override
  public Preview preview(Input input, Context context) throws Exception {
    return unchecked(preview, context);
  }

  @Override
  public Output apply(Input input, Context context) throws Exception {
    applied.incrementAndGet();
    return unchecked(apply, context);
  }

  @Override
  public Probe<Output> probe(Input input, Context context) throws Exception {
    return unchecked(probe, context);
  }

  @SuppressWarnings("NullAway") // Nothing keeps a plug-in from returning null.
  private static <T> T unchecked(Method<T> method, Context context) throws Exception {
    return method.call(context);
  }
}

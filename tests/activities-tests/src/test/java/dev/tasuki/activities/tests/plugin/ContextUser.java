package dev.tasuki.activities.tests.plugin;

import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.plugin.ContextSources;
import dev.tasuki.activities.plugin.SdkHandlers;
import dev.tasuki.catalogue.declared.ActionOrigin;
import dev.tasuki.catalogue.declared.ContractFile;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.catalogue.declared.DeclaredInput;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.sdk.Action;
import dev.tasuki.sdk.Change;
import dev.tasuki.sdk.Context;
import dev.tasuki.sdk.Preview;
import dev.tasuki.sdk.Risk;
import dev.tasuki.testing.PluginJars;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A change that runs a test's code with the context of its preview, and then with that of apply.
 */
@Action(
    name = "own.use",
    summary = "Uses its context.",
    target = Action.Target.CLUSTER,
    risk = Risk.REVERSIBLE)
public final class ContextUser implements Change<ContextUser.Input, ContextUser.Output> {
  private static final Map<String, Use> USES = new ConcurrentHashMap<>();

  public record Input(String flag) {}

  public record Output(String text) {}

  public interface Use {
    String with(Context context, boolean applies) throws Exception;
  }

  /** Returns the output as the run would get it. */
  public static String run(KubernetesClients clusters, AwsCalls aws, Attempt attempt, Use use) {
    String contract =
        PluginJars.contract(
            "own.use",
            """
            "target": "cluster", "permissions": [{"system": "iam", "action": "sqs:CreateQueue"}],
            "output": {"type": "record", "fields": [{"name": "text", "type": "string"}]}\
            """);
    DeclaredAction action =
        ContractFile.read(
            contract.getBytes(StandardCharsets.UTF_8),
            _ -> new ActionOrigin.Bundled(ContextUser.class.getName()));
    String key = UUID.randomUUID().toString();
    USES.put(key, use);
    return SdkHandlers.of(
            action,
            ContextUser.class.getClassLoader(),
            new ContextSources(clusters, aws, Outbound.UNSET, Secrets.of(Map.of())))
        .act(new DeclaredInput(new TreeMap<>(Map.of("flag", key))), attempt)
        .output()
        .toString();
  }

  @Override
  public Preview preview(Input input, Context context) throws Exception {
    return Preview.of(Objects.requireNonNull(USES.get(input.flag())).with(context, false));
  }

  @Override
  public Output apply(Input input, Context context) throws Exception {
    return new Output(Objects.requireNonNull(USES.remove(input.flag())).with(context, true));
  }
}

package dev.tasuki.activities.tests.pasted;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.aws.AccountAccess;
import dev.tasuki.activities.aws.ConfiguredAccounts;
import dev.tasuki.activities.aws.generic.ParameterSecrets;
import dev.tasuki.activities.aws.sdk.SdkCalls;
import dev.tasuki.activities.dispatch.HandlerList;
import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.DetachedHandler;
import dev.tasuki.activities.handler.Proven;
import dev.tasuki.activities.kubernetes.access.ConfiguredClusters;
import dev.tasuki.activities.kubernetes.container.PodWorks;
import dev.tasuki.activities.kubernetes.node.Uploads;
import dev.tasuki.activities.script.output.ScriptRecorder;
import dev.tasuki.activities.script.run.ScriptFiles;
import dev.tasuki.activities.script.run.ScriptFolders;
import dev.tasuki.activities.script.run.ScriptServices;
import dev.tasuki.activities.script.secret.HandedSecrets;
import dev.tasuki.activities.script.secret.ScriptSecrets;
import dev.tasuki.activities.shipped.InstallationHandlers;
import dev.tasuki.activities.shipped.ShippedHandlers;
import dev.tasuki.activities.systems.monitoring.MonitoringApis;
import dev.tasuki.activities.trust.RunnerAccess;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.processes.Await;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.CountedTargets;
import dev.tasuki.protocol.activity.Execution;
import dev.tasuki.protocol.activity.Execution.Stage;
import dev.tasuki.protocol.activity.ExecutionReport;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.input.Inputs;
import dev.tasuki.runs.file.FileStore;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.start.Target;
import dev.tasuki.sandbox.aws.FakeAws;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;

/** Runs steps with the worker's handlers: it previews them all, then acts on what was approved. */
final class StepsOnHandlers implements AutoCloseable {
  static final Target TARGET =
      new Target(
          "real",
          "cluster",
          "shop",
          ShopAccount.REGION,
          "production",
          "",
          Optional.empty(),
          Optional.of(FakeAws.ACCOUNT),
          Optional.empty());

  private final ConfiguredClusters clusters;
  private final ConfiguredAccounts accounts;
  private final SdkCalls calls;
  private final HandlerList handlers;

  StepsOnHandlers(Path folder, Path kubeconfig, String aws, SealedShell shell) throws IOException {
    String settings =
        """
        accounts:
          shop: { id: "%s", regions: [%s], endpoint: "%s", access-key-id: "env:ID", secret-access-key: "env:KEY" }
        clusters:
          real: { account: shop, kubeconfig: "%s", context: real, change: { context: real-changes } }
        runners:
          tools:
            ssh: { hosts: [localhost], known-hosts: unused }
            identities: { tester: { user: tester, key: "env:UNUSED" } }
            runbooks: [once]
            targets: [real]
        """
            .formatted(FakeAws.ACCOUNT, ShopAccount.REGION, aws, kubeconfig);
    var read =
        ConfigurationReader.read(
            Files.writeString(folder.resolve("tasuki.yml"), settings), new TreeMap<>());
    assertThat(read.configuration()).as("%s", read).isPresent();
    TasukiConfiguration configuration = read.configuration().orElseThrow();
    clusters = new ConfiguredClusters(configuration.clusters());
    accounts = new ConfiguredAccounts(configuration.accounts(), _ -> FakeAws.ACCOUNT);
    calls =
        new SdkCalls(
            new AccountAccess(
                accounts, configuration.clusters().values(), CountedTargets.NONE::totals));
    // The settings cannot declare a local runner, so the shell takes the place of the SSH login.
    ScriptServices scripts =
        new ScriptServices(
            new RunnerAccess(configuration),
            (_, _, _) -> shell.asPlace(),
            new ScriptSecrets(Secrets.of(Map.of()), calls, clusters, HandedSecrets.NONE),
            ScriptRecorder.NONE,
            ScriptFiles.NONE,
            ScriptFolders.besideRunbooks(FileStore.NONE));
    handlers =
        ShippedHandlers.on(
                clusters,
                PodWorks.NONE,
                Uploads.NONE,
                calls,
                ParameterSecrets.NONE,
                InstallationHandlers.NONE,
                MonitoringApis.NONE)
            .with(scripts.handlers());
  }

  /** Returns their outputs. */
  List<Object> run(List<Step.Action> steps) {
    String run = UUID.randomUUID().toString();
    List<Supplier<Object>> approved =
        steps.stream()
            .map(step -> previewed(handlers.find(step.action()).orElseThrow(), step, run))
            .toList();
    return approved.stream().map(Supplier::get).toList();
  }

  private static <I extends Record> Supplier<Object> previewed(
      ActionHandler<I, ?> handler, Step.Action step, String run) {
    I input = Inputs.decode(handler.contract(), step.with());
    Optional<SortedMap<String, Object>> facts =
        handler.contract().facts(step.with()).risk().changes()
            ? Optional.of(
                Json.tree(handler.look(input, attempt(step, run, Optional.empty())).facts()))
            : Optional.empty();
    Attempt approved = attempt(step, run, facts);
    return handler instanceof DetachedHandler<I, ?> script
        ? () -> executed(script, input, approved.call())
        : () -> handler.act(input, approved).output();
  }

  /** Makes the four calls that a run makes for a script. */
  private static <I extends Record> Object executed(
      DetachedHandler<I, ?> script, I input, ActionCall call) {
    Optional<Execution.Reserved> reserved =
        Optional.of(script.reserve(input, about(call, Optional.empty(), Stage.OPEN, false)));
    script.start(input, about(call, reserved, Stage.OPEN, false));
    ExecutionReport report = script.follow(input, about(call, reserved, Stage.OPEN, true));
    assertThat(report).isInstanceOf(ExecutionReport.Succeeded.class);
    assertThat(script.release(input, about(call, reserved, Stage.OVER, true))).isTrue();
    return ((ExecutionReport.Succeeded) report).answer().output();
  }

  private static Attempt about(
      ActionCall call, Optional<Execution.Reserved> reserved, Stage stage, boolean started) {
    return new ApprovedStep(
        call.about(
            new Execution(1, reserved, Duration.ofMinutes(2), stage, started, Optional.empty())));
  }

  private static Attempt attempt(
      Step.Action step, String run, Optional<SortedMap<String, Object>> approved) {
    return new ApprovedStep(
        new ActionCall(
            step.with(),
            TARGET,
            new RunReference("once:real:" + run, run, "once"),
            Mode.EXECUTE,
            step.name(),
            1,
            1,
            approved,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            new Lineage(Optional.of(run), Instant.EPOCH),
            List.of()));
  }

  private record ApprovedStep(ActionCall call) implements Attempt {
    @Override
    public Proven proven() {
      return new Proven(
          false, "taro", List.of("hanako"), Optional.empty(), Optional.empty(), Optional.empty());
    }

    @Override
    public void fence() {}

    @Override
    public void progress(Map<String, Object> progress) {}

    @Override
    public Map<String, Object> lastProgress() {
      return Map.of();
    }

    @Override
    public void pause(Duration duration) {
      Await.pause(duration);
    }
  }

  @Override
  public void close() {
    calls.close();
    accounts.close();
    clusters.close();
  }
}

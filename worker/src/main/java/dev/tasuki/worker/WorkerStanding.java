package dev.tasuki.worker;

import dev.tasuki.activities.dispatch.EngineActivity;
import dev.tasuki.activities.slack.SlackApi;
import dev.tasuki.activities.slack.TellOfStanding;
import dev.tasuki.activities.trust.StandingCheck;
import dev.tasuki.activities.webhook.ChatWebhooks;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.policy.GatePolicies;
import dev.tasuki.protocol.standing.ConfiguredStanding;
import dev.tasuki.protocol.standing.StandingClaim;
import dev.tasuki.protocol.standing.StandingJudge;
import dev.tasuki.protocol.standing.StandingWatch;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.workflows.run.TaskQueues;
import dev.tasuki.workflows.standing.TemporalStanding;
import io.temporal.client.WorkflowClient;
import jakarta.inject.Singleton;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Connects the worker's checks of standing approvals to its settings, Temporal and the journal. */
@Singleton
final class WorkerStanding {
  final StandingCheck check;

  private final TasukiConfiguration configuration;
  private final StandingWatch watch;

  WorkerStanding(
      TasukiConfiguration configuration,
      Verifier verifier,
      WorkflowClient client,
      Journal journal) {
    this.configuration = configuration;
    this.watch =
        new StandingWatch(
            new TemporalStanding(client, configuration.worker().restoredAt()),
            new StandingJudge(new ConfiguredStanding(configuration), verifier),
            journal,
            InstantSource.system());
    this.check =
        new StandingCheck(
            watch,
            new TemporalHistories(client),
            new GatePolicies(configuration)::of,
            TaskQueues.DEFAULT);
  }

  List<EngineActivity<?, ?>> activities(Optional<SlackApi> slack, ChatWebhooks webhooks) {
    return List.of(
        EngineActivity.of(ActivityNames.STANDING_CLAIM, StandingClaim.class, check::claim),
        EngineActivity.of(
            ActivityNames.STANDING_WATCH, StandingWatch.Round.class, watch::settleAll),
        new TellOfStanding(configuration, slack, webhooks));
  }
}

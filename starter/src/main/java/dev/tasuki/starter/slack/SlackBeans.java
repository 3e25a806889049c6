package dev.tasuki.starter.slack;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.slack.app.SlackApp;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.decision.Decisions;
import dev.tasuki.starter.delayed.DelayedStarts;
import dev.tasuki.starter.failure.FixStarts;
import dev.tasuki.starter.failure.OpenFailures;
import dev.tasuki.starter.failure.Reruns;
import dev.tasuki.starter.failure.RunsAgain;
import dev.tasuki.starter.identity.Identities;
import dev.tasuki.starter.incident.Incidents;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.starter.lock.RunLocks;
import dev.tasuki.starter.oncall.OnCallShifts;
import dev.tasuki.starter.oneoff.OneOffForms;
import dev.tasuki.starter.oneoff.OneOffRuns;
import dev.tasuki.starter.output.RunOutputs;
import dev.tasuki.starter.pause.StarterSide;
import dev.tasuki.starter.pause.Switching;
import dev.tasuki.starter.run.RunViewers;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.starter.schedule.Schedules;
import dev.tasuki.starter.slack.dialog.RunService;
import dev.tasuki.starter.standing.StandingService;
import dev.tasuki.starter.status.StatusService;
import io.micronaut.context.annotation.Bean;
import io.micronaut.context.annotation.Context;
import io.micronaut.context.annotation.Factory;
import io.temporal.client.WorkflowClient;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.Optional;

/** Slack, if {@code tasuki.yml} has it. */
@Factory
final class SlackBeans {
  /** At once: a starter without its signing secret must not come up. */
  @Context
  @Bean(preDestroy = "close")
  SlackEntrance entrance(
      TasukiConfiguration configuration,
      Secrets secrets,
      Identities identities,
      RunService service,
      Incidents incidents,
      StatusService status,
      StandingService standing,
      Audit audit,
      StarterSide side,
      Clock clock) {
    SlackEndpoint.Settings settings =
        new SlackEndpoint.Settings(
            configuration,
            secrets,
            identities::bySlackUser,
            (user, why) -> audit.refused("access", "slack:" + user, SlackApp.COMMAND, why),
            () -> !side.checkIn(),
            clock);
    return new SlackEntrance(
        configuration
            .slack()
            .map(_ -> new SlackEndpoint(settings, service, incidents, status, standing)));
  }

  @Singleton
  SocketWatch socketWatch(SlackEntrance entrance) {
    return () -> entrance.endpoint().flatMap(SlackEndpoint::socketProblem);
  }

  @Singleton
  WorkerChoices choices(WorkflowClient client, Signer signer, Allowances allowances, Clock clock) {
    return new WorkerChoices(client, signer, allowances, clock);
  }

  @Singleton
  RunService service(
      Runs runs,
      Decisions decisions,
      Switching switching,
      RunLocks locks,
      RunViewers viewers,
      Runbooks runbooks,
      WorkerChoices choices,
      OnCallShifts shifts,
      FixStarts fixes,
      Reruns reruns,
      RunsAgain again,
      DelayedStarts delayed,
      OpenFailures failures,
      Schedules schedules,
      OneOffRuns oneOff,
      OneOffForms forms,
      RunOutputs outputs) {
    return new StarterRunService(
        runs, decisions, switching, locks, viewers, runbooks, choices, shifts, fixes, reruns, again,
        delayed, failures, schedules, oneOff, forms, outputs);
  }

  /** Empty where no Slack is configured. */
  record SlackEntrance(Optional<SlackEndpoint> endpoint) implements AutoCloseable {
    @Override
    public void close() {
      endpoint.ifPresent(SlackEndpoint::close);
    }
  }
}

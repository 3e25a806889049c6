package dev.tasuki.worker.oncall;

import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.activities.systems.pager.PagerDutySchedules;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.targets.Pools;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.workflows.oncall.OnCallFollower;
import io.micronaut.context.annotation.Bean;
import io.micronaut.context.annotation.Context;
import io.micronaut.context.annotation.Factory;
import io.temporal.client.WorkflowClient;
import java.time.InstantSource;

@Factory
final class OnCallBeans {
  @Context
  @Bean(preDestroy = "close")
  OnCallFollower follower(
      TasukiConfiguration configuration, WorkflowClient client, Verifier verifier) {
    return new OnCallFollower(client, configuration.live(), verifier).begin();
  }

  /** Workers of the default pool page, so they have PagerDuty's key. */
  @Context
  @Bean(preDestroy = "close")
  PagerDutyPolling polling(
      TasukiConfiguration configuration, Systems systems, OnCallFollower follower) {
    PagerDutyPolling polling =
        new PagerDutyPolling(
            configuration.live(),
            new PagerDutySchedules(systems),
            follower,
            InstantSource.system());
    if (configuration.worker().pools().contains(Pools.DEFAULT)) {
      polling.begin();
    }
    return polling;
  }
}

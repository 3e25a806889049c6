package dev.tasuki.starter.run;

import dev.tasuki.workflows.run.TaskQueues;
import io.grpc.Context;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.common.interceptors.WorkflowClientCallsInterceptor;
import io.temporal.common.interceptors.WorkflowClientCallsInterceptorBase;
import io.temporal.common.interceptors.WorkflowClientInterceptor;
import io.temporal.common.interceptors.WorkflowClientInterceptorBase;
import io.temporal.serviceclient.RpcRetryOptions;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * How long the starter waits for Temporal. A call that times out is sent up to three times. That is
 * safe, since the SDK repeats a start or a signal under the same request id.
 *
 * @param call the limit of one try
 * @param query the limit of a query, which a worker answers
 */
public record TemporalTimeouts(Duration call, Duration query) {
  /**
   * A query outlasts the wait for a worker that has just died, so that another has time to replay
   * the run.
   */
  public static final TemporalTimeouts STANDARD =
      new TemporalTimeouts(Duration.ofSeconds(5), TaskQueues.STICKY_TIMEOUT.plusSeconds(3));

  private static final int TRIES_AFTER_TIMEOUTS = 3;

  /** A refused connection fails at once. With the SDK's back-off, so many take about 4 s. */
  private static final int MOST_TRIES = 7;

  public WorkflowServiceStubsOptions applyTo(WorkflowServiceStubsOptions.Builder options) {
    RpcRetryOptions retries =
        RpcRetryOptions.newBuilder()
            .setExpiration(call.multipliedBy(TRIES_AFTER_TIMEOUTS))
            .setMaximumAttempts(MOST_TRIES)
            .validateBuildWithDefaults();
    return options
        .setRpcTimeout(call)
        .setRpcQueryTimeout(query)
        .setRpcRetryOptions(retries)
        .setSystemInfoTimeout(call)
        .build();
  }

  /** A query gets one try: it times out whenever no worker runs, and users must learn that soon. */
  public WorkflowClientOptions applyTo(
      WorkflowClientOptions.Builder options, ScheduledExecutorService timer) {
    return options
        .setInterceptors(
            Stream.concat(
                    Stream.of(options.validateAndBuildWithDefaults().getInterceptors()),
                    Stream.of(new OneTryForQueries(query, timer)))
                .toArray(WorkflowClientInterceptor[]::new))
        .build();
  }

  private static final class OneTryForQueries extends WorkflowClientInterceptorBase {
    private final Duration limit;
    private final ScheduledExecutorService timer;

    OneTryForQueries(Duration limit, ScheduledExecutorService timer) {
      this.limit = limit;
      this.timer = timer;
    }

    @Override
    public WorkflowClientCallsInterceptor workflowClientCallsInterceptor(
        WorkflowClientCallsInterceptor next) {
      return new WorkflowClientCallsInterceptorBase(next) {
        @Override
        public <R> QueryOutput<R> query(QueryInput<R> input) {
          try (Context.CancellableContext bounded =
              Context.current().withDeadlineAfter(limit.toNanos(), TimeUnit.NANOSECONDS, timer)) {
            Context outer = bounded.attach();
            try {
              return super.query(input);
            } finally {
              bounded.detach(outer);
            }
          }
        }
      };
    }
  }
}

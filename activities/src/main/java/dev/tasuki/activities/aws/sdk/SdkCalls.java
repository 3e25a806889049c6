package dev.tasuki.activities.aws.sdk;

import dev.tasuki.activities.aws.call.AwsAccess;
import dev.tasuki.activities.aws.call.AwsAccess.AwsGrant;
import dev.tasuki.activities.aws.call.AwsAccess.RequestPurpose;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.aws.call.AwsError;
import dev.tasuki.activities.aws.call.AwsSession;
import dev.tasuki.activities.aws.call.ErrorCodes;
import dev.tasuki.activities.aws.call.NoAwsAnswer;
import dev.tasuki.activities.dispatch.AuditIds;
import dev.tasuki.activities.dispatch.NetworkFailures;
import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.catalogue.aws.operation.AwsService;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.type.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.http.conn.ConnectTimeoutException;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.awscore.exception.AwsServiceException;

/** Each request is granted, waits for its turn, is fenced if it changes something, and is sent. */
public final class SdkCalls implements AwsCalls, AutoCloseable {
  /** Rejects every call; used when no account is configured. */
  public static final AwsCalls NONE =
      new SdkCalls((attempt, _, _, _) -> {
        throw new RunbookException(
            RunbookError.TARGET_UNCONFIGURED,
            Text.of("account.unknown", attempt.call().target().account()));
      });

  private static final int READ_TRIES = 3;
  private static final String DRY_RUN = "dryRun";

  private final AwsAccess access;
  private final Outbound outbound;
  private final RequestRates rates = new RequestRates();
  private @Nullable SdkClients clients;

  /** Calls that no proxy is named for. */
  public SdkCalls(AwsAccess access) {
    this(access, Outbound.UNSET);
  }

  public SdkCalls(AwsAccess access, Outbound outbound) {
    this.outbound = outbound;
    this.access = access;
  }

  @Override
  public AwsAnswer read(Attempt attempt, AwsCall call) {
    for (int tries = 1; ; tries++) {
      try {
        return send(call, grant(attempt, call, RequestPurpose.READ), () -> {});
      } catch (AwsError e) {
        boolean passing =
            ErrorCodes.throttled(e) || ErrorCodes.expired(e) || ErrorCodes.refusal(e).isEmpty();
        if (!passing || tries == READ_TRIES) {
          throw e;
        }
        attempt.pause(Duration.ofMillis(tries * ThreadLocalRandom.current().nextLong(200, 600)));
      }
    }
  }

  @Override
  public AwsAnswer change(Attempt attempt, AwsCall call) {
    AwsGrant grant = grant(attempt, call, RequestPurpose.CHANGE);
    return audited(withToken(attempt, call), grant, attempt::fence);
  }

  @Override
  public AwsAnswer sendToRunner(Attempt attempt, AwsCall call, Runnable fence) {
    return audited(call, grant(attempt, call, RequestPurpose.RUNNER), fence);
  }

  private AwsAnswer audited(AwsCall call, AwsGrant grant, Runnable fence) {
    try {
      AwsAnswer answer = send(call, grant, fence);
      AuditIds.named(answer.requestId(), false);
      return answer;
    } catch (AwsError e) {
      AuditIds.named(e.requestId(), ErrorCodes.refusal(e).isPresent());
      throw e;
    }
  }

  @Override
  public AwsAnswer stop(Attempt attempt, AwsCall call) {
    return send(call, grant(attempt, call, RequestPurpose.STOP), () -> {});
  }

  @Override
  public Optional<String> changeRole(Attempt attempt) {
    return access.changeRole(attempt);
  }

  @Override
  public AwsSession session(Attempt attempt, AwsSession.Wanted wanted) {
    return access.session(attempt, wanted);
  }

  @Override
  public boolean rehearse(Attempt attempt, AwsCall call) {
    AwsGrant grant = grant(attempt, call, RequestPurpose.REHEARSAL);
    if (attempt.call().mode() == Mode.DIAGNOSE || !hasDryRun(call)) {
      return false;
    }
    try {
      send(withToken(attempt, call).with(DRY_RUN, true), grant, () -> {});
    } catch (AwsError e) {
      if (e.is("DryRunOperation", "DryRunOperationException")) {
        return true;
      }
      throw e;
    }
    throw new RunbookException(RunbookError.TARGET_INVALID, Text.of("aws.dry-run-real", call));
  }

  /** Sends a request that belongs to no run, once: no limit or fence counts for it. */
  public AwsAnswer outsideRuns(AwsCall call, AwsGrant grant) {
    return send(call, grant, () -> {});
  }

  /** In other services, a dry-run parameter has other meanings, such as a long validation. */
  private static boolean hasDryRun(AwsCall call) {
    AwsService service = AwsServices.of(call.service());
    return List.of("ec2", "kms").contains(call.service())
        && service.shape(service.operation(call.operation()).input()).member(DRY_RUN).isPresent();
  }

  /** Sets the idempotency token, because the SDK would generate a new one for each attempt. */
  private static AwsCall withToken(Attempt attempt, AwsCall call) {
    return AwsServices.of(call.service())
        .operation(call.operation())
        .token()
        .filter(name -> !call.params().containsKey(name))
        .map(name -> call.with(name, call.token(attempt)))
        .orElse(call);
  }

  private AwsGrant grant(Attempt attempt, AwsCall call, RequestPurpose purpose) {
    return access.grant(attempt, call, purpose, this);
  }

  private AwsAnswer send(AwsCall call, AwsGrant grant, Runnable fence) {
    RequestRates.SharedRate rate =
        rates.of(grant.account(), grant.region(), call.service(), call.operation());
    rate.await();
    AtomicBoolean marshalled = new AtomicBoolean();
    Transmission transmission =
        new Transmission(
            () -> {
              marshalled.set(true);
              fence.run();
            },
            call.timeout());
    try {
      AwsAnswer answer = clients().send(call, grant, transmission);
      rate.answered();
      return answer;
    } catch (AwsServiceException e) {
      AwsError error = ErrorCodes.of(e);
      if (ErrorCodes.throttled(error)) {
        rate.throttled();
      } else if (ErrorCodes.expired(error)) {
        access.expired(grant);
      }
      // An error about a signature quotes the request, with its session token.
      throw grant.credentials() instanceof AwsSessionCredentials session
          ? error.without(List.of(session.sessionToken()))
          : error;
    } catch (RuntimeException e) {
      if (transmission.begun()) {
        throw unanswered(call, grant, transmission, e);
      }
      if (marshalled.get() || e instanceof RunbookException) {
        throw e;
      }
      throw new RunbookException(
          RunbookError.INPUT_INVALID,
          Text.of("test.cannot-be-called", call, CauseText.message(e)),
          e);
    }
  }

  /** Only the kind of the cause is told: the message of a parser quotes the answer. */
  private static NoAwsAnswer unanswered(
      AwsCall call, AwsGrant grant, Transmission transmission, RuntimeException thrown) {
    String where = "%s (%s, %s)".formatted(call, grant.account(), grant.region());
    // A late request is aborted by closing its socket, which is all that the exception says.
    boolean timedOut = transmission.timedOut() || CauseText.isTimeout(thrown);
    Text cause = CauseText.of(timedOut ? new TimeoutException() : thrown);
    if (thrown.getCause() instanceof ConnectTimeoutException
        || new NetworkFailures().read(thrown).orElse(null) instanceof TargetFailure.Unsent) {
      return new NoAwsAnswer(Text.of("aws.unsent", where, cause), false, timedOut);
    }
    return new NoAwsAnswer(
        transmission.tooLarge()
            ? Text.of("aws.too-large", where)
            : Text.of("aws.unanswered", where, DurationText.write(call.timeout()), cause),
        true,
        timedOut);
  }

  RequestRates rates() {
    return rates;
  }

  private synchronized SdkClients clients() {
    if (clients == null) {
      clients = new SdkClients(outbound);
    }
    return clients;
  }

  @Override
  public synchronized void close() {
    if (clients != null) {
      clients.close();
    }
  }
}

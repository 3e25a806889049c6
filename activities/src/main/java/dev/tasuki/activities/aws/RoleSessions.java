package dev.tasuki.activities.aws;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.google.common.util.concurrent.UncheckedExecutionException;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.AccountRole;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.model.AssumeRoleRequest;
import software.amazon.awssdk.services.sts.model.PackedPolicyTooLargeException;

/** Assumes roles. A session stays in this worker's memory, and is renewed before it ends. */
final class RoleSessions {
  private static final Logger LOG = LoggerFactory.getLogger(RoleSessions.class);

  /** The percentage of the packed size limit, which STS reports when it refuses a request. */
  private static final Pattern PERCENT = Pattern.compile("\\d{1,5}%");

  /** The most that AWS gives a role that another role assumes. */
  private static final Duration ASKED = Duration.ofHours(1);

  private static final Duration SPARE = Duration.ofMinutes(10);
  private static final int KEPT = 2_000;

  /**
   * One session that is needed.
   *
   * @param region whose STS is asked
   * @param policies the narrowest first: the first that STS can pack is taken. Empty for none
   */
  record Wanted(
      Account account,
      String region,
      AccountRole role,
      SessionNames names,
      List<String> policies) {}

  private record Session(AwsCredentials credentials, Instant renewAt) {}

  private final BiFunction<Account, String, StsClient> sts;
  private final Function<SecretReference, String> secrets;
  private final InstantSource clock;
  private final LoadingCache<Wanted, Session> sessions =
      CacheBuilder.newBuilder()
          .maximumSize(KEPT)
          .expireAfterWrite(ASKED)
          .build(CacheLoader.from(this::assume));

  RoleSessions(
      BiFunction<Account, String, StsClient> sts,
      Function<SecretReference, String> secrets,
      InstantSource clock) {
    this.sts = sts;
    this.secrets = secrets;
    this.clock = clock;
  }

  /** Throws what the SDK throws. */
  AwsCredentials of(Wanted wanted) {
    Session known = sessions.getIfPresent(wanted);
    if (known != null && !clock.instant().isBefore(known.renewAt())) {
      sessions.asMap().remove(wanted, known);
    }
    try {
      return sessions.getUnchecked(wanted).credentials();
    } catch (UncheckedExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  void forget(AwsCredentials expired) {
    sessions.asMap().values().removeIf(session -> session.credentials().equals(expired));
  }

  private Session assume(Wanted wanted) {
    AssumeRoleRequest.Builder request =
        AssumeRoleRequest.builder()
            .roleArn(wanted.role().arn())
            .roleSessionName(wanted.names().session())
            .durationSeconds((int) ASKED.toSeconds());
    wanted.role().externalId().map(secrets).ifPresent(request::externalId);
    if (wanted.role().sourceIdentity()) {
      request.sourceIdentity(wanted.names().source());
    }
    Iterator<String> policies = wanted.policies().iterator();
    while (true) {
      try {
        return send(wanted, request.policy(policies.hasNext() ? policies.next() : null).build());
      } catch (PackedPolicyTooLargeException e) {
        String size =
            PERCENT
                .matcher(String.valueOf(e.getMessage()))
                .results()
                .map(MatchResult::group)
                .findFirst()
                .orElse(">100%");
        Text refusal = Text.of("role.packed", wanted.role().arn(), size, wanted.account().name());
        if (!policies.hasNext()) {
          throw new RunbookException(RunbookError.TARGET_DENIED, refusal);
        }
        LOG.warn("session {} gets a less narrow policy: {}", wanted.names().session(), refusal);
      }
    }
  }

  private Session send(Wanted wanted, AssumeRoleRequest request) {
    // STS would quote it in its refusal.
    if (request.externalId() != null && !request.externalId().matches("[\\w+=,.@:/-]{2,1224}")) {
      throw new RunbookException(
          RunbookError.TARGET_DENIED, Text.of("role.external-id", request.roleArn()));
    }
    // By this clock too, since it may be behind AWS's.
    Instant latest = clock.instant().plus(ASKED);
    var given = sts.apply(wanted.account(), wanted.region()).assumeRole(request).credentials();
    if (given == null || given.expiration() == null) {
      throw SdkClientException.create("STS gave no readable answer");
    }
    return new Session(
        AwsSessionCredentials.create(
            given.accessKeyId(), given.secretAccessKey(), given.sessionToken()),
        Collections.min(List.of(latest, given.expiration())).minus(SPARE));
  }
}

package dev.tasuki.activities.aws;

import dev.tasuki.activities.aws.call.AwsAccess;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.aws.call.AwsSession;
import dev.tasuki.activities.aws.limit.ChangeLimits;
import dev.tasuki.activities.aws.limit.GlobalServices;
import dev.tasuki.activities.aws.limit.TargetCounts;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.AccountRole;
import dev.tasuki.configuration.targets.AwsPartitions;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.runbook.iam.AccountScope;
import dev.tasuki.runbook.iam.SessionPolicies;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.sts.model.GetCallerIdentityResponse;

/**
 * Resolves the account, region and credentials of an AWS request, and checks that it is allowed.
 */
public final class AccountAccess implements AwsAccess {
  /**
   * When called through a system in {@code tasuki.yml}, these services only notify users, so change
   * limits must not block them.
   */
  private static final Set<String> MESSAGES = Set.of("sesv2", "connect");

  private final ConfiguredAccounts accounts;
  private final List<ClusterSettings> clusters;
  private final ChangeLimits limits;

  public AccountAccess(
      ConfiguredAccounts accounts, Collection<ClusterSettings> clusters, TargetCounts counts) {
    this.accounts = accounts;
    this.clusters = List.copyOf(clusters);
    this.limits = new ChangeLimits(accounts.all(), counts);
  }

  @Override
  public AwsGrant grant(Attempt attempt, AwsCall call, RequestPurpose purpose, AwsCalls reads) {
    Target target = attempt.call().target();
    boolean ofTarget = call.account().isEmpty();
    Account account = ofTarget ? accounts.of(target) : accounts.named(call.account());
    String usual = ofTarget ? accounts.region(target) : account.regions().getFirst();
    AwsCall placed = call.region().isEmpty() ? call.inRegion(usual) : call;
    checkRegion(account, placed);
    try {
      AwsCredentials credentials =
          purpose == RequestPurpose.READ
              ? reading(attempt, account, placed)
              : changing(attempt, account, placed, purpose, reads);
      return new AwsGrant(
          account.name(), placed.region(), account.endpoint().map(URI::create), credentials);
    } catch (SdkException e) {
      throw noCredentials(call.toString(), account, e);
    }
  }

  @Override
  public AwsSession session(Attempt attempt, AwsSession.Wanted wanted) {
    Target target = attempt.call().target();
    Account account = accounts.of(target);
    String region = wanted.region().isEmpty() ? accounts.region(target) : wanted.region();
    checkRegion(account, wanted.action(), region, false);
    if (wanted.changes()) {
      ChangeLimits.checkAccount(account, accounts.all());
      checkApproved(target, account);
    }
    try {
      AwsCredentials credentials =
          accounts.credentials(
              account,
              wanted.changes() ? account.change() : account.read(),
              region,
              names(attempt),
              narrowing ->
                  SessionPolicies.ofDeclared(narrowing, account, wanted.iam(), wanted.changes()));
      checkCaller(account, region, credentials);
      return new AwsSession(
          credentials.accessKeyId(),
          credentials.secretAccessKey(),
          credentials instanceof AwsSessionCredentials temporary
              ? Optional.of(temporary.sessionToken())
              : Optional.empty(),
          account.endpoint().map(URI::create));
    } catch (SdkException e) {
      throw noCredentials(wanted.action(), account, e);
    }
  }

  private static RunbookException noCredentials(String request, Account account, SdkException e) {
    return new RunbookException(
        AwsFailures.ofCredentials(e),
        Text.of("aws.no-credentials", request, account.name(), ConfiguredAccounts.reason(e)));
  }

  @Override
  public void expired(AwsGrant grant) {
    accounts.expired(grant.credentials());
  }

  @Override
  public Optional<String> changeRole(Attempt attempt) {
    return accounts.of(attempt.call().target()).change().map(AccountRole::arn);
  }

  /** A request that names its account has its region from {@code tasuki.yml} too. */
  private void checkRegion(Account account, AwsCall call) {
    checkRegion(
        account,
        call.toString(),
        call.region(),
        !call.account().isEmpty()
            || GlobalServices.needs(call, call.region(), account.partition()));
  }

  private void checkRegion(Account account, String request, String region, boolean exempt) {
    List<String> allowed = AccountScope.regions(account, clusters);
    boolean listed = exempt || allowed.contains(region);
    if (!listed || !AwsPartitions.of(region).equals(account.partition())) {
      throw new RunbookException(
          RunbookError.TARGET_UNCONFIGURED,
          Text.of("aws.region", request, region, account.name(), String.join(", ", allowed)));
    }
  }

  private AwsCredentials reading(Attempt attempt, Account account, AwsCall call) {
    return accounts.credentials(
        account,
        account.read(),
        call.region(),
        names(attempt),
        narrowing -> policies(call).ofRead(narrowing));
  }

  private AwsCredentials changing(
      Attempt attempt, Account account, AwsCall call, RequestPurpose purpose, AwsCalls reads) {
    ChangeLimits.checkAccount(account, accounts.all());
    if (call.account().isEmpty()) {
      checkApproved(attempt.call().target(), account);
    }
    // Facts and tags that were read in another account would say nothing about this one.
    if (account.read().isEmpty()) {
      checkCaller(account, call.region(), reading(attempt, account, call));
    }
    if (purpose != RequestPurpose.STOP
        && purpose != RequestPurpose.RUNNER
        && (call.account().isEmpty() || !MESSAGES.contains(call.service()))) {
      limits.check(attempt, account, call, () -> own(account, call.region()), reads);
    }
    if (attempt.call().mode() == Mode.DIAGNOSE && purpose != RequestPurpose.RUNNER) {
      return reading(attempt, account, call);
    }
    AwsCredentials credentials =
        accounts.credentials(
            account,
            account.change(),
            call.region(),
            names(attempt),
            narrowing -> policies(call).ofChange(narrowing, account, call.region(), call.params()));
    checkCaller(account, call.region(), credentials);
    return credentials;
  }

  private static void checkApproved(Target approved, Account account) {
    String id = approved.id().orElse(account.id());
    if (!id.equals(account.id())) {
      throw new RunbookException(
          RunbookError.TARGET_DENIED,
          Text.of("account.other-id", id, account.name(), account.id()));
    }
  }

  private void checkCaller(Account account, String region, AwsCredentials credentials) {
    GetCallerIdentityResponse caller = accounts.caller(account, region, credentials);
    if (!caller.account().equals(account.id())) {
      throw new RunbookException(
          RunbookError.TARGET_DENIED,
          Text.of("account.other-caller", account.id(), account.name(), caller.arn()));
    }
  }

  private List<String> own(Account account, String region) {
    List<String> own = new ArrayList<>();
    own.add(
        accounts.caller(account, region, accounts.outsideRuns(account, Optional.empty())).arn());
    accounts.all().forEach(any -> own.addAll(AccountScope.roles(any, clusters)));
    return own;
  }

  private static SessionNames names(Attempt attempt) {
    return SessionNames.of(attempt.call().run(), attempt.proven());
  }

  private static SessionPolicies policies(AwsCall call) {
    return new SessionPolicies(call.service(), call.operation());
  }
}

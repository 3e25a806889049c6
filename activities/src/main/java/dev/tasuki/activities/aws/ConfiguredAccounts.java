package dev.tasuki.activities.aws;

import com.google.common.base.Suppliers;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.tasuki.activities.aws.call.ErrorCodes;
import dev.tasuki.activities.dispatch.NetworkFailures;
import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.AccountRole;
import dev.tasuki.journal.aws.AwsHttp;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.ProxyRefusal;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.Supplier;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.StsClientBuilder;
import software.amazon.awssdk.services.sts.model.GetCallerIdentityResponse;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/**
 * The accounts of {@code tasuki.yml} and their credentials. Nothing is made before it is needed.
 */
public final class ConfiguredAccounts implements AutoCloseable {
  private static final Duration REQUEST = Duration.ofSeconds(5);
  private static final Duration CONNECT = Duration.ofSeconds(3);
  private static final int KEPT = 2_000;

  private final SortedMap<String, Account> accounts;
  private final Function<SecretReference, String> secrets;
  private final RoleSessions sessions;
  private final Queue<SdkAutoCloseable> opened = new ConcurrentLinkedQueue<>();
  private final Outbound outbound;
  private final Supplier<SdkHttpClient> http;
  private final Supplier<AwsCredentialsProvider> worker;
  private final Map<String, StsClient> sts = new ConcurrentHashMap<>();

  /** Caller identities by account and access key id. The owner of a key never changes. */
  private final Cache<String, GetCallerIdentityResponse> callers =
      CacheBuilder.newBuilder().maximumSize(KEPT).build();

  /** Accounts that no proxy is named for. */
  public ConfiguredAccounts(
      SortedMap<String, Account> accounts, Function<SecretReference, String> secrets) {
    this(accounts, secrets, Outbound.UNSET);
  }

  public ConfiguredAccounts(
      SortedMap<String, Account> accounts,
      Function<SecretReference, String> secrets,
      Outbound outbound) {
    this(accounts, secrets, outbound, InstantSource.system());
  }

  ConfiguredAccounts(
      SortedMap<String, Account> accounts,
      Function<SecretReference, String> secrets,
      Outbound outbound,
      InstantSource clock) {
    this.outbound = outbound;
    this.http =
        Suppliers.memoize(() ->
            open(
                AwsHttp.builder(outbound)
                    .connectionTimeout(CONNECT)
                    .socketTimeout(REQUEST)
                    .build()));
    this.worker = Suppliers.memoize(() -> open(AwsHttp.defaultCredentials(outbound)));
    this.accounts = Collections.unmodifiableSortedMap(new TreeMap<>(accounts));
    this.secrets = secrets;
    this.sessions =
        new RoleSessions((account, region) -> sts(Optional.of(account), region), secrets, clock);
  }

  /** The identity that reads in an account, for requests that are signed without the SDK. */
  public AwsCredentialsProvider reading(String name) {
    Account account = named(name);
    return () -> outsideRuns(account, account.read());
  }

  /** The way to AWS. */
  public Outbound outbound() {
    return outbound;
  }

  Collection<Account> all() {
    return accounts.values();
  }

  Optional<Account> find(String account) {
    return Optional.ofNullable(accounts.get(account));
  }

  /** Throws {@code TARGET_UNCONFIGURED}. */
  Account named(String name) {
    return find(name)
        .orElseThrow(() ->
            new RunbookException(
                RunbookError.TARGET_UNCONFIGURED, Text.of("account.unknown", name)));
  }

  /** The account that a target stands in; throws likewise. */
  Account of(Target target) {
    if (target.account().isEmpty()) {
      throw new RunbookException(
          RunbookError.TARGET_UNCONFIGURED, Text.of("account.none", target.name()));
    }
    return named(target.account());
  }

  /** The region that is meant where a target stands; throws likewise. */
  String region(Target target) {
    return target.region().isEmpty() ? of(target).regions().getFirst() : target.region();
  }

  /** A shared client of STS, as {@link #identity}. It repeats nothing. */
  StsClient sts(Optional<Account> account, String region) {
    return sts.computeIfAbsent(
        account.map(Account::name).orElse("") + " " + region,
        _ -> {
          StsClientBuilder builder =
              StsClient.builder()
                  .region(Region.of(region))
                  .credentialsProvider(identity(account))
                  .httpClient(http.get())
                  .overrideConfiguration(client ->
                      client.apiCallTimeout(REQUEST).retryStrategy(AwsRetryStrategy.doNotRetry()));
          account.flatMap(Account::endpoint).map(URI::create).ifPresent(builder::endpointOverride);
          return open(builder.build());
        });
  }

  /**
   * Who assumes roles: the account's keys, read each time so that they can be rotated, or the
   * worker.
   */
  AwsCredentialsProvider identity(Optional<Account> account) {
    Optional<SecretReference> id = account.flatMap(Account::accessKeyId);
    Optional<SecretReference> key = account.flatMap(Account::secretAccessKey);
    return id.isPresent() && key.isPresent()
        ? () -> AwsBasicCredentials.create(secrets.apply(id.get()), secrets.apply(key.get()))
        : worker.get();
  }

  /** A session of the role; without a role, {@link #identity}. Throws what the SDK throws. */
  AwsCredentials credentials(
      Account account,
      Optional<AccountRole> role,
      String region,
      SessionNames names,
      Function<AccountRole.Narrowing, List<String>> policies) {
    return role.map(one ->
            sessions.of(
                new RoleSessions.Wanted(
                    account, region, one, names, policies.apply(one.sessionPolicy()))))
        .orElseGet(() -> identity(Optional.of(account)).resolveCredentials());
  }

  /** Likewise, without a session policy. */
  AwsCredentials outsideRuns(Account account, Optional<AccountRole> role) {
    return credentials(
        account, role, account.regions().getFirst(), SessionNames.WORKER, _ -> List.of());
  }

  void expired(AwsCredentials credentials) {
    sessions.forget(credentials);
  }

  /** Whose credentials are, as AWS says. Throws what the SDK throws. */
  GetCallerIdentityResponse caller(Account account, String region, AwsCredentials credentials) {
    String key = account.name() + " " + credentials.accessKeyId();
    GetCallerIdentityResponse caller = callers.getIfPresent(key);
    if (caller == null) {
      caller =
          sts(Optional.of(account), region)
              .getCallerIdentity(request ->
                  request.overrideConfiguration(
                      as -> as.credentialsProvider(StaticCredentialsProvider.create(credentials))));
      if (caller.account() == null || caller.arn() == null) {
        throw SdkClientException.create(Text.of("sts.empty").english());
      }
      callers.put(key, caller);
    }
    return caller;
  }

  /** Why credentials could not be had. Other texts of AWS and of parsers may quote a token. */
  static Text reason(SdkException e) {
    if (e instanceof AwsServiceException answer && ErrorCodes.isOfProxy(ErrorCodes.of(answer))) {
      return new ProxyRefusal(answer.statusCode()).withAdvice();
    }
    if (e instanceof AwsServiceException answer && !ErrorCodes.of(answer).is("AccessDenied")) {
      return Text.of("aws.answered", answer.statusCode(), ErrorCodes.of(answer).code());
    }
    return new AwsFailures()
        .read(e)
        .or(() -> new NetworkFailures().read(e))
        .map(TargetFailure::text)
        .orElse(Text.of("sts.empty"));
  }

  private <T extends SdkAutoCloseable> T open(T part) {
    opened.add(part);
    return part;
  }

  @Override
  public void close() {
    opened.forEach(SdkAutoCloseable::close);
  }
}

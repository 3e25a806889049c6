package dev.tasuki.activities.aws;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.tasuki.activities.aws.call.AwsAccess.AwsGrant;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.sdk.SdkCalls;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.AccountRole;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.runbook.iam.IamStatement;
import dev.tasuki.runbook.iam.IdentityRights;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Checks a principal's permissions with the IAM policy simulator, using the read identity and
 * outside any run.
 */
final class PolicySimulation implements AutoCloseable {
  private static final int MOST = 10_000;

  private final Account account;
  private final ConfiguredAccounts accounts;
  private final SdkCalls iam;

  /** {@code resource} may be {@code *}. */
  record MissingRight(String action, String resource) {
    @Override
    public String toString() {
      return resource.equals("*") ? action : action + " (" + resource + ")";
    }
  }

  PolicySimulation(Account account, ConfiguredAccounts accounts) {
    this.account = account;
    this.accounts = accounts;
    iam =
        new SdkCalls(
            (_, _, _, _) ->
                new AwsGrant(
                    account.name(),
                    account.regions().getFirst(),
                    account.endpoint().map(URI::create),
                    accounts.outsideRuns(account, account.read())),
            accounts.outbound());
  }

  /** The ARN of a role, or of the worker's own identity where there is none. */
  String caller(Optional<AccountRole> role) {
    return role.map(AccountRole::arn)
        .orElseGet(() ->
            accounts
                .caller(account, account.regions().getFirst(), accounts.outsideRuns(account, role))
                .arn());
  }

  /** Throws as {@link SdkCalls} does. What IAM does not call allowed is missing. */
  List<MissingRight> missing(String caller, IdentityRights needed) {
    String principal = principal(caller);
    List<MissingRight> missing = new ArrayList<>();
    for (IamStatement statement : needed.direct()) {
      for (String resource : statement.resources()) {
        AwsCall call =
            AwsCall.of(
                "iam",
                "SimulatePrincipalPolicy",
                Map.of(
                    "policySourceArn",
                    principal,
                    "actionNames",
                    statement.actions(),
                    "contextEntries",
                    context(statement)));
        List<String> allowed =
            iam
                .readAll(
                    new OutsideRuns(),
                    resource.equals("*") ? call : call.with("resourceArns", List.of(resource)),
                    MOST)
                .items("evaluationResults")
                .stream()
                .filter(result -> result.text("evalDecision").equals("allowed"))
                .map(result -> result.text("evalActionName"))
                .toList();
        statement.actions().stream()
            .filter(action -> !allowed.contains(action))
            .forEach(action -> missing.add(new MissingRight(action, resource)));
      }
    }
    return missing;
  }

  private List<Map<String, Object>> context(IamStatement statement) {
    Map<String, String> keys = new TreeMap<>(statement.context());
    keys.put("aws:RequestedRegion", account.regions().getFirst());
    return keys.entrySet().stream()
        .map(key ->
            Map.<String, Object>of(
                "contextKeyName",
                key.getKey(),
                "contextKeyType",
                "string",
                "contextKeyValues",
                List.of(key.getValue())))
        .toList();
  }

  /** The ARN of a session lacks the path of its role. */
  private String principal(String caller) {
    return caller.contains(":assumed-role/")
        ? iam.read(
                new OutsideRuns(),
                AwsCall.of("iam", "GetRole", Map.of("roleName", caller.split("/", -1)[1])))
            .text("role.arn")
        : caller;
  }

  @Override
  public void close() {
    iam.close();
  }

  /**
   * An attempt for reads outside a run. A read uses its attempt only to wait when it is throttled.
   */
  private static final class OutsideRuns implements Attempt {
    @Override
    public ActionCall call() {
      throw new IllegalStateException("a checkup belongs to no run");
    }

    @Override
    public void fence() {
      throw new IllegalStateException("a checkup changes nothing");
    }

    @Override
    public void progress(Map<String, Object> progress) {}

    @Override
    public Map<String, Object> lastProgress() {
      return Map.of();
    }

    @Override
    public void pause(Duration duration) {
      Uninterruptibles.sleepUninterruptibly(duration);
    }
  }
}

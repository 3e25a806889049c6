package dev.tasuki.activities.aws;

import dev.tasuki.activities.aws.PolicySimulation.MissingRight;
import dev.tasuki.activities.aws.call.AwsError;
import dev.tasuki.activities.aws.call.NoAwsAnswer;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.AccountRole;
import dev.tasuki.configuration.targets.AccountRole.Narrowing;
import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.runbook.iam.IdentityRights;
import dev.tasuki.runbook.iam.LeastRights;
import dev.tasuki.runbook.iam.SessionPolicies;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.sts.model.GetCallerIdentityResponse;

/**
 * Whether the identities of an account work, are of that account, and may do what runbooks need.
 */
public final class AccountCheckup implements Checkup {
  private static final int NAMED = 20;

  private final Account account;
  private final ConfiguredAccounts accounts;
  private final Supplier<LeastRights> needed;
  private final Locale language;

  public AccountCheckup(
      Account account, ConfiguredAccounts accounts, Supplier<LeastRights> needed, Locale language) {
    this.account = account;
    this.accounts = accounts;
    this.needed = needed;
    this.language = language;
  }

  @Override
  public String part() {
    return "accounts." + account.name();
  }

  @Override
  public List<Diagnosis> look() {
    Diagnosis reads = reached(part(), account.read(), AccountCheckup::policiesOfRead);
    if (reads.wrong()) {
      return List.of(reads);
    }
    LeastRights rights = needed.get();
    String change = part() + ".change";
    try (PolicySimulation iam = new PolicySimulation(account, accounts)) {
      Diagnosis read = rights(part() + ".read", account.read(), rights.read(), iam);
      if (!account.changeable()) {
        return List.of(
            reads, read, Diagnosis.leftOut(change, Text.of("checkup.aws.unchanged").in(language)));
      }
      Diagnosis changes = reached(change, account.change(), this::policiesOfChange);
      return List.of(
          reads,
          read,
          changes.wrong() ? changes : rights(change, account.change(), rights.change(), iam));
    }
  }

  private static List<String> policiesOfRead(Narrowing narrowing) {
    return new SessionPolicies("ec2", "DescribeInstances").ofRead(narrowing);
  }

  /** Returns only the narrowest session policy, which is the one that runs request first. */
  private List<String> policiesOfChange(Narrowing narrowing) {
    Map<String, Object> request = Map.of("instanceIds", List.of("i-00000000000000000"));
    return new SessionPolicies("ec2", "TerminateInstances")
        .ofChange(narrowing, account, account.regions().getFirst(), request).stream()
            .limit(1)
            .toList();
  }

  /** A role is assumed as a run assumes it: with a session policy. */
  private Diagnosis reached(
      String part, Optional<AccountRole> role, Function<Narrowing, List<String>> policies) {
    String region = account.regions().getFirst();
    try {
      GetCallerIdentityResponse who =
          accounts.caller(
              account,
              region,
              accounts.credentials(account, role, region, SessionNames.WORKER, policies));
      return account.id().equals(who.account())
          ? Diagnosis.good(part, Text.of("checkup.aws.good", who.arn()).in(language))
          : Diagnosis.degraded(
              part,
              Text.of("checkup.aws.other", who.arn(), who.account(), account.id()).in(language),
              Text.of("checkup.aws.other.fix", account.name()).in(language));
    } catch (RunbookException e) {
      String why = Text.of("checkup.aws.refused", e.text().in(language)).in(language);
      return AwsFailures.isTimeout(e)
          ? timedOut(part)
          : new Diagnosis(part, Diagnosis.Condition.DEGRADED, why, Optional.empty());
    } catch (SdkException e) {
      if (AwsFailures.isTimeout(e)) {
        return timedOut(part);
      }
      return Diagnosis.degraded(
          part,
          Text.of("checkup.aws.refused", ConfiguredAccounts.reason(e)).in(language),
          role.map(one -> Text.of("checkup.aws.role.fix", one.arn(), account.name()).in(language))
              .orElseGet(() -> Text.of("checkup.aws.refused.fix", account.name()).in(language)));
    }
  }

  private Diagnosis rights(
      String part, Optional<AccountRole> role, IdentityRights rights, PolicySimulation iam) {
    List<MissingRight> missing;
    try {
      missing = iam.missing(iam.caller(role), rights);
    } catch (AwsError e) {
      return unknown(part, e.code());
    } catch (NoAwsAnswer e) {
      Diagnosis unknown = unknown(part, String.valueOf(e.getMessage()));
      return e.timedOut() ? unknown.afterTimeout() : unknown;
    }
    if (missing.isEmpty()) {
      return Diagnosis.good(part, Text.of("checkup.aws.rights.all").in(language));
    }
    List<String> hindered =
        missing.stream()
            .flatMap(right -> rights.neededBy(right.action()).stream())
            .distinct()
            .sorted()
            .toList();
    String lacks =
        Text.of("checkup.aws.rights.missing", some(missing), some(hindered)).in(language);
    return Diagnosis.degraded(
        part, lacks, Text.of("checkup.aws.rights.fix", account.name()).in(language));
  }

  private Diagnosis timedOut(String part) {
    return Diagnosis.degraded(
            part,
            Text.of("checkup.aws.timed-out").in(language),
            Text.of("checkup.aws.timed-out.fix").in(language))
        .afterTimeout();
  }

  private Diagnosis unknown(String part, String cause) {
    return Diagnosis.unknown(
        part,
        Text.of("checkup.aws.rights.unknown", cause).in(language),
        Text.of("checkup.aws.rights.unknown.fix").in(language));
  }

  private String some(List<?> all) {
    String first =
        all.stream().limit(NAMED).map(Object::toString).collect(Collectors.joining(", "));
    return all.size() > NAMED
        ? Text.of("checkup.aws.more", first, all.size() - NAMED).in(language)
        : first;
  }
}

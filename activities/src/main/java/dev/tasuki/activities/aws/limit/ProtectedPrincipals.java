package dev.tasuki.activities.aws.limit;

import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.catalogue.aws.operation.AwsService;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.Wildcards;
import dev.tasuki.runbook.iam.LimitReads;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Refuses a change that names one of Tasuki's own, a break-glass or a service-linked identity. */
final class ProtectedPrincipals {
  /** Account, kind, and the name with its path or session. */
  private static final Pattern PRINCIPAL =
      Pattern.compile("arn:[^:]+:(?:iam|sts)::(\\d{12}):(role|assumed-role|user|group)/(.+)");

  private final Account account;
  private final AwsCall change;
  private final Supplier<List<String>> own;

  private record IamName(String account, String kind, String name) {
    static Stream<IamName> of(String arn) {
      Matcher parts = PRINCIPAL.matcher(arn);
      if (!parts.matches()) {
        return Stream.empty();
      }
      return Stream.of(
          parts.group(2).equals("assumed-role")
              ? new IamName(parts.group(1), "role", parts.group(3).replaceFirst("/.*", ""))
              : new IamName(
                  parts.group(1), parts.group(2), parts.group(3).replaceFirst(".*/", "")));
    }

    boolean is(IamName other) {
      return account.equals(other.account)
          && kind.equals(other.kind)
          && name.equalsIgnoreCase(other.name);
    }
  }

  /** {@code own} gives the ARNs of Tasuki's identities. */
  ProtectedPrincipals(Account account, AwsCall change, Supplier<List<String>> own) {
    this.account = account;
    this.change = change;
    this.own = own;
  }

  void check(List<String> names, NamedTargets named, LimitLookups lookups) {
    names.stream().flatMap(IamName::of).forEach(this::refuseIfProtected);
    if (!change.service().equals("iam")) {
      return;
    }
    AwsService iam = AwsServices.of("iam");
    if (named.in("username").isEmpty()
        && iam.shape(iam.operation(change.operation()).input()).member("userName").isPresent()) {
      throw refusal(Text.of("limit.no-user", change));
    }
    Stream.of("role", "user", "group").forEach(kind -> refuseAny(kind, named.in(kind + "name")));
    if (LimitReads.changesGroup(change.operation())) {
      members(named.in("groupname"), lookups);
    }
    if (LimitReads.changesPolicy(change.operation())) {
      for (String policy : named.in("policyarn")) {
        AwsAnswer holders =
            lookups.read(AwsCall.of("iam", "ListEntitiesForPolicy", Map.of("policyArn", policy)));
        refuseAny("role", holders.texts("policyRoles.roleName"));
        refuseAny("user", holders.texts("policyUsers.userName"));
        members(holders.texts("policyGroups.groupName"), lookups);
      }
    }
  }

  private void members(List<String> groups, LimitLookups lookups) {
    refuseAny("group", groups);
    groups.forEach(group ->
        refuseAny(
            "user",
            lookups
                .read(AwsCall.of("iam", "GetGroup", Map.of("groupName", group)))
                .texts("users.userName")));
  }

  private void refuseAny(String kind, List<String> names) {
    names.forEach(name -> refuseIfProtected(new IamName(account.id(), kind, name)));
  }

  private void refuseIfProtected(IamName principal) {
    String name = principal.name();
    if (account.limits().breakGlass().stream().anyMatch(pattern -> Wildcards.fits(pattern, name))) {
      throw refusal(Text.of("limit.break-glass", change, name, account.name()));
    }
    // Other services are given such a role to work with, which does not change it.
    if (change.service().equals("iam")
        && principal.kind().equals("role")
        && Wildcards.fits("AWSServiceRoleFor*", name)) {
      throw refusal(Text.of("limit.linked-role", change, name));
    }
    if (own.get().stream().flatMap(IamName::of).anyMatch(principal::is)) {
      throw refusal(Text.of("limit.own-identity", change, name));
    }
  }

  private static RunbookException refusal(Text message) {
    return new RunbookException(RunbookError.NOT_ALLOWED, message);
  }
}

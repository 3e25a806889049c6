package dev.tasuki.activities.aws;

import dev.tasuki.activities.aws.call.AwsAccess;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.sdk.SdkCalls;
import dev.tasuki.activities.dispatch.EngineActivity;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.protocol.activity.UnitsRequest;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lists the active accounts in and below organizational units, as the identity that reads. */
public record ListUnitAccounts(
    ConfiguredAccounts accounts, SdkCalls calls, Verifier verifier, InstantSource clock)
    implements EngineActivity<UnitsRequest.Call, UnitsRequest.Listed> {
  private static final Duration VALID = Duration.ofMinutes(5);

  @Override
  public String name() {
    return UnitsRequest.ACTIVITY;
  }

  @Override
  public Class<UnitsRequest.Call> input() {
    return UnitsRequest.Call.class;
  }

  @Override
  public UnitsRequest.Listed run(UnitsRequest.Call call) {
    UnitsRequest request = verifier.verify(call.request());
    if (Duration.between(request.at(), clock.instant()).abs().compareTo(VALID) > 0) {
      throw new RunbookException(RunbookError.SIGNATURE_REFUSED, Text.of("units.request-old"));
    }
    Account account = accounts.named(request.organization().name());
    List<UnitsRequest.Member> members = new ArrayList<>();
    for (String unit : request.units()) {
      Optional<String> id = idOf(account, unit);
      if (id.isEmpty()) {
        return new UnitsRequest.Listed(
            List.of(), Optional.of(Text.of("units.unknown", unit, account.name())));
      }
      collect(account, unit, id.get(), members);
    }
    return new UnitsRequest.Listed(members, Optional.empty());
  }

  private Optional<String> idOf(Account account, String unit) {
    if (unit.matches("ou-[0-9a-z]{4,32}-[0-9a-z]{8,32}")) {
      return Optional.of(unit);
    }
    Optional<AwsAnswer> found = list(account, "ListRoots", Map.of(), "roots").stream().findFirst();
    for (String name : unit.split("/", -1)) {
      found =
          found.stream()
              .flatMap(parent -> children(account, parent.text("id")).stream())
              .filter(child -> child.text("name").equals(name))
              .findFirst();
    }
    return found.map(one -> one.text("id"));
  }

  private void collect(
      Account account, String unit, String parent, List<UnitsRequest.Member> members) {
    for (AwsAnswer one :
        list(account, "ListAccountsForParent", Map.of("parentId", parent), "accounts")) {
      // AWS replaces the field "status" with "state".
      if (one.find("state").orElse(one.text("status")).equals("ACTIVE")) {
        members.add(new UnitsRequest.Member(unit, parent, one.text("id")));
      }
    }
    children(account, parent).forEach(child -> collect(account, unit, child.text("id"), members));
  }

  private List<AwsAnswer> children(Account account, String parent) {
    return list(
        account,
        "ListOrganizationalUnitsForParent",
        Map.of("parentId", parent),
        "organizationalUnits");
  }

  private List<AwsAnswer> list(
      Account account, String operation, Map<String, ?> params, String field) {
    var grant =
        new AwsAccess.AwsGrant(
            account.name(),
            account.regions().getFirst(),
            account.endpoint().map(URI::create),
            accounts.outsideRuns(account, account.read()));
    AwsCall call = AwsCall.of("organizations", operation, params);
    AwsAnswer page = calls.outsideRuns(call, grant);
    List<AwsAnswer> all = new ArrayList<>(page.items(field));
    while (!page.text("nextToken").isEmpty()) {
      page = calls.outsideRuns(call.with("nextToken", page.text("nextToken")), grant);
      all.addAll(page.items(field));
    }
    return all;
  }
}

package dev.tasuki.activities.aws;

import dev.tasuki.activities.aws.PolicySimulation.MissingRight;
import dev.tasuki.activities.aws.call.AwsError;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.AccountRole;
import dev.tasuki.runbook.iam.IdentityRights;
import dev.tasuki.runbook.iam.LeastRights;
import dev.tasuki.runbook.iam.WrittenCall;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Asks IAM's policy simulator which rights one call lacks, on the resources that it names. */
public record AccountRights(TasukiConfiguration configuration, ConfiguredAccounts accounts) {
  private static final int NAMED = 3;

  /** One sentence for each identity that lacks something. Throws if that cannot be found out. */
  public List<Text> missing(WrittenCall call, Target target) {
    Account account = configuration.accounts().get(target.account());
    if (account == null) {
      throw new RunbookException(
          RunbookError.TARGET_UNCONFIGURED, Text.of("account.unknown", target.account()));
    }
    LeastRights needed = LeastRights.ofOneOff(configuration, account, List.of(call), List.of());
    try (PolicySimulation iam = new PolicySimulation(account, accounts)) {
      return Stream.of(
              missing(iam, account.read(), needed.read()),
              missing(iam, account.change(), needed.change()))
          .flatMap(Optional::stream)
          .toList();
    } catch (AwsError e) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID, Text.of("rights.no-simulation", e.code()), e);
    }
  }

  private static Optional<Text> missing(
      PolicySimulation iam, Optional<AccountRole> role, IdentityRights needed) {
    if (needed.runbooks().isEmpty()) {
      return Optional.empty();
    }
    String caller = iam.caller(role);
    List<String> missing =
        iam.missing(caller, needed).stream()
            .filter(right -> needed.neededBy(right.action()).contains(OneOff.ID))
            .map(MissingRight::toString)
            .toList();
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of(Text.of("rights.account", caller, ShortList.inWords(missing, NAMED)));
  }
}

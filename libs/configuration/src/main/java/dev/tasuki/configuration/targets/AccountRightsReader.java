package dev.tasuki.configuration.targets;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.configuration.targets.AccountRole.Narrowing;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.YamlNode;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads the roles and the limits of an account. */
final class AccountRightsReader {
  private static final ValueForm<Integer> TARGETS =
      ValueForms.number(
          4, 1, 1_000, Text.of("noun.target-count"), Text.of("account.target-count.hint"));
  private static final ValueForm<String> PRINCIPAL =
      ValueForms.matching(
          "[\\w+=,.@*-]{1,128}", Text.of("noun.principal"), Text.of("account.principal.hint"));
  private static final ValueForm<String> BUCKET =
      ValueForms.matching(
          "[a-z0-9.*-]{1,63}", Text.of("noun.bucket"), Text.of("account.principal.hint"));
  private static final ValueForm<String> TAG =
      ValueForms.matching(
          "[\\p{L}\\p{Z}\\p{N}_.:/=+@*-]{1,256}",
          Text.of("noun.tag-value"),
          Text.of("account.tag-value.hint"));
  private static final ValueForm<String> TAG_KEY =
      ValueForms.matching(
          "[\\p{L}\\p{Z}\\p{N}_.:/=+@-]{1,128}",
          Text.of("noun.tag-key"),
          Text.of("account.tag-key.hint"));
  private static final SortedMap<String, Narrowing> NARROWINGS =
      new TreeMap<>(
          Map.of(
              "resources",
              Narrowing.RESOURCES,
              "actions",
              Narrowing.ACTIONS,
              "none",
              Narrowing.NONE));

  private AccountRightsReader() {}

  static AccountRole role(Binder in) {
    return new AccountRole(
        in.required("role", AccessReader.ROLE).orElse(""),
        in.value("external-id", ValueForms.secret("external-id")),
        in.yaml().word("source-identity", ValueForms.BOOLEANS).orElse(true),
        in.yaml().word("session-policy", NARROWINGS).orElse(Narrowing.RESOURCES));
  }

  static AccountLimits limits(Binder in) {
    return new AccountLimits(
        in.value("targets-per-step", TARGETS).orElse(AccountLimits.DEFAULT.targetsPerStep()),
        in.value("targets-per-run", TARGETS).orElse(AccountLimits.DEFAULT.targetsPerRun()),
        in.yaml()
            .word("protected", ValueForms.BOOLEANS)
            .orElseGet(() -> in.isBlank("protected", "true")),
        in.entries(
            "protected-tags",
            tag -> TAG_KEY.read(tag.key(), in).flatMap(_ -> tagValue(tag.value(), in))),
        in.values("break-glass", PRINCIPAL),
        in.texts("ssm-documents"),
        in.texts("ssm-automations"),
        in.texts("secrets"),
        in.values("buckets", BUCKET),
        in.values("principals", PRINCIPAL));
  }

  private static Optional<String> tagValue(YamlNode value, Binder in) {
    if (value instanceof YamlNode.Scalar scalar) {
      return TAG.read(scalar, in);
    }
    in.refuse(
        value.place(), Text.of("account.tag-has-one-value"), Text.of("account.tag-value.hint"));
    return Optional.empty();
  }

  /** Refuses roles that do not fit their account. */
  static void check(Account account, Binder in) {
    account.read().ifPresent(role -> checkPlace("read", role, account, in));
    account.change().ifPresent(role -> checkPlace("change", role, account, in));
    String reads = account.read().map(AccountRole::name).orElse("");
    if (!reads.isEmpty()
        && account.change().filter(role -> role.name().equalsIgnoreCase(reads)).isPresent()) {
      in.refuse(
          "change",
          Text.of("account.same-role", account.name()),
          Text.of("account.same-role.hint"));
    }
  }

  private static void checkPlace(String key, AccountRole role, Account account, Binder in) {
    String beginning = "arn:%s:iam::%s:role/".formatted(account.partition(), account.id());
    if (!role.arn().isEmpty() && !account.id().isEmpty() && !role.arn().startsWith(beginning)) {
      in.refuse(
          key,
          Text.of("account.role-elsewhere", role.arn(), account.name()),
          Text.of("account.role-elsewhere.hint", beginning));
    }
  }
}

package dev.tasuki.activities.aws.generic;

import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.aws.call.ReferencedSecrets;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The secrets that parameters name. Each must be listed for the account: else a runbook could have
 * any variable or file of the worker stored in AWS.
 *
 * @param listed references by the name of the account
 */
public record ParameterSecrets(Map<String, List<String>> listed, Secrets secrets) {
  public static final ParameterSecrets NONE = new ParameterSecrets(Map.of(), Secrets.of(Map.of()));

  public static ParameterSecrets of(TasukiConfiguration configuration, Secrets secrets) {
    Map<String, List<String>> listed = new TreeMap<>();
    configuration
        .accounts()
        .forEach((name, account) -> listed.put(name, account.limits().secrets()));
    return new ParameterSecrets(listed, secrets);
  }

  String find(String reference, Attempt attempt, AwsCalls aws) {
    check(reference, attempt);
    return new ReferencedSecrets(secrets, aws).find(reference, "", attempt);
  }

  /** For a preview, which sends no secret: what passes as text and as Base64. */
  String placeholder(String reference, Attempt attempt) {
    check(reference, attempt);
    return "AAAA";
  }

  private void check(String reference, Attempt attempt) {
    String account = attempt.call().target().account();
    if (!listed.getOrDefault(account, List.of()).contains(reference)) {
      throw new RunbookException(
          RunbookError.SECRET_UNRESOLVED, Text.of("aws.secret-unlisted", account));
    }
  }
}

package dev.tasuki.activities.probe;

import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.aws.call.ReferencedSecrets;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.configuration.systems.ProbeSettings.AllowedHosts;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;

/**
 * Finds the secret that a step names. It must be listed for the host: else a runbook could have any
 * variable or file of the worker sent there.
 */
public record ProbeSecrets(Secrets secrets, AwsCalls aws) {
  String find(String reference, AllowedHosts allowed, Attempt attempt) {
    if (!allowed.secrets().contains(reference)) {
      throw new RunbookException(
          RunbookError.SECRET_UNRESOLVED,
          Text.of("probe.secret-unlisted", String.join(", ", allowed.hosts())));
    }
    return new ReferencedSecrets(secrets, aws).find(reference, allowed.account(), attempt);
  }
}

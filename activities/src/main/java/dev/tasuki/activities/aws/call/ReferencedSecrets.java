package dev.tasuki.activities.aws.call;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.Map;

/**
 * Resolves {@code secret:PROVIDER/NAME} references. The caller has already checked that the secret
 * may be sent.
 */
public record ReferencedSecrets(Secrets secrets, AwsCalls aws) {
  /**
   * The secret, never empty.
   *
   * @param account whose Secrets Manager is asked; empty for the target's
   */
  public String find(String reference, String account, Attempt attempt) {
    String name = reference.substring(reference.indexOf('/') + 1);
    String secret =
        switch (reference.substring(0, reference.length() - name.length())) {
          case "secret:env/" -> secrets.find(new SecretReference("env:" + name));
          case "secret:file/" -> secrets.find(new SecretReference("file:/" + name));
          case "secret:aws-secretsmanager/" ->
              aws.read(
                      attempt,
                      AwsCall.of("secretsmanager", "GetSecretValue", Map.of("secretId", name))
                          .inAccount(account))
                  .text("secretString");
          default -> "";
        };
    if (secret.isEmpty()) {
      throw new RunbookException(RunbookError.SECRET_UNRESOLVED, Text.of("secret.empty"));
    }
    return secret;
  }
}

package dev.tasuki.protocol.doctor;

import dev.tasuki.configuration.alert.AlertSettings;
import dev.tasuki.configuration.alert.Integration;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.ErrorText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Whether an integration's tokens are where tasuki.yml says, so that its alerts get in. */
public final class AlertsCheckup implements Checkup {
  private final Integration integration;
  private final Secrets secrets;
  private final Locale language;

  public AlertsCheckup(Integration integration, Secrets secrets, Locale language) {
    this.integration = integration;
    this.secrets = secrets;
    this.language = language;
  }

  @Override
  public String part() {
    return "alerts." + integration.name();
  }

  @Override
  public List<Diagnosis> look() {
    AlertSettings settings = integration.settings();
    for (var field : settings.mapping().entrySet()) {
      try {
        Expressions.compile(new Expression(field.getValue()), AlertSettings.MAPPING_VARIABLES);
      } catch (RunbookException e) {
        return List.of(
            Diagnosis.degraded(
                part(),
                ErrorText.of(e, language),
                Text.of("checkup.alerts.mapping.fix", part() + ".mapping." + field.getKey())
                    .in(language)));
      }
    }
    List<SecretReference> needed = new ArrayList<>(integration.tokens());
    settings.hmac().ifPresent(hmac -> needed.addAll(hmac.secrets()));
    for (SecretReference token : needed) {
      try {
        String _ = secrets.find(token);
      } catch (RunbookException e) {
        return List.of(
            Diagnosis.degraded(
                part(),
                ErrorText.of(e, language),
                Text.of("checkup.alerts.token.fix", integration.name()).in(language)));
      }
    }
    return List.of(
        (needed.isEmpty() && settings.topics().isEmpty()) || integration.targets().isEmpty()
            ? Diagnosis.degraded(
                part(),
                Text.of("checkup.alerts.nothing", integration.name()).in(language),
                Text.of("checkup.alerts.nothing.fix", integration.name()).in(language))
            : Diagnosis.good(
                part(),
                Text.of(
                        integration.tokens().isEmpty()
                            ? "checkup.alerts.signed"
                            : "checkup.alerts.good",
                        integration.name(),
                        String.join(", ", integration.targets()),
                        integration.start())
                    .in(language)));
  }
}

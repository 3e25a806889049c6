package dev.tasuki.configuration.systems;

import java.util.Locale;

/** What a system under {@code systems} is. {@code SystemsReader} has the keys of each kind. */
public enum SystemKind {
  ALERTMANAGER,
  PROMETHEUS,
  DATADOG,
  PAGERDUTY,
  JIRA_CLOUD,
  JIRA_DATA_CENTER,
  GITHUB,
  GITLAB,
  GITEA,
  HELM,
  CODEPIPELINE,
  SMTP,
  SES,
  CONNECT,
  TWILIO,
  TEAMS,
  GOOGLE_CHAT,
  HTTP,
  BACKSTAGE,
  SERVICE_FILES;

  /** As {@code tasuki.yml} has it. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}

package dev.tasuki.cli.install;

import dev.tasuki.cli.KubeContexts;
import dev.tasuki.cli.Terminal;
import dev.tasuki.cli.settings.EditedYaml;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The text of a new tasuki.yml, without its keys and tokens. */
record FirstSettings(Terminal terminal, String member) {
  /** Of an installation without a cluster, beside its tasuki.yml. */
  static final String RUNBOOKS = "runbooks";

  /** Watches the cluster, and may change nothing. */
  String watching(KubeContexts.KubeContext context, String name, FirstSecrets secrets)
      throws IOException {
    List<String> files = context.files().stream().map(Path::toString).toList();
    return around(
        """
        clusters:
          %s:
            # %s
            kubeconfig: %s
            context: %s
            environment: production
            owner: "@team"
        alerts:
          main:
            source: alertmanager
            # %s
            poll: { cluster: %1$s }
            targets: [%1$s]
            tokens: [%s]
        """
            .formatted(
                EditedYaml.flow(name),
                text("cli.init.comment.cluster"),
                EditedYaml.flow(files.size() == 1 ? files.getFirst() : files),
                EditedYaml.flow(context.name()),
                text("cli.init.comment.poll"),
                EditedYaml.flow(
                    SecretReference.writtenIn(
                        secrets.settingsFile(), secrets.token("alerts.main")))),
        """
        policy:
          # %s
          alert-is-requester: true
          gates: [{ approvers: ["@owner"] }]
          may:
            - { verbs: [command, reload], who: ["@team"] }
        """
            .formatted(text("cli.init.comment.requester")));
  }

  /** Runs only the team's own runbooks, which reach no host until a runner lists them. */
  String withoutCluster() {
    return around(
        """
        # %s
        runbooks: [%s]
        # %s
        shipped: []
        """
            .formatted(
                text("cli.init.comment.runbooks"), RUNBOOKS, text("cli.init.comment.shipped")),
        """
        policy:
          # %s
          gates: [{ approvers: ["@team"] }]
          may:
            - { verbs: [execute, command, reload], who: ["@team"] }
        """
            .formatted(text("cli.init.comment.second")));
  }

  private String around(String subjects, String policy) {
    return """
    # %s
    language: %s
    zone: %s
    # %s
    temporal: { address: "127.0.0.1:7233", namespace: default, database: data/temporal.db }
    console: { enabled: true }
    %s
    people:
      members:
        %s: {}
      groups:
        "@team": [%6$s]
    %s
    evidence: { folder: data/evidence }
    journal:
      folder: data/journal
    """
        .formatted(
            text("cli.init.comment.head"),
            terminal.language().getLanguage(),
            EditedYaml.flow(terminal.zone().getId()),
            text("cli.init.comment.temporal"),
            subjects.stripTrailing(),
            EditedYaml.flow(member),
            policy.stripTrailing());
  }

  private String text(String key) {
    return Text.of(key).in(terminal.language());
  }
}

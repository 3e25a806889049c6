package dev.tasuki.sandbox;

import dev.tasuki.runs.signature.HistoryKey;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.sandbox.alert.SourcePost;
import dev.tasuki.sandbox.systems.FakeSystems;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The folder that everything of one sandbox is in; made anew each time, and nobody else's until it
 * is closed.
 */
final class StateFolder implements AutoCloseable {
  static final String CLUSTER = "prod-a";
  static final String NEIGHBOUR = "prod-b";
  static final String ACCOUNT = "prod";
  static final String REGION = "ap-northeast-1";
  static final String INTEGRATION = "main";

  static final String MADE = "# Made by the sandbox";

  private static final FileAttribute<Set<PosixFilePermission>> OWNER_ONLY =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

  private final ClaimedFolder claim;
  private final Path folder;

  private StateFolder(ClaimedFolder claim) {
    this.claim = claim;
    this.folder = claim.path();
  }

  /** The folder, or one beside it while a running sandbox has it; {@link ClaimedFolder}. */
  static StateFolder make(Path folder) {
    StateFolder made = new StateFolder(ClaimedFolder.claim(folder));
    try {
      Files.createDirectories(made.file("logs"));
      Files.createDirectories(made.file("services"));
      Files.createDirectories(made.file("secrets"));
      Files.createDirectories(made.file("evidence"));
      Files.createDirectories(made.file("journal"));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot make the folder " + made.folder, e);
    }
    return made;
  }

  Path path() {
    return folder;
  }

  /** Leaves everything as it is, to whoever is next. */
  @Override
  public void close() {
    claim.close();
  }

  Path file(String name) {
    return folder.resolve(name);
  }

  Path log(String part) {
    return folder.resolve("logs").resolve(part + ".log");
  }

  Path configuration() {
    return file("tasuki.yml");
  }

  /** The values used to generate the configuration. */
  record Facts(
      SandboxPorts ports,
      String namespace,
      String kubeconfig,
      String awsEndpoint,
      List<DemoPerson> people,
      String alertToken,
      SlackSettings slack,
      FakeSystems systems,
      boolean neighbour,
      Locale language) {}

  /** Writes configuration, kubeconfig, secrets and credentials. */
  void write(Facts facts) {
    secret("kubeconfig", facts.kubeconfig());
    secret("alert-token", facts.alertToken());
    secret("aws-key-id", "AKIASANDBOX000000000");
    secret("aws-secret-key", DemoPerson.secret());
    secret("slack-bot-token", facts.slack().botToken());
    secret("slack-signing-secret", facts.slack().signingSecret());
    SigningKeys keys = SigningKeys.make("sandbox");
    secret("signing-key", keys.privateText());
    secret("history-1", HistoryKey.newText());
    facts.people().forEach(person -> secret(person.name() + "-token", person.token()));
    secret("systems-token", facts.systems().token());
    String systems = facts.systems().configuration(reference("systems-token"));
    text(file("services/shop.yaml"), SandboxContacts.SERVICE, false);
    text(
        configuration(),
        yaml(facts, keys)
            + (facts.neighbour() ? "shipped: [node-replace]\n" : "")
            + (facts.ports().temporalUi() > 0 ? "console: { enabled: true }\n" : "")
            + journal()
            + SandboxContacts.probes(facts.ports())
            + systems
            + SandboxContacts.SYSTEMS,
        false);
  }

  private String journal() {
    SigningKeys keys = SigningKeys.make("journal");
    secret("journal-key", keys.privateText());
    return "journal: { folder: %s, spool: %s, signing: { id: journal, key: %s }, verifying: [{ id: journal, public: \"%s\" }] }\n"
        .formatted(
            Json.write(file("journal").toString()),
            Json.write(file("journal-spool").toString()),
            reference("journal-key"),
            keys.publicText());
  }

  /** Writes a kubeconfig that only its owner reads, and says where it is. */
  Path kubeconfigForPeople(String kubeconfig) {
    Path file = file("kubeconfig");
    text(file, kubeconfig, true);
    return file;
  }

  Path secretFile(String name) {
    return folder.resolve("secrets").resolve(name);
  }

  private void secret(String name, String value) {
    text(secretFile(name), value, true);
  }

  private static void text(Path file, String text, boolean ownerOnly) {
    try {
      if (ownerOnly && !Files.exists(file)) {
        Files.createFile(file, OWNER_ONLY);
      }
      Files.writeString(
          file, text, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file, e);
    }
  }

  private String yaml(Facts facts, SigningKeys keys) {
    SandboxPorts ports = facts.ports();
    return """
    %s; made anew each time it starts.
    language: %s
    zone: "%s"
    temporal: { address: "127.0.0.1:%d", namespace: %s }
    links:
      temporal-ui: "http://127.0.0.1:%d"
      starter: "http://127.0.0.1:%d"
    runbooks: []
    clusters:
    %s
    accounts:
      %s:
        environment: production
        id: "123456789012"
        owner: "%s"
        regions: [%s]
        endpoint: "%s"
        access-key-id: %s
        secret-access-key: %s
    people:
      members:
    %s
      groups:
        "%s": [%s, %s]
    policy:
      gates:
        - { approvers: ["%s"], number: 1, expires: 1h, valid-for: 1h }
      may:
        - { verbs: [execute], who: ["%s", "alert:%s"] }
        - { verbs: [execute], who: %s }
    slack:
      api: "%s"
      channel: %s
      team: %s
      bot-token: %s
      signing-secrets: [%s]
    keys:
      signing: { id: %s, key: %s }
      verifying: [ { id: %s, public: "%s" } ]
      history: { current: history-1, known: [{ id: history-1, key: %s }], required-from: "1970-01-01T00:00:00Z" }
    alerts:
      %s: { source: alertmanager, tokens: [%s], targets: [%s], start: execute }
    %s
    evidence: { folder: %s }
    worker: { management-port: %d }
    starter: { port: %d, management-port: %d }
    """
        .formatted(
            MADE,
            facts.language().getLanguage(),
            ZoneId.systemDefault(),
            ports.temporal(),
            facts.namespace(),
            ports.temporalUi() > 0 ? ports.temporalUi() : ports.temporalHttp(),
            ports.starter(),
            cluster(CLUSTER) + (facts.neighbour() ? "\n" + cluster(NEIGHBOUR) : ""),
            ACCOUNT,
            DemoPerson.ON_CALL,
            REGION,
            facts.awsEndpoint(),
            reference("aws-key-id"),
            reference("aws-secret-key"),
            members(facts.people()),
            DemoPerson.ON_CALL,
            DemoPerson.HANAKO,
            DemoPerson.TARO,
            DemoPerson.ON_CALL,
            DemoPerson.ON_CALL,
            INTEGRATION,
            Json.write(SourcePost.INTEGRATIONS.stream().map(name -> "alert:" + name).toList()),
            facts.slack().api(),
            facts.slack().channel(),
            facts.slack().team(),
            reference("slack-bot-token"),
            reference("slack-signing-secret"),
            keys.id(),
            reference("signing-key"),
            keys.id(),
            keys.publicText(),
            reference("history-1"),
            INTEGRATION,
            reference("alert-token"),
            CLUSTER,
            SourcePost.INTEGRATIONS.stream()
                .map(this::integration)
                .collect(Collectors.joining("\n")),
            Json.write(file("evidence").toString()),
            ports.workerManagement(),
            ports.starter(),
            ports.starterManagement());
  }

  private String cluster(String name) {
    return "  %s: { environment: production, account: %s, region: %s, owner: \"%s\", kubeconfig: %s, context: %s, change: { context: %s-changes } }"
        .formatted(
            name,
            ACCOUNT,
            REGION,
            DemoPerson.ON_CALL,
            Json.write(secretFile("kubeconfig").toString()),
            CLUSTER,
            CLUSTER);
  }

  private String integration(String source) {
    return "  %s: { source: %s, tokens: [%s], targets: [%s, %s], start: execute }"
        .formatted(source, source, reference("alert-token"), CLUSTER, ACCOUNT);
  }

  private String reference(String secret) {
    return Json.write("file:" + secretFile(secret));
  }

  private static String members(List<DemoPerson> people) {
    LocalDate expires = LocalDate.now(Clock.systemUTC()).plusDays(30);
    return String.join(
        "\n",
        people.stream()
            .map(person ->
                "    %s: { slack-user: %s, tokens: [{ hash: \"%s\", expires: %s }], mail: %1$s@example.com, phone: \"+12025550199\" }"
                    .formatted(
                        person.name(),
                        person.slackUser(),
                        Json.digestOfText(person.token()),
                        expires))
            .toList());
  }
}

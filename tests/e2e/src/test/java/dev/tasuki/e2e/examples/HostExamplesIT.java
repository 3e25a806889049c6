package dev.tasuki.e2e.examples;

import static dev.tasuki.runs.view.RunState.DONE;
import static dev.tasuki.runs.view.RunState.FAILED;
import static dev.tasuki.runs.view.RunState.NO_ACTION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.tasuki.e2e.Recovery;
import dev.tasuki.harness.aws.FakeSsmAgent;
import dev.tasuki.harness.ssh.SshHost;
import dev.tasuki.harness.ssh.SshHosts;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.sandbox.git.FakeGitServer;
import dev.tasuki.sandbox.git.HostedProject;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples that need no cluster, on hosts with real OpenSSH, sudo, OpenSSL and PostgreSQL. */
@OnlyInLongSuite
@Tag(LongSuite.SCRIPT_EXAMPLES)
final class HostExamplesIT {
  /** The hosts have no systemd. This service fails with more workers than its host's limit. */
  private static final String SYSTEMCTL =
      """
      #!/bin/sh
      case "$*" in
      'restart app') . /etc/app/env && echo "$WORKERS" >>/var/log/starts ;;
      'is-active app') [ "$(tail -n 1 /var/log/starts)" -le "$(cat /etc/app/limit)" ] || exit 3 ;;
      *) exit 1 ;;
      esac
      """;

  private static final FakeSearchIndex INDEX = new FakeSearchIndex();

  @TempDir private static Path folder;
  @AutoClose private static SshHosts hosts;
  @AutoClose private static Sandbox sandbox;
  @AutoClose private static FakeGitServer git;
  @AutoClose private static LoopbackHttp search;
  private static List<SshHost> apps;
  private static SshHost app;
  private static SshHost database;
  private static ExampleRuns runs;

  @BeforeAll
  static void start() throws IOException {
    assumeTrue(SshHosts.isPossible(), "test hosts need root");
    hosts = new SshHosts(folder.resolve("hosts"));
    apps = Stream.of("app-1", "app-2", "app-3").map(hosts::start).toList();
    app = apps.getFirst();
    database = hosts.start("db-1");
    git = new FakeGitServer(FakeGitServer.Product.GITHUB);
    search = LoopbackHttp.start(0, INDEX);
    sandbox = Sandbox.prepare(SandboxOptions.quiet(ExampleRuns.HOME, folder.resolve("sandbox")));
    runs = new ExampleRuns(sandbox);
    runs.configure(HostExamplesIT::withAddresses, "app-hosts", "db-host", "batch-instances");
    runs.secret("github", git.token());
    runs.secret("deploy", Files.readString(hosts.key("deploy")));
    runs.secret("look", Files.readString(hosts.key("look")));
    sandbox.startApplications();
  }

  private static String withAddresses(String yaml) {
    String local = yaml;
    for (SshHost host : Stream.concat(apps.stream(), Stream.of(database)).toList()) {
      local = local.replace(host.name() + ".example.com", '"' + host.address() + '"');
    }
    return local
        .replace("/etc/tasuki/known_hosts", hosts.knownHosts().toString())
        .replace("https://git.example.com", git.site())
        .replace("https://logs.example.com", search.url());
  }

  @Test
  void onlyOldLogsAreDeletedFromAFullDisk() {
    on(
        app,
        """
        mkdir /var/log/app
        mount -t tmpfs -o size=1m,uid=$(id -u app) logs /var/log/app
        cd /var/log/app
        head -c 950k /dev/zero >web.log.9
        touch -d '9 days ago' web.log.9 web.log
        touch web.log.1
        """);

    runs.expect(DONE, "logs-prune", "prod", Map.of("host", app.address()));

    assertThat(on(app, "ls /var/log/app").lines()).containsExactly("web.log", "web.log.1");
    runs.expect(NO_ACTION, "logs-prune", "prod", Map.of("host", app.address()));
  }

  @Test
  void eachHostRestartsOnceAndAFailedFirstWaveIsUndone() {
    apps.forEach(HostExamplesIT::installService);

    runs.expect(DONE, "workers-resize", "prod", Map.of("workers", 8));
    runs.expect(FAILED, "workers-resize", "prod", Map.of("workers", 64));

    assertThat(apps)
        .map(host -> host.read("/var/log/starts"))
        .containsExactlyInAnyOrder("8\n64\n8\n", "8\n", "8\n");
    assertThat(apps).map(host -> host.read("/etc/app/env")).containsOnly("WORKERS=8\n");
  }

  @Test
  void aCertificateIsIssuedOnceAlthoughItsHostReboots() {
    SshHost host = apps.getLast();
    installService(host);
    on(
        host,
        """
        cd /etc/app
        new='openssl req -config /dev/null -x509 -noenc -newkey ed25519'
        $new -subj /CN=ca -addext basicConstraints=CA:TRUE -days 365 -keyout ca.key -out ca.crt
        $new -subj /CN=app -addext subjectAltName=DNS:app -days 2 -CA ca.crt -CAkey ca.key -keyout tls.key -out tls.crt
        """);
    // The script hangs after its last command, so only its probe can know the outcome.
    host.write(
        "/usr/local/bin/mv",
        """
        #!/bin/sh
        /usr/bin/mv "$@" || exit
        [ "$1" != tls.crt.new ] || { echo issued >>/srv/issued; exec tail -f /dev/null; }
        """);
    String run = runs.start("certificate-reissue", "prod", Map.of("host", host.address()));
    runs.approveUntil(run, _ -> !host.read("/srv/issued").isEmpty());

    host.boot();

    runs.finish(DONE, run);
    assertThat(host.read("/srv/issued") + host.read("/var/log/starts")).isEqualTo("issued\n2\n");
    assertThat(on(host, "openssl x509 -in /etc/app/tls.crt -noout -text -checkend 7000000"))
        .contains("DNS:app");
  }

  @Test
  void theNewUserCanOnlyReadAndTasukiStoresNoPasswordInPlainText() throws IOException {
    assumeTrue(
        Files.exists(Path.of("/usr/lib/postgresql")),
        "the hosts take PostgreSQL from this machine");
    database.write("/srv/password", ExampleRuns.ADMIN_PASSWORD);
    on(
        database,
        """
        for bin in /usr/lib/postgresql/*/bin; do ln -sf "$bin"/* /usr/local/bin; done
        sudo -u app initdb -D /srv/db -U postgres -A scram-sha-256 --pwfile /srv/password --no-sync
        sudo -u app pg_ctl -D /srv/db -l /srv/db.log -o '-k /tmp' start
        PGPASSWORD=$(cat /srv/password) psql -h localhost -U postgres -c 'create table orders as select 42'
        """);

    runs.expect(DONE, "db-reader-create", "prod", Map.of("user", "reports", "host", app.address()));

    String password = app.read("/home/app/.pgpass").strip().replace("*:5432:*:reports:", "");
    String psql = "PGPASSWORD=" + password + " psql -h localhost -U reports -d postgres -Atc ";
    assertThat(on(database, psql + "'table orders'")).isEqualToIgnoringNewLines("42");
    assertThat(on(database, "! " + psql + "'delete from orders' 2>&1"))
        .contains("permission denied");
    ProgramOutput found =
        ProgramOutput.of(
            List.of(
                "grep",
                "-rlsF",
                "-e",
                password,
                "-e",
                ExampleRuns.ADMIN_PASSWORD,
                sandbox.folder().toString()));
    assertThat(found.ofSuccess().lines()).containsExactly(sandbox.folder() + "/db-admin");
  }

  @Test
  void runCommandMovesTheFilesOfATaggedInstance() {
    on(
        app,
        "cd /srv; sudo -u app sh -c 'mkdir -p spool/failed spool/incoming; echo 1 >spool/failed/a'");
    String instance =
        sandbox
            .aws()
            .call(
                "ec2:RunInstances",
                """
                {"ImageId": "ami-12c6146b", "MinCount": 1, "MaxCount": 1,
                 "TagSpecifications": [{"ResourceType": "instance", "Tags": [{"Key": "Role", "Value": "batch"}]}]}
                """)
            .requiredAt("/Instances/0/InstanceId")
            .asText();

    try (var _ =
        new FakeSsmAgent(sandbox.aws(), Map.of(instance, HostExamplesIT::asAgent)).inBackground()) {
      runs.expect(DONE, "spool-retry", "prod", Map.of());
    }

    assertThat(on(app, "find /srv/spool -type f").lines()).containsExactly("/srv/spool/incoming/a");
  }

  private static FakeSsmAgent.Printed asAgent(String command) {
    app.write("/root/command", command);
    int status = app.run("sh /root/command >/root/stdout 2>/root/stderr").code();
    return new FakeSsmAgent.Printed(status, app.read("/root/stdout"), app.read("/root/stderr"));
  }

  @Test
  void signedRequestsEraseOnlyOnePodsLogs() {
    INDEX.pods.addAll(List.of("web-a", "web-b", "web-a"));

    runs.expect(
        DONE, "search-logs-erase", "prod", Map.of("index", FakeSearchIndex.NAME, "pod", "web-a"));

    assertThat(INDEX.pods).containsExactly("web-b");
  }

  @Test
  void approversSeeTheEditsOfBothFilesAndTheyAreMerged() {
    String values = "worker:\n  queues:\n    - default # Everything else.\n";
    String routes = "{\n  \"rules\": [\n    [\"*\", null]\n  ]\n}\n";
    HostedProject project = git.project("acme/deploy");
    project.commit(
        "main",
        "hanako",
        "Deploy",
        Map.of("apps/store/values.yaml", values, "apps/store/routes.json", routes));

    String run = runs.start("job-reroute", "prod-a", Map.of("job", "thumbnails", "queue", "slow"));

    assertThat(Recovery.watching(sandbox).awaitApprovalRequest(run).open().approvals())
        .asString()
        .contains("→ - slow", "→ [\"thumbnails\", \"slow\"],");
    assertThat(project.commits().branches()).containsExactly("main");
    runs.finish(DONE, run);
    assertThat(project.commits().files(project.commits().tip("main").orElseThrow()))
        .containsEntry("apps/store/values.yaml", values + "    - slow\n")
        .containsEntry(
            "apps/store/routes.json",
            routes.replace("[\n", "[\n    [\"thumbnails\", \"slow\"],\n"));
  }

  private static void installService(SshHost host) {
    host.write("/usr/local/bin/systemctl", SYSTEMCTL);
    host.write("/etc/app/env", "WORKERS=2\n");
    host.write("/etc/app/limit", "16");
    host.write("/var/log/starts", "");
  }

  private static String on(SshHost host, String script) {
    return host.run("set -eu\n" + script).ofSuccess();
  }
}

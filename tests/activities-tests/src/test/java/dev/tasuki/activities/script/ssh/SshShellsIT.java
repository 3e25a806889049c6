package dev.tasuki.activities.script.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.tasuki.activities.outbound.AddressGuard;
import dev.tasuki.activities.script.host.TaggedInstances;
import dev.tasuki.activities.script.shell.RemoteShell;
import dev.tasuki.activities.script.shell.ShellResult;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.configuration.runner.RunnerIdentity;
import dev.tasuki.configuration.runner.SshRunner;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.harness.ssh.HostLink;
import dev.tasuki.harness.ssh.SshHost;
import dev.tasuki.harness.ssh.SshHosts;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Against Debian's OpenSSH server, with keys and certificates from its {@code ssh-keygen}. */
final class SshShellsIT {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /** Every name leads to the test's own ports. */
  private static final AddressGuard.Resolver NAMES = _ -> List.of(InetAddress.getLoopbackAddress());

  private static final AddressGuard GUARD = new AddressGuard(true, NAMES);
  private static final Secrets SECRETS =
      Secrets.of(Map.of("RIGHT", "the phrase", "WRONG", "another"));
  private static final SshShells SHELLS = new SshShells(GUARD, SECRETS::find);

  @TempDir private static Path folder;
  private static SshHosts hosts;
  private static SshHost web;
  private static SshHost bastion;

  private HostLink link;
  private SshShells shells = SHELLS;
  private Path knownHosts;
  private SshEndpoint host;
  private Optional<SshRunner.Jump> jump = Optional.empty();
  private SshRunner.Login login = login("deploy", "deploy", "", "");
  private Optional<String> sudo = Optional.empty();

  @BeforeEach
  void openLink() {
    link = hosts.newLink(web);
    knownHosts = hosts.knownHosts();
    host = endpoint("web", link.port());
  }

  @BeforeAll
  static void start() throws IOException {
    assumeTrue(SshHosts.isPossible(), "test hosts need root on Debian");
    hosts = new SshHosts(folder);
    hosts.newKey(hosts.key("authority"), "-t", "ed25519");
    hosts.newKey(hosts.key("ed25519"), "-t", "ed25519");
    hosts.newKey(hosts.key("ecdsa"), "-t", "ecdsa");
    hosts.newKey(hosts.key("rsa"), "-t", "rsa", "-b", "2048");
    bastion = hosts.start("bastion");
    web =
        hosts.start(
            "web",
            "TrustedUserCAKeys /etc/ssh/authority",
            "HostCertificate /etc/ssh/ssh_host_ed25519_key-cert.pub",
            "MaxSessions 2");
    bastion.routeTo(web);
    web.write("/etc/ssh/authority", publicKey("authority"));
    web.write(
        "/etc/ssh/authorized/app", publicKey("ed25519") + publicKey("ecdsa") + publicKey("rsa"));
    // The server reads its keys and certificates again for each connection.
    for (String type : List.of("ecdsa", "rsa")) {
      Files.copy(hosts.key(type), web.file("/etc/ssh/ssh_host_" + type + "_key"));
    }
  }

  @BeforeEach
  void certifyTheHost() {
    sign(web.hostKey(), "-h -n web,i-0123abcd");
  }

  @AfterAll
  static void stop() {
    SHELLS.close();
    if (hosts != null) {
      hosts.close();
    }
  }

  @Test
  void programsShareOneConnectionAndReturnBoundedOutputAndTheirStatus() {
    assertThat(run("echo 日本語; echo oops >&2; exit 3"))
        .isEqualTo(new ShellResult(3, "日本語\n", "oops\n"));
    assertThat(run("yes | head -c 3000000").stdout().length()).isEqualTo(RemoteShell.MOST_BYTES);
    assertThat(run("wc -c <<END\n" + "x".repeat(2_500_000) + "\nEND").stdout())
        .isEqualTo("2500001\n");
    assertThat(run("kill -9 $$").exitStatus()).isIn(-1, 137);
    assertThat(link.connections()).isOne();
  }

  @ParameterizedTest
  @CsvSource({"ed25519, RFC4716", "ecdsa, RFC4716", "ecdsa, PKCS8", "rsa, RFC4716", "rsa, PEM"})
  void anEncryptedKeyNeedsItsPassphrase(String type, String format) throws IOException {
    String key = type + format;
    Files.copy(hosts.key(type), hosts.key(key));
    hosts.keygen(
        "-p", "-a", "1", "-m", format, "-N", "the phrase", "-f", hosts.key(key).toString());

    login = login("app", key, "", "");
    assertUnsent(RunbookError.CONFIGURATION_INVALID, "is encrypted");
    login = login("app", key, "WRONG", "");
    assertUnsent(RunbookError.CONFIGURATION_INVALID, "does not decrypt");
    login = login("app", key, "RIGHT", "");
    assertRunsAs("app@web");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ed25519", "ecdsa", "rsa"})
  void aUserCertificateAdmitsAKeyThatTheHostDoesNotList(String key) {
    login = login("look", key, "", "");
    assertUnsent(RunbookError.TARGET_DENIED, "refused the login of \"look\"");

    login = login("look", key, "", key);
    sign(hosts.key(key), "-n look -V 20200101:20200202");
    assertUnsent(RunbookError.CONFIGURATION_INVALID, "expired at 2020-02-0");
    sign(hosts.key(key), "-n look -V -1h:+1h");
    assertRunsAs("look@web");

    login = login("look", "look", "", key);
    assertUnsent(RunbookError.CONFIGURATION_INVALID, "not a user certificate for the key");
  }

  @Test
  void aKeyIsDecodedOnceAndItsReplacementAppliesAtOnce() throws IOException {
    Files.copy(hosts.key("deploy"), hosts.key("rotated"));
    login = login("deploy", "rotated", "", "");
    DecodedKeys keys = new DecodedKeys();
    assertThat(keys.of(LoginKey.read(login, SECRETS::find)))
        .isSameAs(keys.of(LoginKey.read(login, SECRETS::find)));
    assertRunsAs("deploy@web");

    hosts.newKey(hosts.key("rotated"), "-t", "ed25519");

    assertUnsent(RunbookError.TARGET_DENIED, "refused the login");
  }

  @Test
  void knownHostsAreSearchedOnceUntilAnEditEvenIfItKeepsTheirSizeAndTime() throws IOException {
    know("web <own>");
    KnownHosts known = new KnownHosts();
    assertThat(known.find(knownHosts, host)).isSameAs(known.find(knownHosts, host));
    assertRunsAs("deploy@web");
    FileTime written = Files.getLastModifiedTime(knownHosts);

    know("web <stranger>");
    Files.setLastModifiedTime(knownHosts, written);

    assertUnsent(RunbookError.TARGET_DENIED, "has changed");
  }

  @Test
  void aPublicKeyInPlaceOfThePrivateOneIsExplained() throws IOException {
    Files.setPosixFilePermissions(
        hosts.key("look.pub"), PosixFilePermissions.fromString("rw-------"));
    login = login("look", "look.pub", "", "");
    assertUnsent(RunbookError.CONFIGURATION_INVALID, "no usable private key");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "# a comment\n\n[web]:<port> <own>",
        "other,WEB <ecdsa>",
        "[w?b]:* <rsa>",
        "web <stranger>web <own>@revoked * <stranger>",
        "web <ecdsa>web <rsa>@revoked web <ecdsa>",
        "@cert-authority * <authority>",
        "@cert-authority w*,!db <authority>web <stranger>",
        "@cert-authority * <stranger>web <own>",
        "@cert-authority * <stranger>web <rsa>"
      })
  void aHostIsRecognisedByAnyOfItsKeysOrByItsCertificate(String lines) throws IOException {
    know(lines);
    assertRunsAs("deploy@web");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          web <stranger>                                      | has changed
          [web]:<port> <stranger>web <own>                    | has changed
          web <authority>                                     | has changed
          [web]:1 <own>web2 <own>                             | has no host key
          @cert-authority *,!web <authority>                  | has no host key
          @cert-authority * <own>                             | no authority
          @cert-authority * <authority>@revoked * <own>       | revokes
          @cert-authority * <authority>@revoked * <authority> | revokes
          web <own>@revoked * <own>                           | revokes
          """)
  void anyOtherHostIsRefusedBeforeTheLogin(String lines, String message) throws IOException {
    know(lines);
    int logged = web.log().length();
    assertUnsent(RunbookError.TARGET_DENIED, message);
    assertThat(web.log().substring(logged)).doesNotContain("publickey");
  }

  @Test
  void hashedNamesWorkAndAnEditOfTheFileAppliesToOpenConnections() throws IOException {
    know("[web]:<port> <own>");
    hosts.keygen("-H", "-f", knownHosts.toString());
    assertThat(knownHosts).content().startsWith("|1|");
    assertRunsAs("deploy@web");

    know("web <stranger>");
    assertUnsent(
        RunbookError.TARGET_DENIED, hosts.keygen("-lf", web.hostKey() + ".pub").split(" ", -1)[1]);
    know("web <own>@revoked <own>");
    assertUnsent(RunbookError.CONFIGURATION_INVALID, "line 2");
  }

  @ParameterizedTest
  @CsvSource({
    "-n db, none of its principals",
    "-z 1, none of its principals",
    "-n web -V -2h:-1h, expired",
    "-n web -V +1h:+2h, not valid before",
    "-n web -O critical:unknown, critical options"
  })
  void aFaultyHostCertificateIsRefused(String options, String message) throws IOException {
    sign(web.hostKey(), "-h " + options);
    know("@cert-authority * <authority>");
    assertUnsent(RunbookError.TARGET_DENIED, message);
  }

  @Test
  void anInstanceIsKnownByItsIdBeforeItsAddress() throws IOException {
    host = SshEndpoint.of(new TaggedInstances.Instance("i-0123abcd", "127.0.0.1", ""), link.port());
    know("@cert-authority 127.* <authority>");
    assertRunsAs("deploy@web");
    know("127.0.0.1 <own>i-0123abcd <stranger>");
    assertUnsent(RunbookError.TARGET_DENIED, "has changed");
  }

  @Test
  void bothHostsAreVerifiedOnTheWayThroughAJumpHost() throws IOException {
    jumpThroughTheBastion();
    String bastionLine = "bastion " + SshHosts.publicKey(bastion.hostKey());
    know(bastionLine + "@cert-authority * <authority>");
    assertRunsAs("deploy@web");
    bastion.link().cut();
    assertRunsAs("deploy@web");
    assertThat(bastion.log()).contains("Accepted publickey for look");

    know(bastionLine + "web <stranger>");
    assertUnsent(RunbookError.TARGET_DENIED, "key of web has changed");
    know("bastion,web <own>");
    assertUnsent(RunbookError.TARGET_DENIED, "key of bastion has changed");
    know(bastionLine + "db <own>");
    host = endpoint("db", 22);
    assertUnsent(
        RunbookError.TARGET_UNSENT, "db through the jump host bastion: the SSH connection ended");
  }

  @Test
  void moreProgramsRunAtOnceThanTheServersAdmitSessionsOrLogins() {
    jumpThroughTheBastion();
    String meeting = "touch /srv/met-$$; until set -- /srv/met-*; [ $# = 16 ]; do sleep 0.5; done";
    List<CompletableFuture<ShellResult>> all =
        Stream.generate(() -> Await.beside(() -> run(meeting))).limit(16).toList();
    assertThat(all).allMatch(one -> Await.result(one).exitStatus() == 0);
  }

  @Test
  void sudoSwitchesTheUserAndNeverWaitsForAPassword() {
    sudo = Optional.of("app");
    assertThat(run("id -un; echo $HOME").stdout()).isEqualTo("app\n/home/app\n");
    login = login("look", "look", "", "");
    assertUnsent(RunbookError.TARGET_DENIED, "a password is required");
  }

  @Test
  void aBannerIsSkippedAndAForcedCommandIsQuoted() {
    login = login("root", "look", "", "");
    web.write(
        "/etc/ssh/authorized/root",
        "command=\"echo Please login as ec2-user\" " + publicKey("look"));
    assertUnsent(RunbookError.TARGET_DENIED, "Please login as ec2-user");
    web.write(
        "/etc/ssh/authorized/root",
        "restrict,command=\"printf Welcome; exec sh\" " + publicKey("look"));
    assertRunsAs("root@web");
  }

  @Test
  void theWorkersOwnAccountIsRefusedHoweverItIsReached() {
    assertThat(MachineAccount.ofThisProcess())
        .isEqualTo(
            new MachineAccount(
                ProgramOutput.of(List.of("sh", "-c", MachineAccount.COMMAND)).ofSuccess()));
    MachineAccount worker =
        new MachineAccount(
            web.run("sudo -u app sh -c '" + MachineAccount.COMMAND + "'").ofSuccess());
    try (SshShells onWeb = new SshShells(GUARD, SECRETS::find, () -> worker)) {
      shells = onWeb;
      jumpThroughTheBastion();
      assertRunsAs("deploy@web");
      sudo = Optional.of("app");
      assertUnsent(RunbookError.TARGET_DENIED, "the worker's own account");
      jump = Optional.empty();
      host = endpoint("bastion", bastion.link().port());
      assertRunsAs("app@bastion");
    }
  }

  @Test
  void aLoopbackAddressNeedsThePermissionOfTheOperator() {
    try (SshShells strict = new SshShells(new AddressGuard(false, NAMES), SECRETS::find)) {
      shells = strict;
      assertUnsent(RunbookError.ADDRESS_REFUSED, "allow-loopback");
      assertThat(link.connections()).isZero();
    }
  }

  @Test
  void aClosedPortIsATransientError() {
    host = endpoint("web", Ports.free());
    assertUnsent(RunbookError.TARGET_UNSENT, "no connection could be made");
  }

  @Test
  void nothingIsSentIfTheFenceThrows() {
    RunbookException fenced = new RunbookException(RunbookError.FENCED, "too late");
    assertThatThrownBy(() ->
            run(
                "echo ran >/srv/fenced",
                PATIENCE,
                () -> {
                  throw fenced;
                }))
        .isSameAs(fenced);
    assertThat(run("test -e /srv/fenced").exitStatus()).isOne();
  }

  @Test
  void aCutOrSilentConnectionLeavesTheOutcomeUnknownAndIsNotUsedAgain() {
    for (Runnable fault : List.<Runnable>of(link::cut, () -> link.holdAfter(0))) {
      assertThatThrownBy(() -> run("true", Duration.ofMillis(200), fault))
          .isInstanceOfSatisfying(
              RunbookException.class,
              e -> assertThat(e.error()).isEqualTo(RunbookError.OUTCOME_UNKNOWN));
      link.release();
      assertRunsAs("deploy@web");
    }
    assertThat(link.connections()).isEqualTo(3);
  }

  @Test
  void aCutAtAnyTurnIsNeverReportedAsUnsentIfTheProgramRan() {
    for (int turn = 1; ; turn++) {
      HostLink own = hosts.newLink(web);
      host = endpoint("web", own.port());
      own.holdAfter(turn);
      AtomicBoolean sent = new AtomicBoolean();
      CompletableFuture<ShellResult> result =
          Await.beside(() -> run("echo whole", PATIENCE, () -> sent.set(true)));
      assertThat(Await.until(PATIENCE, () -> own.isHolding() || result.isDone())).isTrue();
      own.cut();
      try {
        assertThat(Await.result(result)).isEqualTo(new ShellResult(0, "whole\n", ""));
        assertThat(turn).isGreaterThan(10);
        return;
      } catch (RunbookException e) {
        assertThat(e.error())
            .as("turn %d: %s", turn, e)
            .isEqualTo(sent.get() ? RunbookError.OUTCOME_UNKNOWN : RunbookError.TARGET_UNSENT);
        assertThat(e)
            .as("turn %d", turn)
            .hasMessageNotContaining(Text.of("failure.timeout").english());
      }
    }
  }

  private void jumpThroughTheBastion() {
    host = endpoint("web", 22);
    jump =
        Optional.of(
            new SshRunner.Jump(
                new SshRunner.Host("bastion", "bastion", bastion.link().port()),
                Optional.of(login("look", "look", "", ""))));
  }

  private void know(String lines) throws IOException {
    String text =
        lines
            .replace("<port>", Integer.toString(link.port()))
            .replace("<own>", SshHosts.publicKey(web.hostKey()))
            .replace("<stranger>", publicKey("ed25519"));
    for (String key : List.of("authority", "ecdsa", "rsa")) {
      text = text.replace("<" + key + ">", publicKey(key));
    }
    knownHosts = Files.writeString(folder.resolve("known-" + link.port()), text);
  }

  private void assertRunsAs(String account) {
    assertThat(run("echo $(id -un)@$(uname -n)").stdout()).isEqualTo(account + "\n");
  }

  private void assertUnsent(RunbookError error, String message) {
    assertThatThrownBy(() ->
            run(
                "true",
                PATIENCE,
                () -> {
                  throw new AssertionError("about to send");
                }))
        .hasMessageContaining(message)
        .isInstanceOfSatisfying(
            RunbookException.class, e -> assertThat(e.error()).isEqualTo(error));
  }

  private ShellResult run(String program) {
    return run(program, PATIENCE, () -> {});
  }

  private ShellResult run(String program, Duration timeout, Runnable beforeSending) {
    SshRunner runner =
        new SshRunner(List.of(), new TreeMap<>(), 22, knownHosts, jump, Optional.empty());
    RunnerIdentity identity =
        new RunnerIdentity(
            "test", false, false, List.of(), Optional.of(login), sudo, Optional.empty());
    return shells
        .open(runner, identity, () -> host)
        .run((program + "\nexit\n").getBytes(UTF_8), timeout, beforeSending);
  }

  private static SshEndpoint endpoint(String name, int port) {
    return SshEndpoint.of(new SshRunner.Host(name, name, port));
  }

  private static SshRunner.Login login(
      String user, String key, String passphrase, String certified) {
    return new SshRunner.Login(
        user,
        new SecretReference("file:" + hosts.key(key)),
        passphrase.isEmpty()
            ? Optional.empty()
            : Optional.of(new SecretReference("env:" + passphrase)),
        certified.isEmpty() ? Optional.empty() : Optional.of(hosts.key(certified + "-cert.pub")));
  }

  private static String publicKey(String name) {
    return SshHosts.publicKey(hosts.key(name));
  }

  private static void sign(Path key, String options) {
    hosts.keygen(
        "-s %s -I test %s %s.pub".formatted(hosts.key("authority"), options, key).split(" ", -1));
  }
}

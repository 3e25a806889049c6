package dev.tasuki.activities.script.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.tasuki.activities.script.PlaceDescription;
import dev.tasuki.activities.script.Reservation;
import dev.tasuki.activities.script.ScriptLaunch;
import dev.tasuki.activities.script.ScriptObservation;
import dev.tasuki.activities.script.ScriptPlace;
import dev.tasuki.activities.script.ScriptState;
import dev.tasuki.activities.script.local.UserSshPlaces;
import dev.tasuki.configuration.runner.UserSshRunner;
import dev.tasuki.configuration.ssh.SshPins;
import dev.tasuki.configuration.ssh.UserSsh;
import dev.tasuki.harness.ssh.SshHost;
import dev.tasuki.harness.ssh.SshHosts;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The runner "ssh", with OpenSSH's client, agent and servers. Only the agent has the key. */
final class UserSshPlacesIT {
  private static final Duration LONG = Duration.ofMinutes(1);

  @TempDir private static Path folder;
  private static SshHosts hosts;
  private static SshHost web;
  private static SshHost bastion;
  private static Process agent;

  @TempDir private Path home;
  private UserSshPlaces places;

  @BeforeAll
  static void start() throws IOException {
    assumeTrue(SshHosts.isPossible(), "test hosts need root on Debian");
    assumeTrue(ProgramOutput.of(List.of("sh", "-c", "command -v ssh")).code() == 0, "no ssh");
    hosts = new SshHosts(folder);
    bastion = hosts.start("bastion");
    web = hosts.start("web", "AcceptEnv *");
    bastion.routeTo(web);
    bastion.routeTo(bastion);
    String socket = folder.resolve("agent").toString();
    agent = new ProcessBuilder("ssh-agent", "-D", "-a", socket).start();
    assertThat(Await.until(LONG, () -> Files.exists(Path.of(socket)))).isTrue();
    var _ =
        ProgramOutput.of(
                List.of(
                    "env", "SSH_AUTH_SOCK=" + socket, "ssh-add", hosts.key("deploy").toString()))
            .ofSuccess();
  }

  @AfterAll
  static void stop() {
    if (agent != null) {
      agent.destroy();
    }
    if (hosts != null) {
      hosts.close();
    }
  }

  @BeforeEach
  void beginARun() throws IOException {
    Files.copy(
        hosts.knownHosts(), Files.createDirectory(home.resolve(".ssh")).resolve("known hosts"));
    Files.writeString(
        home.resolve(".ssh/config"),
        """
        Include %1$s/.ssh/team
        Host gate
          HostName 127.0.0.1
          Port %2$d
        Host app
          HostName web
          ProxyJump gate
        Host *
          User deploy
          UserKnownHostsFile "%1$s/.ssh/known hosts"
          IdentityFile none
          StrictHostKeyChecking no
          ForwardAgent yes
          SendEnv TASUKI_*
        """
            .formatted(home, bastion.link().port()));
    configure("");
    Map<String, String> environment =
        Map.of(
            "HOME", home.toString(),
            "PATH", System.getenv("PATH"),
            "SSH_AUTH_SOCK", folder.resolve("agent").toString(),
            "TASUKI_SECRET_OTHER", "not for this step");
    SshPins.of(new UserSsh(environment)).write(home);
    places = new UserSshPlaces(environment);
  }

  @Test
  void aScriptRunsBehindJumpHostsWithOneLoginAndWithoutTheAgent() throws IOException {
    configure("Match originalhost app\n ProxyJump gate,deploy@bastion:22");
    ScriptPlace place = open("app", true);
    String jumps = "deploy@" + bastion.address() + " → deploy@bastion:22";
    long logins = logins();

    assertThat(place.describe())
        .isEqualTo(
            new PlaceDescription("app", "deploy", Map.of("address", "web:22", "jump", jumps)));
    assertThat(run(place, "echo $(uname -n) $(id -un) $SSH_AUTH_SOCK $TASUKI_SECRET_OTHER"))
        .isEqualTo("web deploy\n");
    assertThat(logins()).isEqualTo(logins + 1);
  }

  @Test
  void aPreviewedChangeWithoutItsSupervisorRunsUntilItsDaemonIsStopped() {
    ScriptPlace place = open("app", true);
    Reservation reservation = place.reserve("apply", LONG);
    String script =
        "cd $TASUKI_FILES; mkfifo up; setsid sh -c 'echo >up; exec sleep 120' & read x <up; kill -KILL $PPID $$";
    place.start(
        reservation,
        new ScriptLaunch(
            List.of("sh"),
            script,
            Map.of(),
            Map.of(),
            LONG,
            Map.of(),
            ScriptLaunch.Role.PREVIEWED_CHANGE,
            ScriptLaunch.Erasure.NEVER),
        () -> {});

    assertThat(
            Await.until(
                LONG,
                () ->
                    place.observe(reservation, 0, 0, Duration.ZERO).state()
                            instanceof ScriptState.Running running
                        && running.line().isPresent()))
        .isTrue();

    assertThat(place.stop(reservation)).isTrue();
    assertThat(place.observe(reservation, 0, 0, LONG).state())
        .isNotInstanceOf(ScriptState.Running.class);
    place.cleanUp(reservation);
  }

  @Test
  void anIdentityFileAndAUserBeforeTheHostAreUsed() throws IOException {
    configure("Match host app user look\n IdentityFile " + hosts.key("look"));

    assertThat(run(open("look@app", true), "id -un")).isEqualTo("look\n");
    assertRefused(() -> run(open("root@app", true), "id"), "Permission denied");
  }

  @Test
  void whatMatchHostGivesTheAliasStillHoldsWithTheAddressFixed() throws IOException {
    Path known = Files.move(home.resolve(".ssh/known hosts"), home.resolve(".ssh/other hosts"));
    Path agent = Files.createSymbolicLink(home.resolve("an agent"), folder.resolve("agent"));
    configure(
        "Match host app,gate\n UserKnownHostsFile \"%s\" /nowhere\n IdentityAgent \"%s\""
            .formatted(known, agent));
    places = new UserSshPlaces(Map.of("HOME", home.toString(), "PATH", System.getenv("PATH")));

    assertThat(run(open("app", true), "id -un")).isEqualTo("deploy\n");
  }

  @Test
  void aScriptIsFollowedWhereItBeganAndNothingFurtherGoesToAnotherMachine() throws IOException {
    ScriptPlace place = open("app", true);
    Reservation reservation = place.reserve("moving", LONG);
    place.start(reservation, launch("uname -n"), () -> {});

    configure("Host app\n HostName bastion");

    assertThat(output(open("app", true), reservation)).isEqualTo("web\n");
    for (boolean shown : List.of(true, false)) {
      assertRefused(() -> run(open("app", shown), "true"), "has used deploy@");
    }
    assertRefused(() -> open("app", false).find("moving"), "deploy@bastion:22");
    configure("");
    assertThat(run(open("app", false), "uname -n")).isEqualTo("web\n");
  }

  @Test
  void afterAnEditOnlyAPlaceThatApproversSawIsUsed() throws IOException {
    PlaceDescription before = open("app", true).describe();

    configure("Host app\n HostName bastion");

    assertThat(open("app", true).describe()).isNotEqualTo(before);
    assertRefused(() -> run(open("app", false), "true"), "was edited");
    assertThat(run(open("app", true), "uname -n")).isEqualTo("bastion\n");
  }

  @ParameterizedTest
  @CsvSource({"app, unknown", "gate, unknown", "app, bastion", "gate, web"})
  void anUnknownOrOtherHostKeyIsRefusedWhateverTheConfigurationAllows(String host, String keyName)
      throws IOException {
    configure("Host " + host + "\n HostKeyAlias " + keyName);

    assertRefused(() -> run(open("app", true), "true"), "Host key verification failed");
    assertThat(home.resolve(".ssh/known hosts")).hasSameTextualContentAs(hosts.knownHosts());
  }

  @ParameterizedTest
  @CsvSource({
    "app, app, ProxyCommand nc %h %p, sets ProxyCommand for app",
    "app, gate, ProxyCommand nc %h %p, sets ProxyCommand for gate",
    "app, app, RemoteCommand sudo -i, sets RemoteCommand",
    "app, gate, ProxyJump app, more than 4 jump hosts",
    "app, app, Prot 22, prot",
    "-oUser=root, app, Port 22, is not a host",
    "a b, app, Port 22, is not a host"
  })
  void whatIsNotSupportedIsRefusedByNameBeforeTheApproval(
      String name, String host, String line, String words) throws IOException {
    configure("Host " + host + "\n " + line);

    assertThatThrownBy(() -> open(name, true).describe()).hasMessageContaining(words);
  }

  private void configure(String lines) throws IOException {
    Files.writeString(home.resolve(".ssh/team"), lines + "\n");
  }

  private ScriptPlace open(String name, boolean shown) {
    return places.open(new UserSshRunner(home), name, shown);
  }

  private static long logins() {
    return web.log().lines().filter(line -> line.contains("Accepted publickey")).count();
  }

  private static ScriptLaunch launch(String script) {
    return new ScriptLaunch(List.of("sh"), script, Map.of(), Map.of(), LONG);
  }

  private static String run(ScriptPlace place, String script) {
    Reservation reservation = place.reserve("step", LONG);
    place.start(reservation, launch(script), () -> {});
    return output(place, reservation);
  }

  private static String output(ScriptPlace place, Reservation reservation) {
    ScriptObservation seen = place.observe(reservation, 0, 0, LONG);
    assertThat(seen.state()).isEqualTo(new ScriptState.Ended(0, "", false));
    place.cleanUp(reservation);
    return new String(seen.stdout().getFirst().bytes(), UTF_8);
  }

  private static void assertRefused(Runnable call, String words) {
    assertThatThrownBy(call::run)
        .hasMessageContaining(words)
        .isInstanceOfSatisfying(
            RunbookException.class,
            e -> assertThat(e.error()).isEqualTo(RunbookError.TARGET_DENIED));
  }
}

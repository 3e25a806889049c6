package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.harness.ssh.SshHost;
import dev.tasuki.harness.ssh.SshHosts;
import dev.tasuki.protocol.standing.StandingJudge;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ResourceText;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** An approval binds a system's address, and the files that a script calls on a real SSH host. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class BoundPlacesIT {
  private static final List<String> RUNBOOKS =
      List.of("switch-gated", "switch-ungated", "purge-queue", "called-file", "in-folder");
  private static final List<String> CHANGES = new CopyOnWriteArrayList<>();

  @TempDir private static Path folder;
  @AutoClose private static SshHosts hosts;
  @AutoClose private static Sandbox sandbox;
  private static HttpServer api;
  private static SshHost web;
  private static Recovery runs;
  private static StandingApi standing;

  @BeforeAll
  static void start() throws IOException {
    assumeTrue(SshHosts.isPossible(), "test hosts need root on Debian");
    hosts = new SshHosts(folder.resolve("hosts"));
    web = hosts.start("web");
    api = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    api.createContext(
        "/",
        exchange -> {
          String path = exchange.getRequestURI().getPath();
          CHANGES.add(
              path
                  + " "
                  + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
          exchange.sendResponseHeaders(path.endsWith("broken") ? 400 : 204, -1);
          exchange.close();
        });
    api.start();
    sandbox = TestingTasuki.prepare(folder.resolve("sandbox"));
    runs = Recovery.watching(sandbox);
    standing = new StandingApi(sandbox);
    Path runbooks = OwnRunbook.runbooksIn(folder, sandbox);
    for (String id : RUNBOOKS) {
      Files.writeString(
          runbooks.resolve(id + ".yaml"),
          ResourceText.of(BoundPlacesIT.class, "bound/" + id + ".yaml"));
    }

    sandbox.configure(yaml ->
        yaml.replace(
                    "\n  may:\n",
                    "\n  standing: [{ runbooks: [purge-queue, called-file], targets: [prod-a] }]\n  may:\n")
                .replace(
                    "\nsystems:\n",
                    """

                    systems:
                      api:
                        kind: http
                        url: http://127.0.0.1:%d/old
                        requests: [{ method: PUT, path: "/values/{name}", risk: reversible }]
                    """
                        .formatted(api.getAddress().getPort()))
            + """
            runners:
              web:
                ssh: { hosts: ["%s"], known-hosts: "%s" }
                identities: { deploy: { user: deploy, key: "file:%s" } }
                runbooks: [called-file, in-folder]
                targets: [prod-a]
            """
                .formatted(web.address(), hosts.knownHosts(), hosts.key("deploy")));
    sandbox.startApplications();
  }

  @AfterAll
  static void stopTheApi() {
    if (api != null) {
      api.stop(0);
    }
  }

  private static String execute(String runbook) {
    return ManualStart.execute(sandbox, runbook, Map.of(), "a test");
  }

  private static String alert(String name) {
    return sandbox
        .sendAlert(
            """
            { "version": "4", "status": "firing", "alerts": [{
                "status": "firing", "startsAt": "%s", "fingerprint": "%s", "annotations": {},
                "labels": { "alertname": "%s", "cluster": "prod-a" } }] }
            """
                .formatted(Instant.now(), UUID.randomUUID(), name))
        .runs()
        .getFirst();
  }

  private String granted(String runbook, String alert) {
    return standing.granted(
        Map.of("from", runbook, "target", "prod-a", "integration", "main", "alerts", alert));
  }

  private HeldStep held(String run, RunbookError code) {
    RunView view =
        runs.await(
            run,
            "is held with " + code,
            it ->
                it.state().ended()
                    || it.open().held().stream().anyMatch(held -> held.code().equals(code.id())));
    assertThat(view.open().held()).as("%s", view).hasSize(1);
    return view.open().held().getFirst();
  }

  private OpenApproval askedAgain(String run) {
    RunView view =
        runs.await(
            run,
            "asks again",
            it ->
                it.state().ended()
                    || it.open().approvals().stream().anyMatch(asked -> asked.revision() > 1));
    assertThat(view.open().approvals()).as("%s", view).hasSize(1);
    return view.open().approvals().getFirst();
  }

  private void order(String run, HeldStep held, WayOn way) {
    Recovery.done(runs.order(run, DemoPerson.HANAKO, held, way));
  }

  private static void writeFiles() {
    web.write("/srv/purge.sh", "echo approved >>/srv/ran");
    web.write("/srv/back.sh", "echo back >>/srv/ran");
    web.run("rm -f /srv/ran").ofSuccess();
  }

  @Test
  void aFileThatIsEditedAfterTheRequestRunsOnlyAfterAnotherApprovalAndSoDoesThatOfAnUndo() {
    writeFiles();
    String run = execute("called-file");
    assertThat(runs.awaitApprovalRequest(run).open().approvals().getFirst().bound())
        .filteredOn(BoundPart::namesFile)
        .extracting(BoundPart::value)
        .containsExactlyInAnyOrder(
            Json.digestOfText("echo approved >>/srv/ran"),
            Json.digestOfText("echo back >>/srv/ran"));
    web.write("/srv/purge.sh", "echo edited >>/srv/ran; exit 1");
    runs.approve(run);
    assertThat(Text.inEnglish(askedAgain(run).differenceTexts()))
        .singleElement()
        .asString()
        .contains("/srv/purge.sh");
    assertThat(web.read("/srv/ran")).isEmpty();

    runs.approve(run);
    HeldStep failed = held(run, RunbookError.SCRIPT_FAILED);
    web.write("/srv/back.sh", "echo other >>/srv/ran");
    order(run, failed, WayOn.UNDO);
    HeldStep undo = held(run, RunbookError.PLACE_CHANGED);
    assertThat(undo.why()).contains("/srv/back.sh");
    web.write("/srv/back.sh", "echo back >>/srv/ran");
    order(run, undo, WayOn.RETRY);
    runs.awaitEnd(run);
    assertThat(web.read("/srv/ran")).isEqualTo("edited\nback\n");
  }

  @Test
  void aStandingApprovalBindsTheFilesAsTheyWereWhenItWasRequested() {
    writeFiles();
    String id = granted("called-file", "DiskFull");
    assertThat(runs.awaitEnd(alert("DiskFull")).state()).isEqualTo(RunState.DONE);
    web.write("/srv/purge.sh", "echo edited >>/srv/ran");
    String run = alert("DiskFull");
    assertThat(standing.whyAsked(run)).contains(id, "/srv/purge.sh");
    assertThat(web.read("/srv/ran")).isEqualTo("approved\n");
    runs.abort(run);
  }

  @Test
  void aFinallyAsksBeforeItUsesAnInputThatARetryHasReplaced() {
    String run = ManualStart.execute(sandbox, "in-folder", Map.of("folder", "wrong"), "a test");
    runs.approve(run);
    held(run, RunbookError.SCRIPT_FAILED);
    new Cli(sandbox, DemoPerson.TARO).say("retry", run, "--input", "env={\"FILE\":\"/srv/right\"}");
    askedAgain(run);
    runs.approve(run);
    HeldStep cleanup = held(run, RunbookError.UNDO_VALUES_UNKNOWN);
    assertThat(cleanup.why()).contains("/srv/right");
    assertThat(web.file("/srv/wrong.cleaned")).doesNotExist();
    order(run, cleanup, WayOn.RETRY);
    assertThat(runs.awaitEnd(run).state()).isEqualTo(RunState.DONE);
    assertThat(web.file("/srv/wrong.cleaned")).exists();
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void afterAnEditOfAnAddressNoUndoAndNoUnattendedChangeGoesThereUnasked() throws IOException {
    String id = granted("purge-queue", "QueueOld");
    String gated = execute("switch-gated");
    String ungated = execute("switch-ungated");
    runs.approve(gated);
    HeldStep gatedFailure = held(gated, RunbookError.TARGET_INVALID);
    HeldStep ungatedFailure = held(ungated, RunbookError.TARGET_INVALID);

    sandbox.endApplications();
    sandbox.configure(yaml -> yaml.replace("/old\n", "/new\n"));
    sandbox.startApplications();

    assertThat(standing.show(id).state()).isEqualTo(StandingJudge.State.OUTDATED);
    assertThat(standing.whyAsked(alert("QueueOld"))).contains("/old", "/new");
    order(gated, gatedFailure, WayOn.UNDO);
    order(ungated, ungatedFailure, WayOn.UNDO);
    HeldStep undo = held(gated, RunbookError.PLACE_CHANGED);
    assertThat(undo.why()).contains("the system api", "/old", "/new");
    held(ungated, RunbookError.PLACE_CHANGED);
    assertThat(runs.order(gated, DemoPerson.TARO, undo, WayOn.ACCEPT).body())
        .contains(RunbookError.REQUESTER_EXCLUDED.id());
    assertThat(CHANGES).noneMatch(it -> it.startsWith("/new"));

    new Cli(sandbox, DemoPerson.HANAKO).say("accept", gated, "--reason", "it has moved");
    runs.awaitEnd(gated);
    assertThat(CHANGES)
        .filteredOn(it -> it.startsWith("/new"))
        .containsExactly("/new/values/gated {\"enabled\":true}");
  }
}

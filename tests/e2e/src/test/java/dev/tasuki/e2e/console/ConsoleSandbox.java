package dev.tasuki.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.e2e.Recovery;
import dev.tasuki.e2e.browser.Device;
import dev.tasuki.e2e.console.Visitor.Seen;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.processes.Await;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.SandboxPorts;
import dev.tasuki.testing.SampleAlert;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ResourceText;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/** A sandbox with the console, the shipped runbooks, one with forms, and an AI agent. */
record ConsoleSandbox(Sandbox sandbox) implements AutoCloseable {
  static final String SUMMARY = "Node is not ready.";

  private static final DemoPerson AGENT = new DemoPerson("api:holmes", "", "token-of-holmes");
  private static final String ON_CALL =
      "\n  on-call: { desk: { leader: taro, rotation: { members: [hanako], from: 2026-01-05 } } }\n";
  private static final String MORE =
      """
      console: { enabled: true }
      storms: { runs-per-hour: 100, loop-after: 20, settle: 0s }
      api:
        clients:
          holmes:
            tokens: [{ hash: "%s", expires: 2999-01-01 }]
            runbooks: [node-replace]
            targets: [prod-a]
            modes: [diagnose, execute]
            agent: {}
      """
          .formatted(Json.digestOfText(AGENT.token()));

  /** Without the whole library it has only node-replace, and starts sooner. */
  static ConsoleSandbox start(Path folder, Locale language, boolean wholeLibrary)
      throws IOException {
    Path runbooks = Files.createDirectory(folder.resolve("runbooks"));
    Files.writeString(
        runbooks.resolve("by-hand.yaml"), ResourceText.of(Recovery.class, "by-hand.yaml"));
    Files.writeString(
        runbooks.resolve("unmeasured.yaml"), ResourceText.of(Recovery.class, "unmeasured.yaml"));
    Files.writeString(
        runbooks.resolve("proposing.yaml"), ResourceText.of(Recovery.class, "proposing.yaml"));
    Files.writeString(
        runbooks.resolve("yearly.yaml"), ResourceText.of(Recovery.class, "yearly.yaml"));
    Files.writeString(
        runbooks.resolve("disks.yaml"), ResourceText.of(Recovery.class, "disks.yaml"));
    Sandbox sandbox =
        TestingTasuki.prepare(
            new SandboxOptions(
                TestingTasuki.home(),
                folder.resolve("sandbox"),
                SandboxPorts.free(false),
                20,
                System.getenv(),
                _ -> {},
                false,
                0,
                SandboxOptions.Cluster.FAKE,
                language));
    try {
      String own = "runbooks: [" + Json.write(runbooks.toString()) + "]";
      String shipped = wholeLibrary ? "" : "shipped: [node-replace]\n";
      sandbox.configure(yaml ->
          yaml.replace("runbooks: []", own).replace("\n  groups:\n", ON_CALL + "  groups:\n")
              + MORE
              + shipped);
      sandbox.startApplications();
      return new ConsoleSandbox(sandbox);
    } catch (IOException | RuntimeException e) {
      sandbox.close();
      throw e;
    }
  }

  Visitor as(String member) {
    return Visitor.signedIn(sandbox.starterUrl(), sandbox.person(member));
  }

  String link(String member) {
    return Visitor.link(sandbox.starterUrl(), sandbox.person(member));
  }

  void signIn(Device device, String member) {
    openLink(device, link(member));
    device.follow("form button");
  }

  /** After it has loaded, the page reloads in the reader's time zone and then takes the focus. */
  static void openLink(Device device, String link) {
    device.open(link);
    device.await(
        "is ready to sign in",
        """
        document.querySelector('script')?.dataset.zone === Intl.DateTimeFormat().resolvedOptions().timeZone
          && document.readyState === 'complete' && document.activeElement?.autofocus\
        """);
  }

  /** Sends the alert of a node as Alertmanager does; the id of its run. */
  String alert(Recovery recovery, String status, String summary) {
    var short5s = new TreeMap<>(Map.of("tasuki_patience", "5s", "tasuki_steady", "5s"));
    String body =
        SampleAlert.nodeNotReady(
            sandbox.clusterName(), recovery.node(), status, recovery.since(), short5s);
    var answer = sandbox.sendAlert(body.replace(Json.write(SUMMARY), Json.write(summary)));
    assertThat(answer.status()).as(answer.body()).isEqualTo(202);
    return status.equals("firing") ? answer.runs().getFirst() : "";
  }

  /** The agent proposes to replace the node; the id of the run. */
  String propose(Recovery recovery, String reason) {
    Map<String, String> parameters = Map.of("node", recovery.node(), "patience", "5s");
    Map<String, Object> arguments =
        Map.of(
            "runbook",
            "node-replace",
            "target",
            "prod-a",
            "parameters",
            parameters,
            "reason",
            reason);
    Map<String, Object> call = Map.of("name", "propose", "arguments", arguments);
    String request =
        Json.write(Map.of("jsonrpc", "2.0", "id", 1, "method", "tools/call", "params", call));
    String answer = sandbox.api().post("/api/v1/mcp", AGENT, request).body();
    String run = Json.read(answer, JsonNode.class).at("/result/structuredContent/run").asText();
    assertThat(run).as(answer).isNotEmpty();
    return run;
  }

  /** Executes a runbook through its form and its plan; the id of the run. */
  static String execute(Visitor visitor, String runbook, String... typed) {
    Visitor.Form form = visitor.get("/console/runbooks/" + runbook).form("plan");
    Seen plan = visitor.post(form.with("target", "prod-a", "mode", "execute").with(typed));
    return lastPart(visitor.submit(plan.form("start").with("confirm", "prod-a")));
  }

  /** Declares an incident through its form; the address of its page. */
  static String declare(Visitor visitor, String title, String... typed) {
    Visitor.Form form = visitor.get("/console/incidents").form("open");
    return visitor.submit(form.with("title", title, "severity", "SEV2").with(typed)).path();
  }

  static String lastPart(Seen page) {
    return URLDecoder.decode(page.path().replaceFirst(".*/", ""), StandardCharsets.UTF_8);
  }

  /** A page, once its HTML has this text. */
  static Seen await(Visitor visitor, String address, String html) {
    return await(visitor, address, seen -> seen.html().contains(html));
  }

  static Seen await(Visitor visitor, String address, Predicate<Seen> wanted) {
    AtomicReference<Seen> last = new AtomicReference<>(visitor.get(address));
    boolean came =
        wanted.test(last.get())
            || Await.until(
                Duration.ofMinutes(2),
                () -> wanted.test(last.updateAndGet(_ -> visitor.get(address))));
    assertThat(came).as(() -> address + " still shows: " + last.get().text()).isTrue();
    return last.get();
  }

  @Override
  public void close() {
    sandbox.close();
  }
}

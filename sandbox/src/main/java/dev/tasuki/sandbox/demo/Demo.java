package dev.tasuki.sandbox.demo;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.protocol.api.DecisionRequest;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.runs.follow.RunDisplay;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.ShownLinks;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.sandbox.fake.Effect;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.sandbox.kubernetes.KubernetesRequest;
import dev.tasuki.sandbox.scenario.NodeOutage;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs the node recovery demo on a running sandbox. */
final class Demo {
  private static final Duration GLANCE = Duration.ofMillis(300);

  /** On real nodes, the drain alone waits two minutes for pods that no kubelet ends. */
  private static final Duration UNATTENDED_LIMIT = Duration.ofMinutes(8);

  private static final Duration WORTH_A_WORD = Duration.ofSeconds(15);
  private static final Duration AFTERMATH = Duration.ofSeconds(20);

  private final Sandbox sandbox;
  private final Screen screen;
  private final Locale language;
  private final Timings timings;
  private final Optional<Keyboard> keyboard;
  private boolean workerKilled;
  private long lastSeen = System.nanoTime();
  private String answered = "";

  /**
   * @param keyboard of a person; empty when nobody attends
   */
  Demo(Sandbox sandbox, Screen screen, Timings timings, Optional<Keyboard> keyboard) {
    this.sandbox = sandbox;
    this.screen = screen;
    this.language = screen.language();
    this.timings = timings;
    this.keyboard = keyboard;
  }

  /** Runs it and tells whether everything held. */
  boolean play() {
    NodeOutage outage = NodeOutage.bringAbout(sandbox);
    Evidence evidence = Evidence.before(sandbox, outage);
    Barrier barrier = sandbox.kubernetes().hold(KubernetesRequest::eviction, Moment.AFTER_EFFECT);
    long begin = System.nanoTime();
    String run = replacement(outage);
    Await.until(AFTERMATH, () -> page(run).isPresent());
    String link =
        page(run)
            .map(it -> new ShownLinks(sandbox).of(it.view()))
            .orElseGet(() -> sandbox.temporalPage(run));
    screen.line(Text.of("demo.run", run, link).in(language));
    screen.line("");
    RunView end = follow(run, barrier);
    timings.add(Text.of("demo.timing.run").in(language), begin);
    timings.addSteps(screen.steps().headings(end));
    Await.until(
        AFTERMATH,
        () -> evidence.checks(sandbox, end, workerKilled).stream().allMatch(Evidence.Check::holds));
    return summary(evidence, end);
  }

  /** Sends the alert, and gives the run that replaces the node. */
  private String replacement(NodeOutage outage) {
    screen.line(
        Text.of(outage.needsDiagnosis() ? "demo.alert.workload" : "demo.alert", outage.node())
            .in(language));
    String run = sandbox.send(outage.alert()).getFirst();
    if (!outage.needsDiagnosis()) {
      return run;
    }
    DemoDiagnosis diagnosis = new DemoDiagnosis(sandbox, screen);
    return diagnosis.awaitFix(diagnosis.show(run), keyboard);
  }

  private RunView follow(String run, Barrier barrier) {
    long begin = System.nanoTime();
    RunDisplay display = new RunDisplay(screen, false);
    Optional<Text> howToApprove =
        keyboard.map(
            _ -> Text.of("demo.answer", sandbox.slack().url(), command(sandbox, "approve", run)));
    while (true) {
      Optional<RunPage> page = page(run);
      page.ifPresent(it -> screen.show(display, it.view(), howToApprove));
      if (page.isPresent() && page.get().view().state().ended()) {
        return page.get().view();
      }
      if (!workerKilled && barrier.reached()) {
        killWorker(barrier);
      }
      page.ifPresent(this::answer);
      if (keyboard.isEmpty() && System.nanoTime() - begin > UNATTENDED_LIMIT.toNanos()) {
        throw new RunbookException(
            RunbookError.STEP_LATE, Text.of("demo.late", run, UNATTENDED_LIMIT.toMinutes()));
      }
      Await.pause(GLANCE);
    }
  }

  private void killWorker(Barrier barrier) {
    String pod =
        sandbox.kubernetes().effects().effects().stream()
            .filter(effect -> effect.resource().equals("pods/eviction"))
            .map(Effect::name)
            .findFirst()
            .orElse("");
    sandbox.killWorker();
    workerKilled = true;
    barrier.drop();
    screen.say(Text.of("demo.killed", pod).in(language));
    long begin = System.nanoTime();
    sandbox.startWorker();
    timings.add(Text.of("demo.timing.worker").in(language), begin);
    screen.say(Text.of("demo.restarted").in(language));
  }

  private void answer(RunPage page) {
    for (OpenApproval request : page.view().open().approvals()) {
      String shown = request.gate() + " " + request.revision();
      boolean wanted = keyboard.map(keys -> keys.typed("a")).orElse(true);
      if (wanted && !shown.equals(answered)) {
        answered = shown;
        if (keyboard.isPresent()) {
          approve(page.view(), request);
        } else if (!sandbox.slack().approve(sandbox.person(DemoPerson.HANAKO))) {
          // The message may not be in the channel yet; the next glance tries again.
          answered = "";
        }
      }
    }
  }

  private void approve(RunView run, OpenApproval request) {
    StarterApi.Answer answer =
        sandbox
            .api()
            .decide(
                run.id(),
                sandbox.person(DemoPerson.HANAKO),
                DecisionRequest.on(request, Verdict.APPROVE, ""));
    screen.say(
        answer.status() == 200
            ? Text.of("demo.approved", DemoPerson.HANAKO).in(language)
            : Text.of(
                    "demo.refused",
                    Json.read(answer.body(), JsonNode.class).path("detail").asText())
                .in(language));
  }

  /** Empty while the run cannot be looked at, as between two workers. */
  private Optional<RunPage> page(String run) {
    try {
      RunPage page = sandbox.api().run(run, sandbox.person(DemoPerson.HANAKO));
      lastSeen = System.nanoTime();
      return Optional.of(page);
    } catch (RunbookException e) {
      if (e.error() == RunbookError.STARTER_UNREACHABLE) {
        if (System.nanoTime() - lastSeen > WORTH_A_WORD.toNanos()) {
          lastSeen = System.nanoTime();
          screen.say(Text.of("demo.unseen").in(language));
        }
        return Optional.empty();
      }
      throw e;
    }
  }

  /** A command of hanako's about a run, for a terminal that knows nothing of the sandbox. */
  static String command(Sandbox sandbox, String verb, String run) {
    return "./tasuki "
        + verb
        + " "
        + run.substring(run.lastIndexOf(':') + 1)
        + " --server "
        + sandbox.starterUrl()
        + " --credentials "
        + sandbox.tokenFile(DemoPerson.HANAKO);
  }

  private boolean summary(Evidence evidence, RunView end) {
    screen.line("");
    screen.line(Text.of("demo.summary.changes").in(language));
    Stream.concat(
            sandbox.kubernetes().effects().counts().entrySet().stream(),
            sandbox.aws().effects().counts().entrySet().stream())
        .forEach(entry ->
            screen.line(
                "  %d × %s %s %s"
                    .formatted(
                        entry.getValue(),
                        entry.getKey().verb(),
                        entry.getKey().resource(),
                        entry.getKey().name())));
    screen.line("");
    List<Evidence.Check> checks = evidence.checks(sandbox, end, workerKilled);
    checks.forEach(check -> screen.check(check.holds(), check.key(), check.found()));
    screen.line("");
    screen.line(Text.of("demo.summary.timings").in(language));
    screen.line(timings.text().stripTrailing());
    long bytes = sandbox.processes().stream().mapToLong(ChildProcess::residentBytes).sum();
    screen.line(Text.of("demo.summary.memory", Long.toString(bytes / (1024 * 1024))).in(language));
    screen.line("");
    return checks.stream().allMatch(Evidence.Check::holds);
  }
}

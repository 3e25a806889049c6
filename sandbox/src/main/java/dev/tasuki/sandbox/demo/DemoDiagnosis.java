package dev.tasuki.sandbox.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.processes.Await;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.protocol.api.failure.FailureList;
import dev.tasuki.protocol.api.failure.FixAnswer;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.ShownLinks;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/** The first part of the demo: shows what the alert's run has found, and has its fix started. */
final class DemoDiagnosis {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final Duration GLANCE = Duration.ofSeconds(1);

  private final Sandbox sandbox;
  private final Screen screen;
  private final Locale language;
  private final DemoPerson responder;

  DemoDiagnosis(Sandbox sandbox, Screen screen) {
    this.sandbox = sandbox;
    this.screen = screen;
    this.language = screen.language();
    this.responder = sandbox.person(DemoPerson.HANAKO);
  }

  /** Waits until the run is over, and shows it as {@code tasuki show} does, without its steps. */
  RunView show(String run) {
    if (!Await.until(PATIENCE, () -> isOver(run))) {
      throw new RunbookException(
          RunbookError.STEP_LATE, Text.of("demo.late", run, PATIENCE.toMinutes()));
    }
    RunView found = sandbox.api().run(run, responder).view();
    screen.line("");
    screen.line(screen.runText().brief(found));
    return found;
  }

  /**
   * Gives the run of the first fix that the diagnosis offers, whichever way it is started.
   *
   * @param keyboard of a responder; empty when nobody attends
   */
  String awaitFix(RunView found, Optional<Keyboard> keyboard) {
    if (keyboard.isEmpty()) {
      return startFix(found);
    }
    String command = Demo.command(sandbox, "fix", found.id());
    screen.line(
        Text.of("demo.fix.how", new ShownLinks(sandbox).of(found), sandbox.slack().url(), command)
            .in(language));
    while (!keyboard.get().typed("f")) {
      Optional<String> started = fixStartedElsewhere(found);
      if (started.isPresent()) {
        return started.get();
      }
      Await.pause(GLANCE);
    }
    return startFix(found);
  }

  private boolean isOver(String run) {
    StarterApi.Answer answer =
        sandbox.api().get("/api/v1/runs/" + URLEncoder.encode(run, UTF_8), responder);
    return answer.status() == 200 && Json.read(answer.body(), RunPage.class).view().state().ended();
  }

  private String startFix(RunView found) {
    screen.line(Text.of("demo.fix.starts", responder.name()).in(language));
    StarterApi.Answer answer =
        sandbox
            .api()
            .post(
                "/api/v1/runs/" + URLEncoder.encode(found.id(), UTF_8) + "/fixes/0", responder, "");
    Optional<StartAnswer> started =
        answer.status() == 200
            ? Json.read(answer.body(), FixAnswer.class).started()
            : Optional.empty();
    if (started.isEmpty()) {
      throw new RunbookException(
          RunbookError.INTERNAL_ERROR, Text.of("demo.no-fix", answer.status(), answer.body()));
    }
    return started.get().id();
  }

  private Optional<String> fixStartedElsewhere(RunView found) {
    StarterApi.Answer answer = sandbox.api().get("/api/v1/failures", responder);
    if (answer.status() != 200) {
      return Optional.empty();
    }
    return Json.read(answer.body(), FailureList.class).failures().stream()
        .filter(failure -> failure.run().id().equals(found.id()))
        .flatMap(failure -> failure.fixRun().stream())
        .map(RunSummary::id)
        .findFirst();
  }
}

package dev.tasuki.sandbox.demo;

import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.runs.follow.RunDisplay;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.scenario.FailureScenario;
import dev.tasuki.sandbox.scenario.FinishedScenario;
import dev.tasuki.sandbox.scenario.ScenarioAudience;
import dev.tasuki.sandbox.scenario.ScenarioSandbox;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Shows a scenario of {@code --scenario} while it is run. */
final class ScenarioDemo implements ScenarioAudience {
  private final ScenarioSandbox scenarios;
  private final Screen screen;
  private final Locale language;
  private final Optional<Keyboard> keyboard;
  private RunDisplay display;
  private String shown = "";

  ScenarioDemo(ScenarioSandbox scenarios, Screen screen, Optional<Keyboard> keyboard) {
    this.scenarios = scenarios;
    this.screen = screen;
    this.language = screen.language();
    this.keyboard = keyboard;
    this.display = new RunDisplay(screen, false);
  }

  /** Runs it and tells whether everything held. */
  boolean play(FailureScenario scenario) {
    screen.line(Text.of("demo.arranges").in(language));
    FinishedScenario played = scenarios.play(scenario, this);
    screen.line("");
    if (!played.end().state().ended()) {
      screen.line(screen.runText().render(played.end(), List.of(), Instant.now()));
    }
    screen.line(Text.of("demo.summary.changes").in(language));
    played
        .changes()
        .forEach(
            one -> screen.line("  %s %s %s".formatted(one.verb(), one.resource(), one.name())));
    screen.line("");
    played.checks().forEach(check -> screen.check(check.holds(), check.key(), check.found()));
    screen.line("");
    return played.broken().isEmpty();
  }

  @Override
  public void tell(String key, Object... arguments) {
    screen.say(Text.of(key, arguments).in(language));
  }

  @Override
  public void show(RunPage page) {
    if (!shown.equals(page.view().id())) {
      shown = page.view().id();
      display = new RunDisplay(screen, false);
    }
    Sandbox sandbox = scenarios.sandbox();
    screen.show(
        display,
        page.view(),
        keyboard.map(_ ->
            Text.of(
                "demo.answer.gates",
                sandbox.slack().url(),
                Demo.command(sandbox, "approve", shown))));
  }

  @Override
  public boolean readsEnglish() {
    return language.equals(Locale.ENGLISH);
  }

  @Override
  public boolean attends() {
    return keyboard.isPresent();
  }

  @Override
  public boolean approves() {
    return keyboard.map(keys -> keys.typed("a")).orElse(true);
  }
}

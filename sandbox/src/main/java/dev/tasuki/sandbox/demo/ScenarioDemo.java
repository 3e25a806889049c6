package dev.tasuki.sandbox.demo;

import dev.tasuki.api.RunPage;
import dev.tasuki.message.Messages;
import dev.tasuki.record.Mode;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.trouble.PlayedTrouble;
import dev.tasuki.sandbox.trouble.Trouble;
import dev.tasuki.sandbox.trouble.TroubleAudience;
import dev.tasuki.sandbox.trouble.TroubleSandbox;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Shows a trouble of {@code --scenario} while it is played. */
final class ScenarioDemo implements TroubleAudience {
  private final TroubleSandbox troubles;
  private final Screen screen;
  private final Messages messages;
  private final Optional<Keyboard> keyboard;
  private LiveView view;
  private String shown = "";

  ScenarioDemo(TroubleSandbox troubles, Screen screen, Optional<Keyboard> keyboard) {
    this.troubles = troubles;
    this.screen = screen;
    this.messages = screen.messages();
    this.keyboard = keyboard;
    this.view = new LiveView(screen);
  }

  /** Plays it and tells whether everything held. */
  boolean play(Trouble trouble) {
    screen.line(messages.text("arranges"));
    PlayedTrouble played = troubles.play(trouble, this);
    screen.line("");
    if (!screen.live() && !played.broken().isEmpty()) {
      screen.line(screen.runText().render(played.end(), List.of(), Instant.now()));
    }
    screen.line(messages.text("summary.changes"));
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
    view.say(messages.text(key, arguments));
  }

  @Override
  public void show(RunPage page) {
    if (!shown.equals(page.view().id())) {
      shown = page.view().id();
      view = new LiveView(screen);
      if (attends() && page.view().mode() == Mode.EXECUTE) {
        Sandbox sandbox = troubles.sandbox();
        screen.line(
            messages.text(
                "answer.gates", sandbox.slack().url(), Demo.approveCommand(sandbox, shown)));
      }
    }
    view.show(page);
  }

  @Override
  public boolean readsEnglish() {
    return messages.language().equals(Locale.ENGLISH);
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

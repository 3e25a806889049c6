package dev.tasuki.slack.run;

import dev.tasuki.runs.view.Reminders;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.Stopped;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenForm;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a run waits for other than an approval: an order about a held step, an answer to a form, or
 * the end of a pause.
 */
public sealed interface Wait {
  /** Names it among the messages of the run. */
  String key();

  /** Path of the step; empty for the run itself. */
  String step();

  Optional<Instant> since();

  /** The number of the reminder that is due at the run's own time; 0 for none. */
  default int reminder(Optional<Instant> at) {
    return at.flatMap(now -> since().map(since -> Reminders.due(since, now))).orElse(0);
  }

  record Order(HeldStep held) implements Wait {
    @Override
    public String key() {
      return heldKey(held.path(), held.revision());
    }

    @Override
    public String step() {
      return held.path();
    }

    /** A freeze ends by itself: nobody is reminded. */
    @Override
    public Optional<Instant> since() {
      return Optional.of(held.since()).filter(_ -> !Stopped.frozen(held));
    }
  }

  record Answer(OpenForm form) implements Wait {
    @Override
    public String key() {
      return formKey(form.path(), form.revision());
    }

    @Override
    public String step() {
      return form.path();
    }

    @Override
    public Optional<Instant> since() {
      return Optional.of(form.asked());
    }
  }

  record Resume(Optional<Instant> since) implements Wait {
    @Override
    public String key() {
      return "wait:paused:" + since.map(Instant::toString).orElse("");
    }

    @Override
    public String step() {
      return "";
    }
  }

  /** All that a run waits for now. */
  static List<Wait> of(RunView view, Optional<Instant> paused) {
    List<Wait> waits = new ArrayList<>();
    view.open().held().forEach(held -> waits.add(new Order(held)));
    view.open().forms().forEach(form -> waits.add(new Answer(form)));
    if (view.state() == RunState.PAUSED) {
      waits.add(new Resume(paused));
    }
    return waits;
  }

  static String heldKey(String path, int revision) {
    return "wait:held:" + path + ":" + revision;
  }

  static String formKey(String path, int revision) {
    return "wait:form:" + path + ":" + revision;
  }
}

package dev.tasuki.activities.script.run;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.script.ScriptPlace;
import dev.tasuki.catalogue.script.ScriptInput;
import dev.tasuki.configuration.runner.RunnerGrant;

/** Opens the place of a granted script, for one activity. */
@FunctionalInterface
public interface ScriptPlaces {
  ScriptPlace open(RunnerGrant grant, ScriptInput input, Attempt attempt);
}

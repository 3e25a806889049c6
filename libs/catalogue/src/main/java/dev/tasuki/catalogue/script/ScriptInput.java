package dev.tasuki.catalogue.script;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The inputs of {@code script.read} and {@code script.run}. {@link RunScript.Input} describes them.
 */
public sealed interface ScriptInput permits ReadScript.Input, RunScript.Input {
  String runner();

  Optional<String> identity();

  Optional<String> host();

  Optional<String> namespace();

  Optional<String> workload();

  Optional<String> pod();

  Optional<String> container();

  Optional<String> interpreter();

  String script();

  Map<String, String> env();

  Map<String, String> secrets();

  Map<String, String> outputs();

  List<Long> exitCodes();

  Optional<String> probe();

  default ScriptCode code() {
    return new ScriptCode(
        script(),
        interpreter(),
        probe(),
        List.copyOf(env().keySet()),
        List.copyOf(secrets().keySet()));
  }

  /** The declared outputs by name; empty if the step declares none. */
  default SortedMap<String, DeclaredOutput> declaredOutputs() {
    return DeclaredOutput.allOf(outputs());
  }
}

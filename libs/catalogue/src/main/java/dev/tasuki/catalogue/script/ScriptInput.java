package dev.tasuki.catalogue.script;

import dev.tasuki.values.type.FileReference;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The inputs of the actions that run a script. {@link RunScript.Input} describes them. */
public sealed interface ScriptInput permits PreviewScript.Input, ReadScript.Input, RunScript.Input {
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

  Map<String, String> files();

  Map<String, String> outputs();

  List<Long> exitCodes();

  Optional<String> probe();

  Optional<String> unbound();

  Optional<ScriptFolder> folder();

  /** The preview of the change that this script makes. */
  default Optional<Preview> preview() {
    return Optional.empty();
  }

  default boolean reads() {
    return !(this instanceof RunScript.Input);
  }

  default ScriptCode code() {
    return new ScriptCode(
        script(),
        interpreter(),
        probe(),
        ScriptCode.variables(env().keySet(), files().keySet()),
        List.copyOf(secrets().keySet()),
        folder().map(ScriptFolder::content));
  }

  /** The files by variable, without the optional ones that were not given. */
  default SortedMap<String, FileReference> givenFiles() {
    SortedMap<String, FileReference> given = new TreeMap<>();
    files()
        .forEach((name, value) -> FileReference.parse(value).ifPresent(it -> given.put(name, it)));
    preview()
        .flatMap(Preview::file)
        .flatMap(FileReference::parse)
        .ifPresent(it -> given.put(Preview.VARIABLE, it));
    return given;
  }

  default boolean returnsFiles() {
    return ScriptRules.returnsFiles(Map.of("outputs", outputs()));
  }

  /** The declared outputs by name; empty if the step declares none. */
  default SortedMap<String, DeclaredOutput> declaredOutputs() {
    return DeclaredOutput.allOf(outputs());
  }
}

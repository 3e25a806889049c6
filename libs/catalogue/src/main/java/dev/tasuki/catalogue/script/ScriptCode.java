package dev.tasuki.catalogue.script;

import dev.tasuki.values.json.Json;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Everything that decides what code a step runs. The values of variables are not part of it.
 *
 * @param variables see {@link #variables(Collection, Collection)}
 * @param secrets the names under {@code secrets}
 * @param folder the {@link ScriptFolder#content} in which it starts
 */
public record ScriptCode(
    String script,
    Optional<String> interpreter,
    Optional<String> probe,
    List<String> variables,
    List<String> secrets,
    Optional<String> folder) {
  /**
   * The interpreter that a definition names for a {@link StrictScript}. It is filled in when a
   * runbook is loaded, so digests cover it, and a run that began without it goes on without it.
   */
  public static final String STRICT = "strict-sh";

  public ScriptCode {
    variables = variables.stream().sorted().toList();
    secrets = secrets.stream().sorted().toList();
  }

  /** Code without a folder. */
  public ScriptCode(
      String script,
      Optional<String> interpreter,
      Optional<String> probe,
      List<String> variables,
      List<String> secrets) {
    this(script, interpreter, probe, variables, secrets, Optional.empty());
  }

  /**
   * The names under {@code env} and {@code files}. The latter are marked, so that a script that was
   * allowed for a file cannot be given any path instead.
   */
  public static List<String> variables(Collection<String> env, Collection<String> files) {
    return Stream.concat(env.stream(), files.stream().map("file:"::concat)).toList();
  }

  /** The names under {@code files}. */
  List<String> givenFiles() {
    return variables.stream()
        .filter(it -> it.startsWith("file:"))
        .map(it -> it.substring("file:".length()))
        .toList();
  }

  /** Operators list this digest in {@code tasuki.yml}, so its formula must never change. */
  public String digest() {
    Stream<Object> code =
        Stream.of(script, interpreter.orElse(""), probe.orElse(""), variables, secrets);
    return Json.digest(Stream.concat(code, folder.stream()).toList());
  }

  /** The program and its arguments, to which the path of the script's file is appended. */
  public List<String> command() {
    return isStrict() ? List.of("sh") : words(interpreter.or(() -> shebang(script)).orElse("sh"));
  }

  /** The same for the probe, which is in the script's language unless it has a {@code #!} line. */
  public List<String> probeCommand() {
    return probe.flatMap(ScriptCode::shebang).map(ScriptCode::words).orElseGet(this::command);
  }

  public boolean isStrict() {
    return interpreter.equals(Optional.of(STRICT));
  }

  /** Whether it names no interpreter, and would go on after a failed command if sh ran it. */
  public boolean needsStrictness() {
    return interpreter.isEmpty()
        && shebang(script).isEmpty()
        && (StrictScript.differs(script) || plainProbe().filter(StrictScript::differs).isPresent());
  }

  /** The same code as releases up to 0.6.0 have loaded it. */
  public ScriptCode withoutStrictness() {
    return isStrict()
        ? new ScriptCode(script, Optional.empty(), probe, variables, secrets, folder)
        : this;
  }

  /** The same code in a folder with this content. */
  public ScriptCode in(String content) {
    return new ScriptCode(script, interpreter, probe, variables, secrets, Optional.of(content));
  }

  /** The probe, unless it names its own interpreter. */
  public Optional<String> plainProbe() {
    return probe.filter(text -> shebang(text).isEmpty());
  }

  /** The file that {@link #command} gets. */
  public String runnableScript(List<Long> exitCodes) {
    return isStrict() ? StrictScript.ofStep(script, exitCodes) : script;
  }

  /** The file that {@link #probeCommand} gets. */
  public Optional<String> runnableProbe() {
    return plainProbe().filter(_ -> isStrict()).map(StrictScript::ofProbe).or(() -> probe);
  }

  private static Optional<String> shebang(String text) {
    return text.lines()
        .findFirst()
        .filter(line -> line.startsWith("#!"))
        .map(line -> line.substring(2))
        .filter(line -> !line.isBlank());
  }

  private static List<String> words(String line) {
    return List.of(line.strip().split("\\s+"));
  }
}

package dev.tasuki.cli.importer.rundeck;

import dev.tasuki.runbook.draft.DraftScript;
import dev.tasuki.runbook.draft.DraftStep;
import dev.tasuki.runbook.draft.NotUnderstoodException;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Writes the text of one script step: a command, or a script that is inline, a file or a URL. */
final class JobScript {
  /** Rundeck gives commands to the login shell, which is usually this one. */
  private static final String BASH = "bash";

  private static final Pattern SHELL = Pattern.compile("(?<![\\w.-])(ba|da|k|z)?sh(?![\\w.])");
  private static final Pattern WINDOWS =
      Pattern.compile("(?i)\\b(powershell|cmd|cscript)\\b|\\.(exe|bat)\\b");

  private static final Pattern WINDOWS_LINE =
      Pattern.compile(
          "(?i)^\\h*\"?(?:powershell|cmd|cscript|[^\\s\"]+\\.(?:exe|bat|cmd|ps1))(?![\\w./-])|(?<![\\w%])[a-z]:\\\\\\w{2}|^\\h*(?-i:[A-Z][a-z]+-[A-Z][a-z]\\w+)\\h");
  private static final Pattern WINDOWS_FILE =
      Pattern.compile("(?i)\\.(ps1|bat|cmd|vbs|exe)(?!\\S)");

  /** An interpreter that takes the script's path as its last argument, and keeps the variables. */
  private static final Pattern DIRECT =
      Pattern.compile(
          "(/usr/bin/env +)?([\\w./-]*/)?((ba|da|k|z)?sh|python[0-9.]*|perl|ruby|node|php)( +-[a-bd-z]+)*");

  private static final Pattern SUDO = Pattern.compile("^(\\S*/)?sudo(?=\\s|$)");
  private static final Pattern ONLY_SUDO =
      Pattern.compile("(\\S*/)?sudo(\\s+(-\\w*[ug]\\s+\\S+|-\\S+))*");

  private final Job job;
  private final JobFields command;
  private final DraftScript script;
  private final ScriptWrapper wrapper;
  private final String place;

  JobScript(Job job, JobFields command, DraftScript script, ScriptWrapper wrapper, String place) {
    this.job = job;
    this.command = command;
    this.script = script;
    this.wrapper = wrapper;
    this.place = place;
  }

  /**
   * The step for a command line.
   *
   * @throws NotUnderstoodException if it is for Windows
   */
  DraftStep line(String line) {
    if (WINDOWS_LINE.matcher(line).find()) {
      throw new NotUnderstoodException("rundeck.why.windows");
    }
    ContextReference.IN_SCRIPT
        .matcher(line)
        .results()
        .map(MatchResult::group)
        .distinct()
        .forEach(token ->
            job.notes().decide(job.draft().text("rundeck.todo.literalToken", place, token)));
    return wrapped(words(line));
  }

  /**
   * The step for a script.
   *
   * @throws NotUnderstoodException if it is for Windows
   */
  DraftStep script() {
    String interpreter = command.text("scriptInterpreter").strip();
    String extension = command.text("fileExtension").strip().replaceFirst("^\\.?(?=.)", ".");
    String file = extension + " " + command.peek("scriptfile") + " " + command.peek("scripturl");
    boolean byExtension = interpreter.isEmpty() && !command.peek("script").strip().startsWith("#!");
    if (WINDOWS.matcher(interpreter).find() || (byExtension && WINDOWS_FILE.matcher(file).find())) {
      throw new NotUnderstoodException("rundeck.why.windows");
    }
    extension = extension.replaceAll("[^\\w.-]", "");
    command.skipIf("expandTokenInScriptFile", command.has("script") ? ".*" : "false");
    if (command.has("script")) {
      return inline(interpreter, extension);
    }
    String source = command.text(command.has("scripturl") ? "scripturl" : "scriptfile").strip();
    String quoted = words(ScriptTokens.quoted(source)).replaceAll("^''|''$", "");
    if (command.peekFlag("expandTokenInScriptFile")) {
      job.notes().block(job.draft().text("rundeck.gap.fileTokens", place));
    }
    return source.matches("(?is)https?://.*") || command.has("scripturl")
        ? wrapped(call(interpreter, wrapper.download(script.render(quoted), extension)))
            .decide(job.draft().text("rundeck.todo.url"))
        : wrapped(call(interpreter, quoted)).decide(job.draft().text("rundeck.todo.file"));
  }

  private DraftStep inline(String interpreter, String extension) {
    String source = command.text("script").strip();
    String shebang = source.startsWith("#!") ? source.lines().findFirst().orElseThrow() : "";
    boolean byItself = interpreter.isEmpty() || ONLY_SUDO.matcher(interpreter).matches();
    String language = byItself ? shebang : interpreter;
    boolean shell = language.isEmpty() || SHELL.matcher(language).find();
    String text =
        shell
            ? ScriptTokens.inShell(source, this::requirePlain)
            : ScriptTokens.around(source, script::mask);
    text = language.contains("python") ? ScriptTokens.inPython(text) : text;
    List<String> left =
        ContextReference.IN_SCRIPT
            .matcher(text)
            .results()
            .map(MatchResult::group)
            .distinct()
            .toList();
    if (!left.isEmpty()) {
      job.notes().block(job.draft().text("rundeck.gap.tokens", place, String.join(", ", left)));
    }
    String arguments = command.peek("args").strip();
    boolean direct =
        !wrapper.isNeeded()
            && !command.flag("interpreterArgsQuoted")
            && (interpreter.isEmpty() || DIRECT.matcher(interpreter).matches());
    if (direct && shell) {
      String set =
          arguments.isEmpty() ? "" : "set -- " + words(command.text("args").strip()) + "\n";
      int body = shebang.isEmpty() ? 0 : text.indexOf('\n') + 1;
      return script.shell(
          language.isEmpty() ? BASH : interpreter,
          text.substring(0, body) + set + text.substring(body));
    }
    if (direct && arguments.isEmpty()) {
      return script.step(interpreter, text);
    }
    String saved = (language.isEmpty() ? "#!/usr/bin/env bash\n" : "") + text;
    return wrapped(
        call(interpreter, wrapper.save(shell ? script.render(saved) : saved, extension)));
  }

  /** The shell read the quotes in a pasted value, but it does not read those in a variable. */
  private void requirePlain(String variable) {
    if (job.variables().holdsCode(variable)) {
      job.notes().block(job.draft().text("rundeck.gap.code", place, variable));
    }
  }

  /** The command line that runs a file. */
  private String call(String interpreter, String file) {
    String arguments = words(command.text("args").strip());
    String launcher = words(keepingVariables(interpreter));
    if (launcher.contains("${scriptfile}")) {
      return (launcher.replace("${scriptfile}", file) + " " + arguments).strip();
    }
    String call = (file + " " + arguments).strip();
    boolean quoted = command.flag("interpreterArgsQuoted") && !launcher.isEmpty();
    return (launcher + " " + (quoted ? "\"$(printf '%q ' " + call + ")\"" : call)).strip();
  }

  /**
   * A pasted value survived a change of user, whereas a variable does not by itself. Secrets are
   * not passed through {@code sudo}, because it logs the variables that it keeps.
   */
  private String keepingVariables(String interpreter) {
    List<String> pasted = ContextReference.pasted(command.peek("script"));
    boolean secret = script.hasCredentials() || pasted.stream().anyMatch(script::isSecret);
    boolean sudo = SUDO.matcher(interpreter).find();
    String rest = ONLY_SUDO.matcher(interpreter).replaceFirst("").replaceFirst("<$", "").strip();
    if (sudo && secret) {
      job.notes().block(job.draft().text("rundeck.gap.sudo", place));
    } else if ((secret || !pasted.isEmpty())
        && !rest.isEmpty()
        && !DIRECT.matcher(rest).matches()) {
      job.notes().block(job.draft().text("rundeck.gap.interpreter", place, interpreter));
    }
    String kept = String.join(",", pasted.stream().filter(one -> !script.isSecret(one)).toList());
    return kept.isEmpty()
        ? interpreter
        : SUDO.matcher(interpreter).replaceFirst("$0 --preserve-env=" + kept);
  }

  private String words(String text) {
    return ScriptTokens.inCommand(text, job.variables()::mayBeEmpty);
  }

  private DraftStep wrapped(String line) {
    return script.step(BASH, wrapper.around(script.render(line)));
  }
}

package dev.tasuki.catalogue.script;

import dev.tasuki.catalogue.script.SimpleCommands.Simple;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the files that a script runs by a path relative to the folder in which it starts. Their
 * content is part of neither the runbook nor an approval. This reads only the script's text, so it
 * catches an author's oversight, but not a call that is computed or disguised.
 */
public final class CalledFiles {
  private static final int DEEPEST = 20;
  private static final int LONGEST_PATH = 200;
  private static final Pattern KEYWORD =
      Pattern.compile(
          "if|then|elif|else|while|until|do|[!{]|export|local|readonly|function|\\w*\\(\\)\\{?");
  private static final Pattern WRAPPER =
      Pattern.compile(
          "sudo|doas|env|exec|command|time|timeout|nice|nohup|setsid|stdbuf|xargs|flock|bundle|uv|poetry|npx|aws-vault");
  private static final Pattern ASSIGNMENT = Pattern.compile("(?s)(\\w+)\\+?=(.*)");
  private static final Pattern VARIABLE = Pattern.compile("^\\$\\{?(\\w+)}?");
  private static final Pattern OWN_FOLDER =
      Pattern.compile(
          "^(\\$\\(pwd\\)|\\$\\{(0|BASH_SOURCE\\S*)%/\\*}|(\\$\\(|`)[^/]*dirname [^/]*\\$\\{?(0|BASH_SOURCE)[^/]*[)`])");
  private static final Pattern RELATIVE = Pattern.compile("[\\p{L}\\p{N}_.*][^:=()\\n]*");
  private static final Pattern PRINTED_FILE = Pattern.compile("\\$\\((?:cat |<) *([^\\s)]+)\\)");
  private static final Pattern SQL_INCLUDE =
      Pattern.compile("(?m)^\\h*(?:\\\\ir?|\\\\include|source|\\.read)\\h+([^\\s;]+);?$");
  private static final Pattern FOREIGN_CALL =
      Pattern.compile(
          "\\b(?:(exec\\(open|run_path|require_relative|require(?=[( ]['\"]\\.))|subprocess\\.\\w+|system|popen|(?:exec|spawn)\\w*)[( ]\\s*\\[?\\s*(f?['\"][^])\\n]*)");
  private static final Pattern STRING = Pattern.compile("(['\"])(.*?)\\1");

  private final Set<String> found = new LinkedHashSet<>();
  private final Set<String> written = new HashSet<>();
  private final Set<String> evaluated = new HashSet<>();
  private final Map<String, String> variables = new HashMap<>(Map.of("PWD", "."));

  /** Where {@code cd} has led: empty, or with a slash at its end. */
  private String folder = "";

  private String formerFolder = "";
  private int depth;

  private CalledFiles() {}

  /** The files that the script, its probe and their interpreters call, in that order. */
  public static List<String> of(ScriptCode code) {
    CalledFiles files = new CalledFiles();
    files.script(code.command(), code.script());
    code.probe().ifPresent(probe -> files.script(code.probeCommand(), probe));
    return List.copyOf(files.found);
  }

  private void script(List<String> interpreter, String text) {
    call(interpreter, new Simple());
    if (interpreter.stream().anyMatch(word -> name(word).matches(CodeArguments.SHELLS))) {
      shell(SimpleCommands.of(text));
      return;
    }
    includes(text);
    Matcher call = FOREIGN_CALL.matcher(text.replaceAll("(?m)^\\h*(#|//).*", ""));
    while (call.find()) {
      String line =
          STRING
              .matcher(call.group(2))
              .results()
              .map(it -> it.group(2))
              .collect(Collectors.joining(" "));
      shell(SimpleCommands.of(call.group(1) == null ? line : "source " + line));
    }
  }

  private void shell(List<Simple> commands) {
    if (depth == DEEPEST) {
      return;
    }
    String outer = folder;
    depth++;
    for (Simple command : commands) {
      command.subshells.forEach(this::shell);
      call(fromProgram(command.words), command);
      command.outputs.forEach(file -> written.add(path(file)));
    }
    depth--;
    folder = outer;
  }

  /** Drops the keywords, assignments and wrappers such as sudo that stand before the program. */
  private List<String> fromProgram(List<String> words) {
    boolean wrapped = false;
    String previous = "";
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i);
      Matcher assignment = ASSIGNMENT.matcher(word);
      if (assignment.matches()) {
        variables.put(assignment.group(1), expanded(assignment.group(2)));
      } else if (WRAPPER.matcher(name(word)).matches() && !word.startsWith(".")) {
        wrapped = true;
      } else if (!KEYWORD.matcher(word).matches()
          && !namesFunction(words, i)
          && !(wrapped && belongsToWrapper(word, previous, words.subList(i + 1, words.size())))) {
        return words.subList(i, words.size());
      }
      previous = word;
    }
    return List.of();
  }

  private static boolean namesFunction(List<String> words, int at) {
    return at + 1 < words.size() && List.of("()", "{").contains(words.get(at + 1));
  }

  private static boolean belongsToWrapper(String word, String previous, List<String> rest) {
    return word.matches("-.*|[\\d.]+[smh]?|run|.*\\.lock")
        || previous.matches("-[ugIsav]|flock|timeout")
        || (previous.equals("exec") && !word.contains("/") && rest.indexOf("--") == 0);
  }

  private void call(List<String> words, Simple command) {
    if (words.isEmpty()) {
      return;
    }
    String program = expanded(words.getFirst());
    String name = name(program);
    List<String> arguments = words.subList(1, words.size());
    if (program.contains("/")) {
      add(program);
    }
    CodeArguments.of(name)
        .ifPresent(known -> known.files(arguments, command.inputs).forEach(this::add));
    if (name.equals("popd") || words.equals(List.of("cd", "-"))) {
      folder = formerFolder;
    } else if (name.matches("cd|pushd")) {
      formerFolder = folder;
      folder = (arguments.isEmpty() ? "~" : path(arguments.getLast())).replaceFirst("/?$", "/");
    } else if (name.equals("for") && arguments.size() > 2) {
      variables.put(arguments.getFirst(), expanded(arguments.get(2)));
    } else if (name.equals("make")
        && arguments.stream().noneMatch(it -> it.matches("-[fC].*|--(file|dir|version).*"))) {
      add("Makefile");
    } else if (name.equals("find") && arguments.contains("-exec")) {
      code(String.join(" ", arguments.subList(arguments.indexOf("-exec") + 1, arguments.size())));
    } else if (name.matches("eval|trap")) {
      code(String.join(" ", arguments));
    } else if (name.matches(CodeArguments.SHELLS)) {
      arguments.stream()
          .dropWhile(it -> !it.matches(CodeArguments.SHELL_INLINE))
          .skip(1)
          .findFirst()
          .ifPresent(this::code);
      code(command.hereDocument.toString());
    } else if (name.matches("psql|mysql|mariadb|sqlite3")) {
      arguments.forEach(this::includes);
      includes(command.hereDocument.toString());
    } else if (name.matches("ssh|kubectl|docker")) {
      // The other side's arguments name its own files, but its input comes from here.
      command.inputs.stream()
          .filter(file -> file.matches(".*\\.(sh|bash|py|rb|pl|js|sql)"))
          .forEach(this::add);
    }
  }

  private void code(String text) {
    printedFile(text);
    // Nested substitutions would otherwise be read twice at each level.
    if (evaluated.add(text)) {
      shell(SimpleCommands.of(text));
    }
  }

  private void includes(String sql) {
    printedFile(sql);
    SQL_INCLUDE.matcher(sql).results().forEach(include -> add(include.group(1)));
  }

  private void printedFile(String code) {
    Matcher printed = PRINTED_FILE.matcher(code);
    if (printed.matches()) {
      add(printed.group(1));
    }
  }

  private void add(String word) {
    String path = path(word);
    if (RELATIVE.matcher(path).matches() && !written.contains(path)) {
      found.add(path);
    }
  }

  private String path(String word) {
    String path = expanded(word);
    return RELATIVE.matcher(path).matches()
        ? expanded(folder + path).replace("/./", "/").replaceFirst("^\\./", "")
        : path;
  }

  /**
   * Fills in a leading variable that the script has set. Empty if the word is too long for a path.
   */
  private String expanded(String word) {
    if (word.length() > LONGEST_PATH) {
      return "";
    }
    return VARIABLE
        .matcher(OWN_FOLDER.matcher(word).replaceFirst("."))
        .replaceFirst(
            it -> Matcher.quoteReplacement(variables.getOrDefault(it.group(1), it.group())));
  }

  private static String name(String program) {
    return program.substring(program.lastIndexOf('/') + 1);
  }
}

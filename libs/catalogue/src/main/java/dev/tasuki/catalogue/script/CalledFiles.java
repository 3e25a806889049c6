package dev.tasuki.catalogue.script;

import com.google.common.io.Files;
import dev.tasuki.catalogue.shell.ShellCommand;
import dev.tasuki.catalogue.shell.ShellReader;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the files that a script runs, apart from installed programs, so that an approval can bind
 * their content. This reads only the script's text, so it misses a call that is disguised or made
 * by another file. A program that it does not know is taken to run any script file that it is
 * given.
 */
public final class CalledFiles {
  private static final int DEEPEST = 20;
  private static final int LONGEST_PATH = 400;
  private static final String TOO_LONG = "$…";
  private static final Pattern KEYWORD =
      Pattern.compile(
          "if|then|elif|else|while|until|do|[!{]|export|local|declare|readonly|function|\\w*\\(\\)\\{?");
  private static final Pattern WRAPPER =
      Pattern.compile(
          "sudo|doas|env|exec|command|time|timeout|nice|nohup|setsid|stdbuf|xargs|flock|bundle|poetry|npx|aws-vault|builtin|busybox|chronic|ionice|parallel|pipenv|runuser|systemd-run|watch");
  private static final Pattern ASSIGNMENT = Pattern.compile("(?s)(\\w+)\\+?=(.*)");
  private static final Pattern VARIABLE =
      Pattern.compile("\\$(?:(\\w+)|\\{(\\w+)(?::?[-=]([^{}]*))?})");
  private static final Pattern WORKING_FOLDER =
      Pattern.compile("^(\\$\\(|`)(pwd( -[LP])?|realpath \\.|git rev-parse --show-toplevel)[)`]");
  private static final Pattern OWN_FOLDER =
      Pattern.compile(
          "^(\\$\\{(0|BASH_SOURCE\\S*)%/\\*}|(\\$\\(|`)[^/]*dirname [^/]*\\$\\{?(0|BASH_SOURCE)(/dev/null|[^/])*[)`])");

  /** Stands for the folder in which the script starts, so that every path is absolute. */
  static final String START = "/<start>";

  private static final String HOME = "/<home>";

  /** Paths that hold no stored content, and the files that Tasuki itself hands to the script. */
  private static final Pattern NO_FILE = Pattern.compile("/(dev|proc)/.*|\\$\\{?TASUKI_.*");

  private static final Pattern INSTALLED =
      Pattern.compile("/(usr|snap|nix)/.*|[/$`].*/(s?bin|libexec)/[^/]*|/s?bin/[^/]*");
  private static final Pattern DOWNLOADED =
      Pattern.compile("(?:\\$\\(|`)(?:curl|wget) .*?(\\S+://[^\\s)`]+).*");

  private static final Pattern SCRIPT_FILE = Pattern.compile(".+\\.(" + ShellReader.SCRIPTS + ")");

  /** Programs that take the name of a script without running it. */
  private static final Pattern LOOKS_ONLY =
      Pattern.compile(
          "cat|echo|printf|logger|test|\\[+|ls|stat|file|wc|head|tail|grep|diff|cmp|sha\\d+sum|rm|touch|chmod|chown|tee|git|ps|pgrep|pkill|killall|pm2|systemctl|supervisorctl");

  /** Commands that run a file without naming it, and that file. */
  private static final List<Map.Entry<String, String>> IMPLIED =
      List.of(
          Map.entry("make(?!.* (-[fC]|--(file|dir|version)))( .*)?", "Makefile"),
          Map.entry("just( .*)?", "justfile"),
          Map.entry("(npm|pnpm|yarn) (run|start)( .*)?", "package.json"),
          Map.entry(
              "(terraform|tofu) (apply|destroy)(?!.* \\$\\{?TASUKI_PREVIEW}?$)( .*)?", "*.tf"));

  private static final Pattern RELATIVE =
      Pattern.compile("\\.\\.?/.*|[\\p{L}\\p{N}_.*][^:=()\\n]*");
  private static final Pattern PRINTED_FILE =
      Pattern.compile("(?:\\$\\(|`)(?:cat |<) *([^\\s)`]+)[)`]\\s*");
  private static final Pattern SQL_INCLUDE =
      Pattern.compile("(?m)^\\h*(?:\\\\ir?|\\\\include|source|\\.read)\\h+([^\\s;]+);?$");
  private static final Pattern FOREIGN_CALL =
      Pattern.compile(
          "\\b(?:(exec\\(open|run_path|require_relative|require(?=[( ]['\"]\\.))|subprocess\\.\\w+|system|popen|(?:exec|spawn)\\w*)[( ]\\s*\\[?\\s*(f?['\"][^])\\n]*)");
  private static final Pattern FOREIGN_PATH =
      Pattern.compile("['\"`](\\.\\.?/[^\\s'\"`]{1,200}\\.(?:" + ShellReader.SCRIPTS + "))\\b");
  private static final Pattern STRING = Pattern.compile("(['\"])(.*?)\\1");

  private final Set<String> found = new LinkedHashSet<>();
  private final Set<String> unbindable = new LinkedHashSet<>();
  private final Set<String> written = new HashSet<>();
  private final ReplacedFiles replaced = new ReplacedFiles();
  private final Set<String> evaluated = new HashSet<>();
  private final Map<String, String> variables = new HashMap<>();

  /** Where {@code cd} has led. */
  private String folder = START;

  private String formerFolder = START;
  private int depth;

  private CalledFiles() {}

  /**
   * Reads the script, its probe and their interpreters, in that order.
   *
   * @param env the values of the step's variables, as far as they are known
   */
  public static CalledFiles of(ScriptCode code, Map<String, String> env) {
    CalledFiles files = new CalledFiles();
    files.variables.put("HOME", HOME);
    code.givenFiles().forEach(name -> files.variables.put(name, "/dev/" + name));
    code.folder().ifPresent(_ -> files.variables.put("TASUKI_FOLDER", START));
    files.variables.putAll(env);
    files.script(code.command(), code.script());
    code.probe().ifPresent(probe -> files.script(code.probeCommand(), probe));
    if (code.folder().isPresent()) {
      files.dropCarried();
    }
    return files;
  }

  /** The folder's digest binds what lies in it. What lies around its copy is not known. */
  private void dropCarried() {
    for (String path : List.copyOf(found)) {
      if (path.startsWith(START)) {
        found.remove(path);
        if (!Files.simplifyPath(path).startsWith(START)) {
          unbindable.add(path);
        }
      }
    }
  }

  /**
   * The paths that can be read beforehand. Each is relative, absolute or begins with {@code ~/}.
   */
  public List<String> paths() {
    return found.stream().map(CalledFiles::shown).toList();
  }

  /** The files that the script replaces before it runs them, or whose path is computed. */
  public List<String> unbindable() {
    return unbindable.stream().map(CalledFiles::shown).toList();
  }

  /** Those of its {@link #paths} that an earlier script writes or replaces. */
  public List<String> replacedBy(CalledFiles earlier) {
    return found.stream()
        .filter(path -> earlier.written.contains(path) || earlier.replaced.include(path))
        .map(CalledFiles::shown)
        .toList();
  }

  private static String shown(String path) {
    return path.equals(START) ? "." : path.replace(START + "/", "").replace(HOME, "~");
  }

  private void script(List<String> interpreter, String text) {
    call(interpreter, new ShellCommand());
    if (interpreter.stream().anyMatch(word -> name(word).matches(CodeArguments.SHELLS))) {
      shell(ShellReader.commands(text));
      return;
    }
    includes(text);
    foreign(text);
  }

  /** Reads code in a language other than the shell's. */
  private void foreign(String text) {
    String code = text.replaceAll("(?m)^\\h*(#|//).*", "");
    Matcher call = FOREIGN_CALL.matcher(code);
    while (call.find()) {
      String line =
          STRING
              .matcher(call.group(2))
              .results()
              .map(it -> it.group(2))
              .collect(Collectors.joining(" "));
      shell(ShellReader.commands(call.group(1) == null ? line : "source " + line));
    }
    FOREIGN_PATH.matcher(code).results().forEach(it -> add(it.group(1)));
  }

  private void shell(List<ShellCommand> commands) {
    if (depth == DEEPEST) {
      return;
    }
    String outer = folder;
    depth++;
    for (ShellCommand command : commands) {
      command.subshells().forEach(this::shell);
      call(fromProgram(command.words()), command);
      command.outputs().forEach(file -> written.add(path(file)));
    }
    depth--;
    folder = outer;
  }

  /** Drops the keywords, assignments and wrappers such as sudo that stand before the program. */
  private List<String> fromProgram(List<String> words) {
    boolean wrapped = false;
    boolean locks = false;
    String previous = "";
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i);
      Matcher assignment = ASSIGNMENT.matcher(word);
      if (assignment.matches()) {
        assign(assignment.group(1), assignment.group(2));
      } else if (WRAPPER.matcher(name(word)).matches() && !word.startsWith(".")) {
        wrapped = true;
        locks = name(word).equals("flock");
      } else if (locks && !word.matches("-.*|[\\d.]+")) {
        locks = false;
      } else if (!KEYWORD.matcher(word).matches()
          && !namesFunction(words, i)
          && !(wrapped && belongsToWrapper(word, previous, words.subList(i + 1, words.size())))) {
        return words.subList(i, words.size());
      }
      previous = word;
    }
    return List.of();
  }

  private void assign(String name, String value) {
    String expanded = expanded(value);
    variables.put(name, expanded);
    if (name.equals("PATH")) {
      Stream.of(expanded.split(":", -1))
          .filter(entry -> !entry.contains("$") && path(entry).startsWith(START))
          .forEach(entry -> add(entry + "/*"));
    }
  }

  private static boolean namesFunction(List<String> words, int at) {
    return at + 1 < words.size() && List.of("()", "{").contains(words.get(at + 1));
  }

  private static boolean belongsToWrapper(String word, String previous, List<String> rest) {
    return word.matches("-.*|[\\d.]+[smh]?|run")
        || previous.matches("-[ugIsavCd]|--user|timeout")
        || (previous.equals("exec") && !word.contains("/") && rest.indexOf("--") == 0);
  }

  private void call(List<String> words, ShellCommand command) {
    if (words.isEmpty()) {
      return;
    }
    String program = expanded(words.getFirst());
    String name = name(program);
    List<String> arguments = words.subList(1, words.size());
    if (words.getFirst().startsWith("$") && program.matches("[^$`]* .*")) {
      code(program);
    } else if (program.contains("/") && !program.matches("(?s).*[)`]") && !isInstalled(program)) {
      add(program);
    }
    Optional<CodeArguments> known = CodeArguments.of(name);
    known.ifPresent(it -> it.files(arguments, command.inputs()).forEach(this::add));
    String line = (name + " " + String.join(" ", arguments)).strip();
    IMPLIED.stream().filter(it -> line.matches(it.getKey())).forEach(it -> add(it.getValue()));
    if (name.equals("popd") || words.equals(List.of("cd", "-"))) {
      folder = formerFolder;
    } else if (name.matches("cd|pushd")) {
      String next = arguments.isEmpty() ? HOME : path(arguments.getLast());
      formerFolder = folder;
      folder = next;
    } else if (name.equals("for") && arguments.size() > 2) {
      variables.put(arguments.getFirst(), expanded(arguments.get(2)));
    } else if (name.equals("find")) {
      code(
          arguments.stream()
              .dropWhile(it -> !it.matches("-exec(dir)?"))
              .skip(1)
              .collect(Collectors.joining(" ")));
    } else if (name.matches("eval|trap")) {
      code(String.join(" ", arguments));
    } else if (name.matches(CodeArguments.SHELLS)) {
      arguments.stream()
          .dropWhile(it -> !it.matches(CodeArguments.SHELL_INLINE))
          .skip(1)
          .findFirst()
          .ifPresent(this::code);
      code(command.hereDocument());
    } else if (name.matches("psql|mysql|mariadb|sqlite3")) {
      arguments.forEach(this::includes);
      includes(command.hereDocument());
    } else if (name.matches("ssh|kubectl|docker")) {
      // The other side's arguments name its own files, but its input comes from here.
      command.inputs().stream().filter(ShellReader::isCode).forEach(this::add);
      arguments.forEach(this::printedFile);
    } else if (known.isPresent()) {
      arguments.stream().filter(it -> it.contains("(")).forEach(this::foreign);
      foreign(command.hereDocument());
    } else if (!LOOKS_ONLY.matcher(name).matches() || passesOn(name, command)) {
      guess(name, arguments);
    }
    replaced.note(name, arguments, command.outputs(), this::path);
  }

  private static boolean isInstalled(String program) {
    return INSTALLED.matcher(program).matches()
        && !program.startsWith(START)
        && !program.startsWith(HOME)
        && !SCRIPT_FILE.matcher(program).matches();
  }

  /** A file that is copied from beside the script will be run somewhere. Other copies are data. */
  private void guess(String program, List<String> arguments) {
    boolean copies = program.matches(ReplacedFiles.COPIES);
    arguments.stream()
        .limit(Math.max(0, arguments.size() - (copies ? 1 : 0)))
        .filter(it -> !it.matches("(?s).*[(`].*") && !program.matches("curl|wget"))
        .flatMap(it -> Stream.of(expanded(it).split("[\\s=]+", -1)))
        .filter(SCRIPT_FILE.asMatchPredicate())
        .filter(it -> path(it).startsWith(copies ? START : "/") && !isComputed(path(it)))
        .forEach(this::add);
  }

  /** Whether it copies its files into another file, or into a substitution. */
  private boolean passesOn(String program, ShellCommand command) {
    return program.equals("cat") && (depth > 1 || !command.outputs().isEmpty());
  }

  private void code(String text) {
    printedFile(expanded(text));
    // Nested substitutions would otherwise be read twice at each level.
    if (evaluated.add(text)) {
      shell(ShellReader.commands(text));
    }
  }

  private void includes(String sql) {
    printedFile(expanded(sql));
    SQL_INCLUDE.matcher(sql).results().forEach(include -> add(include.group(1)));
  }

  private void printedFile(String code) {
    Matcher printed = PRINTED_FILE.matcher(code);
    if (printed.matches()) {
      add(printed.group(1));
    }
    Matcher downloaded = DOWNLOADED.matcher(code);
    if (downloaded.matches()) {
      add(downloaded.group(1));
    }
  }

  private void add(String word) {
    String path = path(word);
    if (NO_FILE.matcher(path).matches()) {
      return;
    }
    boolean own = written.contains(path);
    if ((path.matches("[/$`].*") && replaced.include(path)) || (!own && isComputed(path))) {
      unbindable.add(path);
    } else if (!own && path.startsWith("/")) {
      found.add(path);
    }
  }

  private static boolean isComputed(String path) {
    return path.matches("(?s)~.*|.*([$`]|://|\\{.*,.*}).*");
  }

  private String path(String word) {
    String path = expanded(word).replaceFirst("^~(?=/|$)", HOME);
    if (path.contains("://")) {
      return path;
    }
    return expanded(RELATIVE.matcher(path).matches() ? folder + "/" + path : path)
        .replaceAll("/(\\.?/)+", "/")
        .replaceFirst("(?<=.)/\\.?$", "");
  }

  /**
   * Fills in the variables that are known. A word that is too long for a path counts as computed.
   */
  private String expanded(String word) {
    if (word.length() > LONGEST_PATH) {
      return TOO_LONG;
    }
    String placed =
        WORKING_FOLDER
            .matcher(OWN_FOLDER.matcher(word).replaceFirst(START))
            .replaceFirst(Matcher.quoteReplacement(folder));
    String filled = VARIABLE.matcher(placed).replaceAll(it -> Matcher.quoteReplacement(value(it)));
    return filled.length() > LONGEST_PATH ? TOO_LONG : filled;
  }

  private String value(MatchResult variable) {
    String name = variable.group(1) == null ? variable.group(2) : variable.group(1);
    return switch (name) {
      case "PWD" -> folder;
      case "OLDPWD" -> formerFolder;
      default ->
          variables.getOrDefault(
              name, variable.group(3) == null ? variable.group() : variable.group(3));
    };
  }

  private static String name(String program) {
    return program.substring(program.lastIndexOf('/') + 1);
  }
}

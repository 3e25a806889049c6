package dev.tasuki.catalogue.script;

import dev.tasuki.catalogue.shell.ShellReader;
import dev.tasuki.catalogue.shell.ShellToken;
import dev.tasuki.catalogue.shell.ShellToken.Kind;
import dev.tasuki.catalogue.shell.ShellToken.Nested;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Makes a shell script stop at its first failed command. The shell's own options cannot do that:
 * dash has no {@code pipefail}, which also takes {@code | head} for a failure, and {@code set -e}
 * passes over {@code a && b} and over a substitution in an argument. So this follows the shell's
 * grammar, and decides where {@link InsertedChecks} go.
 *
 * <p>Open runs rely on what it does to their scripts. Other rules need another name than {@link
 * ScriptCode#STRICT}.
 */
public final class StrictScript {
  private static final int DEEPEST = 60;
  private static final Pattern CLOSER = Pattern.compile("then|elif|else|fi|do|done|esac|}");
  private static final Pattern FUNCTION = Pattern.compile("[\\w.:-]*\\(\\h*\\)\\{?");
  private static final Pattern ASSIGNMENT = Pattern.compile("(?s)\\w+\\+?=.*");

  /** A test looks at what its substitutions print, whatever their exit codes are. */
  private static final Pattern TEST = Pattern.compile("(?s)(\\[\\[?|test) .*|\\(\\(.*");

  /** Before {@code &&}, these ask a question, to which "no" is not a failure. */
  private static final Pattern QUESTION =
      Pattern.compile(
          TEST + "|(type|which|pgrep|command -v) .*|[ef]?grep( .*)? (-\\w*q|--quiet).*");

  private static final Pattern JUMP = Pattern.compile("(?s)(break|continue|exit|return)( .*)?");
  private static final Pattern SUCCEEDS = Pattern.compile(JUMP + "|(true|:|set)( .*)?");

  record Span(int from, int to) {}

  /**
   * A command or a pipeline.
   *
   * @param words those of its last command; empty if that is a compound one
   * @param canFail whether it can fail without a check inside it noticing
   * @param lastChecks the checks after its last statements, unless its exit code is used instead
   */
  private record Part(Span span, String words, boolean canFail, List<Runnable> lastChecks) {}

  /** What the script has chosen with {@code set}, up to the end of the block. */
  private record Options(boolean stops, boolean goesOn, boolean pipefail) {}

  private final String script;
  private final InsertedChecks checks;
  private Deque<ShellToken> tokens = new ArrayDeque<>();
  private Options options = new Options(false, false, false);
  private boolean inFunction;
  private int depth;
  private int end;
  private boolean differs;

  /** How many checks only repeat the script's own {@code set -e}. */
  private int repeating;

  private StrictScript(String script, boolean probe) {
    this.script = script;
    this.checks = new InsertedChecks(script, probe);
  }

  public static boolean canFollow(String script) {
    return read(script, false).isPresent();
  }

  /** Whether sh may run it otherwise than Tasuki does. */
  static boolean differs(String script) {
    return read(script, false).map(it -> it.differs).orElse(true);
  }

  static String ofStep(String script, List<Long> exitCodes) {
    return text(script, exitCodes, false);
  }

  static String ofProbe(String script) {
    return text(script, List.of(), true);
  }

  private static String text(String script, List<Long> exitCodes, boolean probe) {
    StrictScript read = read(script, probe).orElseThrow(StrictScript::unclear);
    return read.differs ? read.checks.text(exitCodes) : script;
  }

  private static Optional<StrictScript> read(String script, boolean probe) {
    StrictScript reader = new StrictScript(script, probe);
    try {
      reader.whole(ShellReader.tokens(script).orElseThrow(StrictScript::unclear));
      return Optional.of(reader);
    } catch (RunbookException _) {
      return Optional.empty();
    }
  }

  /** Reads a script or a subshell, whose exit code is that of its last statement. */
  private void whole(List<ShellToken> all) {
    Deque<ShellToken> outer = tokens;
    int outerEnd = end;
    tokens = new ArrayDeque<>(all);
    var _ = block(true);
    require(tokens.isEmpty());
    tokens = outer;
    end = outerEnd;
  }

  /** Reads statements, and returns the checks of the last one. A condition is not checked. */
  private List<Runnable> block(boolean checked) {
    Options outer = options;
    require(++depth < DEEPEST);
    List<Runnable> last = List.of();
    for (skipLineEnds(); !atEndOfBlock(); skipLineEnds()) {
      last.forEach(Runnable::run);
      List<Runnable> own = statement();
      last = checked ? own : List.of();
      var _ = take(";") || take("&");
    }
    depth--;
    options = outer;
    return last;
  }

  private boolean atEndOfBlock() {
    return tokens.isEmpty() || isAt(Kind.PATTERN) || CLOSER.matcher(next()).matches();
  }

  /** Reads pipelines that are joined by {@code &&} and {@code ||}. */
  private List<Runnable> statement() {
    List<Runnable> edits = new ArrayList<>();
    List<Part> parts = new ArrayList<>();
    List<Span> joints = new ArrayList<>();
    while (true) {
      int before = repeating;
      parts.add(pipeline(edits));
      if (!take("&&") && !take("||")) {
        break;
      }
      joints.add(new Span(end - 2, end));
      ignoredBySetE(before);
      skipLineEnds();
    }
    boolean background = next().equals("&");
    // With the edits, $! would name another process than the one that the script wants to kill.
    if (!options.goesOn() && !(background && script.contains("kill"))) {
      differs |= !edits.isEmpty();
      edits.forEach(Runnable::run);
    }
    if (options.goesOn() || background) {
      return List.of();
    }
    List<Runnable> last = new ArrayList<>(parts.getLast().lastChecks());
    boolean stops = options.stops();
    boolean returns = inFunction;
    last.add(() -> check(parts, joints, stops, returns));
    return List.copyOf(last);
  }

  private void check(List<Part> parts, List<Span> joints, boolean stops, boolean returns) {
    Span all = new Span(parts.getFirst().span().from(), parts.getLast().span().to());
    int first = joints.size();
    while (first > 0 && script.startsWith("&&", joints.get(first - 1).from())) {
      first--;
    }
    boolean jumps = JUMP.matcher(parts.getLast().words()).matches();
    List<Integer> questions = new ArrayList<>();
    for (int i = first; i < joints.size(); i++) {
      if (QUESTION.matcher(parts.get(i).words()).matches()) {
        questions.add(i);
      }
    }
    boolean failsMidway = !jumps && questions.size() < joints.size() - first;
    if (!failsMidway && !parts.getLast().canFail()) {
      return;
    }
    for (int i : questions.reversed()) {
      int from = i == first ? all.from() : parts.get(i).span().from();
      checks.makeCondition(new Span(from, all.to()), joints.get(i));
    }
    checks.stopAfter(all, returns);
    differs |= failsMidway || !stops;
    repeating++;
  }

  /** The shell ignores {@code set -e} inside whatever it takes an exit code from. */
  private void ignoredBySetE(int repeatingBefore) {
    differs |= repeating > repeatingBefore;
  }

  private Part pipeline(List<Runnable> edits) {
    int from = start();
    int before = repeating;
    boolean negated = take("!");
    List<Part> commands = new ArrayList<>(List.of(command(edits)));
    while (take("|")) {
      skipLineEnds();
      commands.add(command(edits));
    }
    Part last = commands.getLast();
    if (commands.size() > 1 && !options.pipefail()) {
      require(checks.canCheckPipelines());
      edits.add(() -> checks.checkPipeline(commands.stream().map(Part::span).toList()));
    }
    if (negated) {
      ignoredBySetE(before);
      // It asks a question as a test does, and set -e passes over it.
      return new Part(new Span(from, end), "test !", true, List.of(() -> differs = true));
    }
    return commands.size() == 1
        ? last
        : new Part(new Span(from, end), last.words(), true, List.of());
  }

  private Part command(List<Runnable> edits) {
    int from = start();
    if (take("function") || namesFunction()) {
      return function(from);
    }
    List<ShellToken> own = new ArrayList<>();
    Optional<List<Runnable>> compound = compound(own);
    int head = own.size();
    boolean inTest = false;
    while (!tokens.isEmpty()
        && (inTest || (inCommand() && !(compound.isPresent() && atEndOfBlock())))) {
      inTest = own.isEmpty() ? next().equals("[[") : inTest && !next().equals("]]");
      own.add(advance());
    }
    require(
        compound.isPresent()
            || (!own.isEmpty() && !CLOSER.matcher(written(own.getFirst())).matches()));
    Span span = new Span(from, end);
    String words =
        compound.isPresent()
            ? ""
            : own.stream().map(this::written).collect(Collectors.joining(" "));
    boolean assigns = compound.isEmpty() && own.stream().allMatch(this::isAssignment);
    List<Span> substitutions = TEST.matcher(words).matches() ? List.of() : substitutions(own);
    // An assignment has the exit code of its substitution anyway. Moving one would change $?.
    if (substitutions.size() > (assigns ? 1 : 0) && !words.contains("$?")) {
      edits.add(() -> checks.evaluateFirst(span, substitutions));
    }
    if (words.startsWith("set ")) {
      options = chosen(words);
    }
    boolean canFail =
        compound.isPresent()
            ? own.size() > head || script.charAt(from) == '('
            : !(assigns || SUCCEEDS.matcher(words).matches())
                || own.stream()
                    .anyMatch(it ->
                        it.kind() == Kind.REDIRECTION
                            || (assigns && written(it).matches("(?s).*(\\$\\((?!\\()|`).*")));
    return new Part(span, words, canFail || !substitutions.isEmpty(), compound.orElse(List.of()));
  }

  private Options chosen(String set) {
    boolean on = set.matches("set( [-+]?\\w+)* (-\\w*e\\w*|-o errexit)( .*)?");
    boolean off = set.matches("set( [-+]?\\w+)* (\\+\\w*e\\w*|\\+o errexit)( .*)?");
    return new Options(
        on || (options.stops() && !off),
        off || (options.goesOn() && !on),
        set.matches(".* pipefail( .*)?")
            ? set.matches(".* -\\w*o pipefail.*")
            : options.pipefail());
  }

  /**
   * Reads a compound command, if one begins here, and returns the checks of its last statements.
   *
   * @param head gets the words after {@code for} or {@code case}
   */
  private Optional<List<Runnable>> compound(List<ShellToken> head) {
    List<Runnable> last = new ArrayList<>();
    if (take("if")) {
      do {
        condition("then");
        last.addAll(block(true));
      } while (take("elif"));
      last.addAll(take("else") ? block(true) : List.of());
      require(take("fi"));
    } else if (take("while") || take("until")) {
      condition("do");
      loopBody();
    } else if (take("for") || take("select")) {
      while (inCommand() && !(head.size() == 1 && next().equals("do"))) {
        head.add(advance());
      }
      var _ = take(";");
      skipLineEnds();
      require(take("do"));
      loopBody();
    } else if (take("case")) {
      while (inCommand()) {
        head.add(advance());
      }
      while (isAt(Kind.PATTERN)) {
        var _ = advance();
        last.addAll(block(true));
      }
      require(take("esac"));
    } else if (take("{")) {
      last.addAll(block(true));
      require(take("}"));
    } else if (next().startsWith("(") && !next().startsWith("((")) {
      whole(advance().nested().getFirst().tokens());
    } else {
      return Optional.empty();
    }
    return Optional.of(last);
  }

  private void condition(String closer) {
    int before = repeating;
    var _ = block(false);
    ignoredBySetE(before);
    require(take(closer));
  }

  private void loopBody() {
    block(true).forEach(Runnable::run);
    require(take("done"));
  }

  private boolean namesFunction() {
    return tokens.stream()
        .limit(next().matches("[\\w.:-]+") && !next().matches("if|while|until") ? 2 : 1)
        .map(this::written)
        .anyMatch(
            it -> FUNCTION.matcher(it).matches() && (it.equals(next()) || it.startsWith("(")));
  }

  private Part function(int from) {
    int before = repeating;
    boolean outer = inFunction;
    inFunction = true;
    String name = written(advance());
    name += FUNCTION.matcher(next()).matches() ? written(advance()) : "";
    if (name.endsWith("{")) {
      tokens.addFirst(new ShellToken(Kind.WORD, end - 1, end, List.of()));
    }
    skipLineEnds();
    require(compound(new ArrayList<>()).isPresent());
    while (inCommand() && !atEndOfBlock()) {
      var _ = advance();
    }
    inFunction = outer;
    ignoredBySetE(before);
    return new Part(new Span(from, end), "", false, List.of());
  }

  /** Reads the substitutions of a command, and returns those that can be run before it. */
  private List<Span> substitutions(List<ShellToken> command) {
    List<Span> found = new ArrayList<>();
    List<String> assigned = new ArrayList<>();
    for (ShellToken token : command) {
      for (Nested nested : token.nested()) {
        String text = script.substring(nested.from(), nested.to());
        // Inside backquotes, these two escapes mean something else at each level.
        require(!text.matches("(?s)`.*\\\\[`\"].*"));
        if (text.startsWith("$((")) {
          nested
              .tokens()
              .forEach(it -> it.nested().forEach(sum -> found.addAll(substitutions(sum.tokens()))));
        } else if (!text.startsWith("(") && !options.goesOn()) {
          int before = repeating;
          whole(nested.tokens());
          ignoredBySetE(before);
          if (!isAssignment(token) || assigned.stream().noneMatch(text::contains)) {
            found.add(new Span(nested.from(), nested.to()));
          }
        }
      }
      if (isAssignment(token)) {
        assigned.add(written(token).replaceFirst("(?s)\\W.*", ""));
      }
    }
    return found;
  }

  private boolean isAssignment(ShellToken token) {
    return ASSIGNMENT.matcher(written(token)).matches();
  }

  private boolean inCommand() {
    return isAt(Kind.WORD) || isAt(Kind.REDIRECTION);
  }

  private boolean isAt(Kind kind) {
    return !tokens.isEmpty() && tokens.getFirst().kind() == kind;
  }

  private void skipLineEnds() {
    while (next().equals("\n") && isAt(Kind.SEPARATOR)) {
      tokens.removeFirst();
    }
  }

  private boolean take(String expected) {
    boolean found = next().equals(expected);
    if (found) {
      var _ = advance();
    }
    return found;
  }

  private ShellToken advance() {
    require(!tokens.isEmpty());
    end = tokens.getFirst().to();
    return tokens.removeFirst();
  }

  private int start() {
    require(!tokens.isEmpty());
    return tokens.getFirst().from();
  }

  private String next() {
    return tokens.isEmpty() ? "" : written(tokens.getFirst());
  }

  private String written(ShellToken token) {
    return script.substring(token.from(), token.to());
  }

  private static void require(boolean understood) {
    if (!understood) {
      throw unclear();
    }
  }

  private static RunbookException unclear() {
    return new RunbookException(
        RunbookError.INPUT_INVALID, Text.of("script-step.unclear", "script"));
  }
}

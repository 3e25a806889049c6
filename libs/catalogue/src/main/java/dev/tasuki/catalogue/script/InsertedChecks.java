package dev.tasuki.catalogue.script;

import dev.tasuki.catalogue.script.StrictScript.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The text of a script with the checks that {@link StrictScript} inserts. They are POSIX shell, add
 * no line, and stay out of the trace of {@code set -x} as far as they can.
 */
final class InsertedChecks {
  /**
   * Each command of a pipeline reports its position and exit code before it closes its pipes. So a
   * writer's error comes from a closed pipe only if its reader has reported first. The codes are
   * those of SIGPIPE, curl, Python and xargs.
   */
  private static final String FUNCTIONS =
      """
      _tasuki_ok() { _tasuki_code=$1; return "$1"; };
      _tasuki_stop() {
        [ "$_tasuki_code" = 141 ] || echo "tasuki: line $1 failed with exit code $_tasuki_code" >&2;
        case "<listed>" in *" $_tasuki_code "*) return <unlisted>;; esac; return "$_tasuki_code"; };
      _tasuki_pipe() { _tasuki_seen=' ' _tasuki_first=$1 _tasuki_code=0 _tasuki_left=$1;
        while IFS=' ' read -r _tasuki_at _tasuki_end; do
          _tasuki_left=$((_tasuki_left - 1)) _tasuki_seen="$_tasuki_seen$_tasuki_at ";
          case $_tasuki_seen in *" $((_tasuki_at + 1)) "*)
            case $_tasuki_end in 141|23|120|125) continue;; esac;; esac;
          if [ "$_tasuki_end" != 0 ] && [ "$_tasuki_at" -le "$_tasuki_first" ];
          then _tasuki_first=$_tasuki_at _tasuki_code=$_tasuki_end; fi;
        done;
        [ "$_tasuki_left" = 0 ] || return 137; <writer-failed> return "$_tasuki_code"; };
      """
          .replaceAll("\\s+", " ");

  /** Otherwise a probe would take {@code curl | grep} for "no" while the service is down. */
  private static final String END_PROBE =
      """
      [ "$_tasuki_first" = "$1" ] || { echo "tasuki: command $_tasuki_first of a pipeline failed \
      with exit code $_tasuki_code" >&2; kill -s KILL $$; };\
      """;

  private final String script;
  private final boolean probe;

  /** For each character of the script, what stands in its place. */
  private final String[] pieces;

  /** The descriptors that the script does not mention. A pipeline needs two. */
  private final List<Integer> free;

  InsertedChecks(String script, boolean probe) {
    this.probe = probe;
    this.script = script;
    this.pieces = script.chars().mapToObj(c -> String.valueOf((char) c)).toArray(String[]::new);
    this.free =
        IntStream.of(7, 6, 8, 5, 4, 3, 9)
            .filter(it -> !Pattern.compile("\\b" + it + "[<>]|&" + it).matcher(script).find())
            .boxed()
            .toList();
  }

  /** Leaves the script, or the function, if the statement has failed. */
  void stopAfter(Span statement, boolean inFunction) {
    long line = script.chars().limit(statement.from()).filter(c -> c == '\n').count() + 1;
    surround(
        statement,
        "",
        "; { _tasuki_ok $?; } 2>/dev/null || _tasuki_stop %d || %s $?"
            .formatted(line, inFunction ? "return" : "exit"));
  }

  /** Turns {@code test && rest} into an {@code if}. */
  void makeCondition(Span all, Span and) {
    var _ = cut(and);
    pieces[and.from()] = "; then ";
    surround(all, "if ", "; fi");
  }

  /** Runs the substitutions before their command, which runs only if they succeed. */
  void evaluateFirst(Span command, List<Span> substitutions) {
    StringBuilder first = new StringBuilder("{ ");
    for (Span substitution : substitutions) {
      String variable = "_tasuki_" + substitution.from();
      first.append(variable).append('=').append(cut(substitution)).append(" && ");
      pieces[substitution.from()] = "${" + variable + "}";
    }
    surround(command, first.toString(), "; }");
  }

  boolean canCheckPipelines() {
    return free.size() >= 2;
  }

  /** Gives a pipeline the exit code of its first failed command. */
  void checkPipeline(List<Span> commands) {
    int codes = free.get(0);
    int output = free.get(1);
    for (int i = 1; i <= commands.size(); i++) {
      Span command = commands.get(i - 1);
      boolean readsCode = script.substring(command.from(), command.to()).contains("$?");
      surround(
          command,
          "( { trap '{ echo %d $? >&%d; exit 0; } 2>/dev/null' EXIT; } 2>/dev/null; ( %s"
              .formatted(i, codes, readsCode ? "_tasuki_ok $_tasuki_was && :; " : ""),
          " ) %d>&- %d>&- )".formatted(codes, output));
    }
    surround(
        new Span(commands.getFirst().from(), commands.getLast().to()),
        // BusyBox takes back the redirections of a block before it runs a trap, but not this one.
        "{ { { _tasuki_was=$?; exec %d>&1; } 2>/dev/null; ".formatted(codes),
        " >&%d; } | { _tasuki_pipe %d; }%s; } %d>&1"
            .formatted(output, commands.size(), probe ? "" : " 2>/dev/null", output));
  }

  /**
   * The whole file.
   *
   * @param exitCodes those that mean success, with which a script that stops early must not end
   */
  String text(List<Long> exitCodes) {
    List<Long> unlisted = new ArrayList<>(LongStream.rangeClosed(1, 255).boxed().toList());
    unlisted.removeAll(exitCodes);
    String listed =
        exitCodes.stream().map(Object::toString).collect(Collectors.joining(" ", " ", " "));
    return FUNCTIONS
            .replace("<listed>", unlisted.isEmpty() ? "" : listed)
            .replace("<unlisted>", unlisted.isEmpty() ? "1" : unlisted.getLast().toString())
            .replace("<writer-failed>", probe ? END_PROBE : "")
        + String.join("", pieces);
  }

  private void surround(Span span, String before, String after) {
    pieces[span.from()] = before + pieces[span.from()];
    pieces[span.to() - 1] += after;
  }

  private String cut(Span span) {
    StringBuilder text = new StringBuilder();
    for (int i = span.from(); i < span.to(); i++) {
      text.append(pieces[i]);
      pieces[i] = "";
    }
    return text.toString();
  }
}

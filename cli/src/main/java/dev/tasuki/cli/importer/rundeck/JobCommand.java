package dev.tasuki.cli.importer.rundeck;

import dev.tasuki.cli.importer.draft.DraftText;
import java.util.List;
import java.util.stream.Stream;

/**
 * An entry of a job's sequence, or the error handler of one.
 *
 * @param place where it stands, for users
 * @param id that its step would like to have
 */
record JobCommand(JobFields fields, String place, String id) {
  private static final List<String> SOURCES = List.of("script", "scriptfile", "scripturl");

  /** Whether it is the plug-in that runs a command on Rundeck's own server. */
  boolean isLocal() {
    return fields.peek("type").equals("localexec") && fields.fields("configuration").has("command");
  }

  boolean isLine() {
    return !fields.peek("exec").isBlank() || isLocal();
  }

  boolean isScript() {
    return SOURCES.stream().anyMatch(key -> !fields.peek(key).isBlank());
  }

  boolean isReference() {
    return fields.has("jobref");
  }

  /** Whether Rundeck runs it once for each node. */
  boolean isNodeStep() {
    boolean said =
        isReference() ? fields.fields("jobref").flag("nodeStep") : fields.flag("nodeStep");
    return said || isScript() || !fields.peek("exec").isBlank();
  }

  String line() {
    if (isLocal()) {
      fields.skip("type");
      return fields.fields("configuration").text("command").strip();
    }
    return fields.text("exec").strip();
  }

  /** Its description, or else its first line that says something. */
  String title() {
    String description = fields.text("description");
    Stream<String> lines =
        Stream.of(
                description,
                fields.peek("exec"),
                isLocal() ? fields.fields("configuration").peek("command") : fields.peek("type"),
                fields.peek("scriptfile"),
                fields.peek("scripturl"),
                isReference() ? fields.fields("jobref").peek("name") : "",
                place)
            .filter(text -> !text.isBlank());
    String first = lines.findFirst().orElseThrow();
    return DraftText.line(
        DraftText.masked(ContextReference.IN_COMMAND.matcher(first).replaceAll("<$1>")), 100);
  }

  /** The context variables that it names, without those of its error handler. */
  List<String> variables() {
    Stream<String> texts =
        Stream.of("exec", "script", "scriptfile", "scripturl", "args", "scriptInterpreter")
            .map(fields::peek);
    String inner =
        isLocal()
            ? fields.fields("configuration").peek("command")
            : isReference() ? fields.fields("jobref").peek("args") : "";
    return ContextReference.all(String.join("\n", texts.toList()) + "\n" + inner);
  }
}

package dev.tasuki.cli.importer.rundeck;

import dev.tasuki.cli.importer.draft.DraftText;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * An entry of a job's sequence, or the error handler of one.
 *
 * @param body has its command or script: the entry itself, unless that is a plug-in that runs one
 * @param isLocal whether it is such a plug-in, which always runs on Rundeck's own server
 * @param place where it stands, for users
 * @param id that its step would like to have
 */
record JobCommand(JobFields fields, JobFields body, boolean isLocal, String place, String id) {
  private static final List<String> SOURCES = List.of("script", "scriptfile", "scripturl");

  static JobCommand of(JobFields fields, String place, String id) {
    String type = fields.text("type");
    JobFields settings = fields.fields("configuration");
    Map<String, String> body = Map.of();
    if (type.equals("localexec")) {
      body = Map.of("exec", settings.text("command"));
    } else if (type.matches("nixy-local-(workflow|node)-step")) {
      // In a setting, Rundeck pastes ${option.x} as it pastes @option.x@ in an inline script.
      String script =
          ContextReference.IN_COMMAND.matcher(settings.text("script")).replaceAll("@$1@");
      body = Map.of("script", script, "args", settings.text("arguments"));
    }
    return new JobCommand(
        fields, body.isEmpty() ? fields : new JobFields(body), !body.isEmpty(), place, id);
  }

  boolean isLine() {
    return !body.peek("exec").isBlank();
  }

  boolean isScript() {
    return SOURCES.stream().anyMatch(key -> !body.peek(key).isBlank());
  }

  boolean isReference() {
    return fields.has("jobref");
  }

  /** Whether Rundeck runs it once for each node. */
  boolean isNodeStep() {
    boolean said = (isReference() ? fields.fields("jobref") : fields).flag("nodeStep");
    return said || (!isLocal && (isScript() || isLine()));
  }

  String line() {
    return body.text("exec").strip();
  }

  /** Its description, or else its first line that says something. */
  String title() {
    String first =
        Stream.of(
                fields.text("description"),
                body.peek("exec"),
                body.peek("scriptfile"),
                body.peek("scripturl"),
                body.peek("type"),
                isReference() ? fields.fields("jobref").peek("name") : "",
                place)
            .filter(text -> !text.isBlank())
            .findFirst()
            .orElseThrow();
    return DraftText.line(DraftText.masked(readable(first)), 100);
  }

  /**
   * What a responder has to do in its place. Of a plug-in's settings, only those that name files
   * are shown, because any other may be a credential.
   */
  String written() {
    if (isLine() || body.has("script")) {
      return isLine() ? line() : body.text("script");
    }
    JobFields settings = fields.fields("configuration");
    StringBuilder text = new StringBuilder(title());
    settings.keys().stream()
        .filter(key -> key.matches("(?i).*(path|file|playbook)") && settings.has(key))
        .filter(key -> !settings.peek(key).matches("true|false"))
        .forEach(key -> text.append("\n" + key + ": " + readable(settings.text(key))));
    return text.toString();
  }

  private static String readable(String text) {
    return ContextReference.IN_COMMAND.matcher(text).replaceAll("<$1>");
  }

  /** The context variables that it names, without those of its error handler. */
  List<String> variables() {
    List<String> texts =
        Stream.of("exec", "script", "scriptfile", "scripturl", "args", "scriptInterpreter")
            .map(body::peek)
            .toList();
    String arguments = isReference() ? fields.fields("jobref").peek("args") : "";
    return ContextReference.all(String.join("\n", texts) + "\n" + arguments);
  }
}

package dev.tasuki.cli.importer.rundeck;

import dev.tasuki.runbook.draft.DraftText;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * An entry of a job's sequence, or the error handler of one.
 *
 * @param body has its command or script: the entry itself, unless that is a plug-in that runs one
 * @param isLocal whether it is such a plug-in, which always runs on Rundeck's own server
 * @param dispatched whether its job has other nodes than that server
 * @param place where it stands, for users
 * @param id that its step would like to have
 */
record JobCommand(
    JobFields fields,
    JobFields body,
    boolean isLocal,
    boolean dispatched,
    String place,
    String id) {
  private static final List<String> SOURCES = List.of("script", "scriptfile", "scripturl");

  static JobCommand of(JobFields fields, String place, String id, boolean dispatched) {
    Map<String, String> body =
        PluginScripts.of(fields.text("type"), fields.fields("configuration"), id, dispatched);
    return new JobCommand(
        fields,
        body.isEmpty() ? fields : new JobFields(body),
        !body.isEmpty(),
        dispatched,
        place,
        id);
  }

  /** The name of its plug-in; empty if it has none. */
  String type() {
    return fields.peek("type");
  }

  boolean isHalt() {
    return type().equals("flow-control") && fields.fields("configuration").peekFlag("halt");
  }

  boolean isHttp() {
    return type().matches(PluginScripts.HTTP);
  }

  /** The value of {@code export-var}. With one node, the values of all nodes are that node's. */
  String exported() {
    String value = type().equals("export-var") ? fields.fields("configuration").peek("value") : "";
    return dispatched ? value : value.replaceAll("(\\$\\{data\\.[\\w.-]+)\\*[^}]*}", "$1}");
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
                isHttp() ? request() : body.peek("exec"),
                body.peek("scriptfile"),
                body.peek("scripturl"),
                type(),
                isReference() ? fields.fields("jobref").peek("name") : "",
                place)
            .filter(text -> !text.isBlank())
            .findFirst()
            .orElseThrow();
    return DraftText.shown(readable(first), 100);
  }

  /** The path and the query are left out, because they may be a credential. */
  private String request() {
    JobFields settings = fields.fields("configuration");
    String server = settings.peek("remoteUrl").replaceFirst("(?s)(?<![:/])[/?].*", "");
    return "HTTP " + settings.peek("method") + " " + server;
  }

  /**
   * What a responder has to do in its place. Of a plug-in's settings, only those that name files
   * are shown, because any other may be a credential.
   */
  String written() {
    if ((isLine() && !isHttp()) || body.has("script")) {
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
    return ContextReference.all(String.join("\n", texts) + "\n" + arguments + "\n" + exported());
  }
}

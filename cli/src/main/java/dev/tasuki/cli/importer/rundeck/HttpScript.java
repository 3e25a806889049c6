package dev.tasuki.cli.importer.rundeck;

import dev.tasuki.runbook.draft.DraftScript;
import dev.tasuki.runbook.draft.NotUnderstoodException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A step of the HTTP plug-in as lines of Bash. Headers and the body reach {@code curl} through
 * pipes, because other users of the machine can read its arguments.
 */
final class HttpScript {
  private static final String CODES = "[1-5](\\d\\d|xx)( *, *[1-5](\\d\\d|xx))*";

  private final JobFields settings;
  private final String id;
  private final String method;

  /**
   * Takes the plug-in's settings.
   *
   * @param id of the step, after which its secrets are named
   */
  HttpScript(JobFields settings, String id) {
    this.settings = settings;
    this.id = id;
    method = settings.has("method") ? settings.peek("method").strip() : "GET";
  }

  /** Empty if the step has a setting that these lines would not honour. */
  Optional<String> lines() {
    boolean possible =
        settings.has("remoteUrl")
            && method.matches("GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS")
            && settings.peek("authentication").matches("|None|Basic")
            && settings.peek("responseCode").strip().matches("|" + CODES)
            && !settings.peekFlag("printResponseToFile")
            && !settings.peekFlag("proxySettings");
    return possible ? givenHeaders().map(this::lines) : Optional.empty();
  }

  private String lines(JobFields given) {
    settings.skip("method", "headers", "printResponseToFile", "proxySettings", "printResponseCode");
    settings.skipIf("useSystemProxySettings", "false");
    List<String> lines = new ArrayList<>();
    lines.add("url=" + ScriptTokens.quoted(settings.text("remoteUrl").strip()));
    String curl = "curl" + options();
    List<String> headers = headers(given);
    if (!headers.isEmpty()) {
      lines.add("headers=(\n  " + String.join("\n  ", headers) + "\n)");
      curl += " -H @<(printf '%s\\n' \"${headers[@]}\")";
    }
    if (settings.has("body") && !method.equals("HEAD")) {
      lines.add("body=" + ScriptTokens.quoted(settings.text("body")));
      curl = "printf %s \"$body\" | " + curl + " --data-binary @-";
    }
    lines.add("answer=$(" + curl + " -w '%{http_code}' --url \"$url\") || exit");
    if (settings.flag("printResponse")) {
      lines.add("printf '%s\\n' \"${answer%???}\"");
    }
    lines.add("echo \"HTTP status ${answer: -3}\"");
    lines.add("case ${answer: -3} in " + acceptedCodes() + ") ;; *) exit 1 ;; esac");
    return String.join("\n", lines);
  }

  /** The plug-in follows redirects of reads only, and its timeout is the longest silence. */
  private String options() {
    String millis = settings.peek("timeout").strip();
    settings.skipIf("timeout", "[1-9]\\d{0,8}");
    int seconds =
        millis.matches("[1-9]\\d{0,8}") ? Math.ceilDiv(Integer.parseInt(millis), 1000) : 30;
    String request =
        switch (method) {
          case "GET" -> settings.has("body") ? "-L -X GET" : "-L";
          case "HEAD" -> "-L --head";
          default -> "-X " + method;
        };
    return " -sS --globoff --proto =http,https %s --connect-timeout %s --speed-time %s%s"
        .formatted(request, seconds, seconds, settings.isOff("sslVerify") ? " --insecure" : "");
  }

  /** Empty unless the headers are a mapping of texts in YAML or JSON. */
  private Optional<JobFields> givenHeaders() {
    if (!settings.has("headers")) {
      return Optional.of(new JobFields(Map.of()));
    }
    try {
      List<Object> items = JobTree.items(settings.peek("headers"));
      return items.size() == 1
              && items.getFirst() instanceof Map<?, ?> map
              && map.values().stream().allMatch(String.class::isInstance)
          ? Optional.of(new JobFields(map))
          : Optional.empty();
    } catch (NotUnderstoodException _) {
      // The step becomes a manual task. The parser's message could quote a credential.
      return Optional.empty();
    }
  }

  private List<String> headers(JobFields given) {
    List<String> headers = new ArrayList<>();
    for (String name : given.keys()) {
      boolean credential = name.matches("(?i).*(auth|token|key|secret|password|cookie).*");
      String value = credential ? hidden(name, given.peek(name)) : given.peek(name);
      headers.add(ScriptTokens.quoted(name + ": " + value));
    }
    if (settings.text("authentication").equals("Basic")) {
      String login =
          settings.text("username") + ":" + hidden("password", settings.text("password"));
      headers.add(
          "\"Authorization: Basic $(printf %%s %s | base64 | tr -d '\\n')\""
              .formatted(ScriptTokens.quoted(login)));
    }
    if (settings.has("body") && given.keys().stream().noneMatch("content-type"::equalsIgnoreCase)) {
      // An empty header keeps curl from sending a type of its own.
      headers.add("'Content-Type:'");
    }
    return headers;
  }

  /** A credential becomes a secret of the runner, unless it comes from a variable. */
  private String hidden(String name, String value) {
    boolean variable = value.matches("(\\w+ )?" + ContextReference.IN_COMMAND.pattern());
    return variable ? value : DraftScript.secret(id + "-" + name);
  }

  private String acceptedCodes() {
    return settings.isOff("checkResponseCode") || !settings.has("responseCode")
        ? "[123]??"
        : settings.text("responseCode").strip().replaceAll(" *, *", "|").replace('x', '?');
  }
}

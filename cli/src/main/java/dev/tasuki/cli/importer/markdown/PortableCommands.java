package dev.tasuki.cli.importer.markdown;

import dev.tasuki.runbook.draft.shell.ShellNames;
import dev.tasuki.runbook.draft.shell.SimpleCommand;
import java.util.regex.Pattern;

/**
 * Recognises the commands that give the same result on any machine, because they only address
 * something remote. Whatever it does not know depends on the machine.
 */
final class PortableCommands {
  /** The variables that such clients read without being told to. */
  static final Pattern SETTINGS =
      Pattern.compile(
          "(?i)(?:KUBE|AWS|HELM|CLOUDSDK|GOOGLE|AZURE|ARGOCD|FLUX|VELERO|HEROKU|CF_|GH_|GITHUB|PG|REDISCLI|SSH_|SSL_|CURL_)\\w*"
              + "|\\w*_PROXY|PATH|HOME|TZ");

  /** An address that means something else, or nothing, on another machine. */
  private static final Pattern NEARBY =
      Pattern.compile(
          "localhost|(?<![\\d.])(?:127\\.\\d+|169\\.254|0\\.0)\\.\\d+\\.\\d+(?![\\d/]*/0)|\\[::1?]|unix[-:]"
              + "|\\.(?:svc|local|internal)(?![\\w.-])|https?://[\\w-]+(?![\\w.$<{-])");

  private static final Pattern CLIENT =
      Pattern.compile(
          "(?:(?:kubectl|oc)(?!.* (?:cp|config|kustomize|krew|plugin|completion|must-gather|inspect|rsync|extract)\\b(?![-./]))"
              + "|helm(?! (?:create|package|lint|pull|fetch|dep\\w*|plugin|repo|search|(?:install|upgrade|template|diff)(?!.*://))\\b)"
              + "|aws(?!.* (?:configure|get-object|invoke|s3 (?:cp|mv|sync)(?! s3://\\S+ s3://))(?: |$))"
              + "|(?:gcloud|az)(?!.* (?:config|auth|components|account|cp|scp|rsync|deploy|submit|up|build|upload\\S*|download\\S*)\\b(?!-))"
              + "|eksctl|flux|velero|argocd|istioctl|cmctl|(?:heroku|gh)(?=.* (?:-[aR]|--app|--repo)\\b)"
              + "|ssh(?!.* -[iFLRD] )|redis-cli(?=.* -[hu] )|psql(?= (?:\\$|postgres\\w*://))) .*");
  private static final Pattern NETWORK =
      Pattern.compile(
          "(?:curl(?!.* (?:-[a-zA-Z]*[OTKcn]|--remote-name|--netrc)\\b)|dig|nslookup|host|whois|ping|nc -\\w*z\\w*|openssl s_client)"
              + "(?=.* (?:https?://|[$<{【]|[\\w-]+\\.[\\w.-]+(?:[:/ ]|$)))"
              + "(?!.*[ /@](?:10\\.\\d+|192\\.168|172\\.(?:1[6-9]|2\\d|3[01]))\\.\\d+\\.\\d).*");
  private static final Pattern OF_THE_SHELL =
      Pattern.compile(
          "(?:echo|printf|sleep|seq|true|false|break|continue|return|local|unset|export(?= \\w)|set(?= [-+])"
              + "|for(?!.*[*/])|(?:test|\\[\\[?)(?!.* -[defrswxL] ))(?: .*)?");
  private static final Pattern FILE_TOOL =
      Pattern.compile(
          "(?:git(?! config)|ls|cat|cp|mv|rm|mkdir|touch|tee|diff|grep|sed|jq|yq|head|tail|wc|tar|unzip|openssl)(?: .*)?");
  private static final Pattern FILE =
      Pattern.compile(
          "[ =](?:\\.{1,2}(?:/| |$)|~|fileb?://)|^(?!aws ).*[ =]@[\\w./]"
              + "| (?:-f|-k|--(?:[\\w-]*file(?:name|s)?|values|kustomize|cert|cacert|source))[ =](?!-(?: |$)|https?://)"
              + "|^curl.* (?:-[a-zA-Z]*o|--output) (?!/dev/null|- )"
              + "| (?!\\S*://)\\S+\\.(?:ya?ml|json|txt|log|csv|sql|pem|crt|key|zip|t?gz|tar|sh|env|conf)(?: |$)");
  private static final Pattern OUTSIDE = Pattern.compile("(?:^|[ =@]|file://)(?:[/~$]|\\.\\.)");

  private PortableCommands() {}

  /**
   * Whether a statement is one.
   *
   * @param inOwnFolder whether scripts have made the current folder, so that its files are known
   */
  static boolean is(String statement, boolean inOwnFolder) {
    String body = statement.replaceFirst("^(?:function\\h+)?[\\w-]+\\h*\\(\\)", "");
    var commands = SimpleCommand.in(body);
    boolean assigns = commands.stream().allMatch(one -> one.line().startsWith("export "));
    return ShellNames.readBy(body).stream().noneMatch(name -> name.matches("HOME|PWD|HOSTNAME"))
        && !(assigns && NEARBY.matcher(body).find())
        && commands.stream().allMatch(one -> is(one, inOwnFolder));
  }

  private static boolean is(SimpleCommand command, boolean inOwnFolder) {
    // What follows is for the pod or the host that the command addresses.
    String line = command.line().replaceFirst("(?<=^kubectl|^oc)( .*?) -- .*", "$1");
    boolean own =
        inOwnFolder && !OUTSIDE.matcher(String.join(" ", command.files()) + " " + line).find();
    if (!command.files().isEmpty() && !own) {
      return false;
    }
    if (command.filters()
        || OF_THE_SHELL.matcher(line).matches()
        || (command.nested() && line.matches("(?:date|uuidgen|openssl rand)(?: .*)?"))) {
      return true;
    }
    if (line.startsWith("ssh ")) {
      return CLIENT.matcher(line).matches();
    }
    boolean remote = CLIENT.matcher(line).matches() || NETWORK.matcher(line).matches();
    String files =
        line.startsWith("dig ")
            ? ""
            : line.startsWith("curl ") ? line.replaceAll(" -[fk]\\b", " ") : line;
    return (remote && !NEARBY.matcher(line).find() && (own || !FILE.matcher(files).find()))
        || (own && FILE_TOOL.matcher(line).matches());
  }
}

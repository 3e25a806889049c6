package dev.tasuki.catalogue.masking;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds credentials in command lines, also in those that are printed as a list of words. */
public final class CommandFlags {
  /** Between two words: spaces, or the quotes and comma of a list. */
  private static final String GAP = "(?:[ \\t]{1,8}+|\\\\?[\"'], ?+)";

  private static final String VALUE =
      "(?:\\\\?[\"'](?=[^\"'\\n]{1,200}+[\"']))?+(?<secret>(?<=[\"'])[^\"'\\n]{1,200}(?<!\\\\)|[^-\\s\"'][^\\s\"']*(?<![;\\\\]))";

  private static final Pattern LONG_FLAG =
      Pattern.compile(
          "(?<![^\\s\"'\\[(=])--?(?<name>[A-Za-z][\\w.-]{1,60}+)(?=" + GAP + VALUE + ")");

  /** A short flag means a password only to certain programs. */
  private static final List<SecretForm> OF_PROGRAMS =
      List.of(
          after("mysql[a-z]{0,10}|mariadb(?:-[a-z]{1,10})?|mycli|sshpass", "-p"),
          after(
              "mongo(?:sh|dump|restore|export|import|stat|top)?|sshpass|cqlsh|rabbitmqadmin|cypher-shell|login",
              "-p" + GAP),
          after("(?:redis|valkey|keydb)-(?:cli|benchmark)", "(?:-a|(?i:auth))" + GAP),
          after(
              "curl|etcdctl|http",
              "(?:-[a-zA-Z]{0,6}[uU]"
                  + GAP
                  + "?|--(?:proxy-)?user(?:=|"
                  + GAP
                  + ")|(?:-a|--auth)"
                  + GAP
                  + ")\\\\?[\"']?[^\\s:\"']{0,100}+:"),
          after("curl", "(?:-b|--cookie)" + GAP),
          after("sqlcmd|bcp|mosquitto_[ps]ub|ipmitool", "-P" + GAP + "?"),
          after("ldap[a-z]{3,7}", "-w" + GAP),
          after("openssl", "-pass(?:in|out)?" + GAP + "[\"']?pass:"),
          after(
              "rabbitmqctl",
              "(?:add_user|change_password|authenticate_user)"
                  + GAP
                  + "[\"']?[^\\s\"']{1,100}+"
                  + GAP),
          after("sqlplus", "\\w{1,64}+/"));

  private CommandFlags() {}

  /** The name of each program has three letters in a row that its pattern spells out. */
  private static SecretForm after(String programs, String flag) {
    List<String> words =
        Pattern.compile("[a-z]{3,}").matcher(programs).results().map(MatchResult::group).toList();
    return new SecretForm(
        words,
        Pattern.compile(
            "(?<![\\w.-])(?:"
                + programs
                + ")(?=[\\s\"'\\\\])[^\\n;|]{0,400}?(?:(?<=\\\\)\\n[^\\n;|]{0,400}?){0,1}?(?<=[\\s\"'])"
                + flag
                + VALUE));
  }

  public static void find(SecretSpans spans) {
    Matcher flag = LONG_FLAG.matcher(spans.text());
    while (flag.find()) {
      String name = flag.group("name");
      if (!name.startsWith("no-") && CredentialNames.holdsCredential(name)) {
        spans.add(flag.start("secret"), flag.end("secret"));
      }
    }
    OF_PROGRAMS.forEach(form -> form.find(spans));
  }
}

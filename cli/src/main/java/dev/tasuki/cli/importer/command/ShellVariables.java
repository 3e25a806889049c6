package dev.tasuki.cli.importer.command;

import static dev.tasuki.cli.importer.draft.DraftStep.map;

import dev.tasuki.cli.importer.draft.Draft;
import dev.tasuki.cli.importer.draft.DraftScript;
import dev.tasuki.cli.importer.draft.DraftText;
import dev.tasuki.cli.importer.shell.ShellDefinitions;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Tracks the values of {@code $VARIABLES} and {@code <placeholders>} while a document is read. */
final class ShellVariables {
  private static final Pattern OF_THE_MACHINE =
      Pattern.compile(
          "HOME|PATH|USER|PWD|SHELL|HOSTNAME|RANDOM|TMPDIR|EDITOR|E?UID|IFS|SECONDS|OLDPWD|LOGNAME|LANG|TERM|OSTYPE|LINENO|REPLY|PIPESTATUS|PPID|BASH\\w*|SSH_\\w+|XDG_\\w+|_");

  /** These select the step's target, from which a script gets its own. */
  private static final Pattern OF_THE_TARGET =
      Pattern.compile(
          "KUBECONFIG|AWS_(?:(?:DEFAULT_)?PROFILE|ACCESS_KEY_ID|SECRET_ACCESS_KEY|SESSION_TOKEN)");

  /** For names of parameters; the description keeps the placeholder as it was written. */
  private static final List<String> GLOSSARY =
      List.of(
          "名前空間=namespace",
          "ネームスペース=namespace",
          "ノード=node",
          "ポッド=pod",
          "クラスタ=cluster",
          "コンテナ=container",
          "デプロイメント=deployment",
          "サービス=service",
          "インスタンス=instance",
          "ボリューム=volume",
          "スナップショット=snapshot",
          "バケット=bucket",
          "リージョン=region",
          "アカウント=account",
          "ユーザ=user",
          "ロール=role",
          "グループ=group",
          "プロファイル=profile",
          "リビジョン=revision",
          "バージョン=version",
          "レプリカ=replica",
          "パスワード=password",
          "ホスト=host",
          "ファイル=file",
          "ディレクトリ=directory",
          "パス=path",
          "タグ=tag",
          "キー=key",
          "関数=function",
          "識別子=identifier",
          "旧=old",
          "新=new",
          "数=count",
          "名=name");

  private final Draft draft;
  private final Map<String, String> values = new HashMap<>();
  private final Set<String> inShellOnly = new HashSet<>();

  private final Set<String> exported = new LinkedHashSet<>();
  final ShellDefinitions definitions = new ShellDefinitions();

  /** The working directory, once a script has changed it. */
  Optional<String> directory = Optional.empty();

  ShellVariables(Draft draft) {
    this.draft = draft;
  }

  /**
   * Empty if only the shell of a person can know it, or if it is a secret.
   *
   * @param declare whether one that nothing has set becomes a parameter also if it has small
   *     letters
   */
  Optional<String> variable(String name, boolean declare) {
    if (values.containsKey(name)) {
      return Optional.of(values.get(name))
          .filter(value -> !DraftText.namesSecret(name) && !isSecret(value));
    }
    boolean own = !declare && !name.equals(name.toUpperCase(Locale.ROOT));
    return own
            || inShellOnly.contains(name)
            || definitions.has(name)
            || definitions.hasLoadedFile()
            || OF_THE_MACHINE.matcher(name).matches()
        ? Optional.empty()
        : parameter(name, "$" + name);
  }

  /** What a script gets for a variable that it reads; empty if its own shell has to know it. */
  Optional<String> forScript(String name, boolean hasDefault) {
    if (values.containsKey(name)) {
      return Optional.of(values.get(name)).filter(_ -> !OF_THE_TARGET.matcher(name).matches());
    }
    if (OF_THE_TARGET.matcher(name).matches()
        || inShellOnly.contains(name)
        || definitions.has(name)
        || definitions.hasLoadedFile()) {
      return Optional.empty();
    }
    if (DraftText.namesSecret(name)) {
      return Optional.of(DraftScript.secret(name));
    }
    if (hasDefault && !OF_THE_MACHINE.matcher(name).matches()) {
      Map<String, Object> definition = map("type", "string", "description", "$" + name);
      definition.put("default", "");
      return Optional.of(draft.parameters().declare(name + "=", name, definition));
    }
    return variable(name, true);
  }

  /** The parameter for a placeholder in a script, or the runner's secret for a credential. */
  String inScript(String written, String meant) {
    return placeholder(written, meant).orElseGet(() -> DraftScript.secret(inEnglish(meant)));
  }

  /** The variables that every program gets, by their names. */
  Map<String, String> exported() {
    Map<String, String> all = new LinkedHashMap<>();
    exported.stream()
        .filter(name -> values.containsKey(name) && !OF_THE_TARGET.matcher(name).matches())
        .forEach(
            name -> all.put(name, draft.passedValues().orEmpty(values.getOrDefault(name, ""))));
    return all;
  }

  void export(String name) {
    exported.add(name);
  }

  private boolean isSecret(String value) {
    return draft.parameters().typeOf(value).equals("secret");
  }

  boolean isKnown(String name) {
    return values.containsKey(name);
  }

  /** From now on, the variable has the value that it has at the end of this script. */
  void offer(DraftScript script, String name, boolean fromSecret) {
    String type = fromSecret || DraftText.namesSecret(name) ? "secret" : "string";
    assign(
        name,
        draft
            .passedValues()
            .offer(
                script,
                name.replaceFirst(
                    "^(?=_|(?:in|as|if|var|null|true|false|loop|package|namespace|function)$)",
                    "v"),
                name,
                type));
  }

  void offerDirectory(DraftScript script) {
    String value = draft.passedValues().offer(script, "workingDirectory", "PWD", "string");
    draft.passedValues().fallBack(value, directory.or(() -> Optional.of(".")));
    directory = Optional.of(value);
  }

  void unset(String name) {
    setInShell(name);
    exported.remove(name);
  }

  Optional<String> placeholder(String written, String meant) {
    return DraftText.namesSecret(written)
        ? Optional.empty()
        : parameter(meant, "<" + written + ">");
  }

  private Optional<String> parameter(String name, String written) {
    if (DraftText.namesSecret(name)) {
      return Optional.empty();
    }
    String identity = name.toLowerCase(Locale.ROOT).replaceAll("[-_\\s]", "");
    return Optional.of(
        draft
            .parameters()
            .declare(identity, inEnglish(name), map("type", "string", "description", written)));
  }

  private static String inEnglish(String name) {
    String wanted = name;
    for (String pair : GLOSSARY) {
      int sign = pair.indexOf('=');
      wanted = wanted.replace(pair.substring(0, sign), " " + pair.substring(sign + 1) + " ");
    }
    return wanted;
  }

  /** A constant becomes the default of a parameter; each further one that of another. */
  void assign(String name, String value) {
    String bound = value;
    if (DraftText.isConstant(value) && !value.isEmpty()) {
      Map<String, Object> definition =
          map("type", "string", "description", "$" + name, "default", value);
      bound = draft.parameters().declare(name + "=" + value, name, definition);
    }
    draft
        .passedValues()
        .fallBack(
            bound, Optional.ofNullable(values.get(name)).filter(before -> !before.equals(value)));
    values.put(name, bound);
  }

  void setInShell(String name) {
    values.remove(name);
    inShellOnly.add(name);
  }
}
